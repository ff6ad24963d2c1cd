//! The algebra: version vectors are a lattice of sets, and so are siblings.

use super::model::{Model, steps};
use crate::config::{Config, RuleSet, Versions};
use crate::id::{Actor, NodeId, Value};
use crate::time::Time;
use crate::version::{Content, Dot, Rules, Siblings, VersionVector, Write};
use alloc::vec::Vec;
use proptest::prelude::*;
use proptest::sample::Index;

fn dot() -> impl Strategy<Value = Dot> {
    (0..7u32, 0..2u32, 1..6u64)
        .prop_map(|(node, boot, counter)| Dot { actor: Actor { node: NodeId(node), boot }, counter })
}

/// Up to 12 actors, which is more than fit inline.
fn vector() -> impl Strategy<Value = VersionVector> {
    prop::collection::vec(dot(), 0..12).prop_map(|dots| dots.into_iter().collect())
}

fn joined(a: &VersionVector, b: &VersionVector) -> VersionVector {
    let mut all = a.clone();
    all.join(b);
    all
}

fn merged(a: &Siblings, b: &Siblings) -> Siblings {
    let mut all = a.clone();
    all.merge(b);
    all
}

/// A write under last-write-wins. Timestamps and contents are so few that they often tie; the empty text stands for a delete.
fn stamped_write() -> impl Strategy<Value = (u64, &'static str, Dot, VersionVector)> {
    (0..2u64, prop::sample::select(&["", "apple", "pear", "é"][..]), dot(), vector())
}

proptest! {
    #[test]
    fn ties_by_content_keep_merging_associative_commutative_and_idempotent(
        writes in [stamped_write(), stamped_write(), stamped_write()],
    ) {
        let rules = Rules::of(&Config { versions: Versions::LastWriteWins, rules: RuleSet::Cassandra, ..Config::bare() });
        let [a, b, c] = writes.clone().map(|(wall, text, dot, seen)| {
            let content = if text.is_empty() { Content::Tombstone } else { Content::Value(Value::new(text)) };
            let mut alone = Siblings::new();
            rules.put(&mut alone, Write { wall: Time::from_micros(wall), ..dot.into() }, &seen, content);
            alone
        });
        let merged = |one: &Siblings, other: &Siblings| {
            let mut all = one.clone();
            rules.merge(&mut all, other);
            all
        };
        let all = merged(&a, &merged(&b, &c));
        let winner = writes.iter().map(|(wall, text, ..)| (wall, text.is_empty(), text.as_bytes())).max();
        prop_assert_eq!(all.values().next().map_or(&[][..], |value| value.as_str().as_bytes()), winner.unwrap().2);
        // Nodes never repeat a dot, and the versions of two writes with one dot may differ in their contexts.
        if writes[0].2 != writes[1].2 && writes[1].2 != writes[2].2 && writes[0].2 != writes[2].2 {
            prop_assert_eq!(all, merged(&merged(&a, &b), &c));
            prop_assert_eq!(merged(&a, &b), merged(&b, &a));
        }
        prop_assert_eq!(merged(&a, &a), a);
    }

    #[test]
    fn joining_vectors_is_associative_commutative_and_idempotent(a in vector(), b in vector(), c in vector()) {
        prop_assert_eq!(joined(&a, &joined(&b, &c)), joined(&joined(&a, &b), &c));
        prop_assert_eq!(joined(&a, &b), joined(&b, &a));
        prop_assert_eq!(&joined(&a, &a), &a);
        prop_assert_eq!(joined(&a, &VersionVector::new()), a);
    }

    #[test]
    fn a_join_covers_what_either_covers_and_no_more(a in vector(), b in vector(), dot in dot()) {
        prop_assert_eq!(joined(&a, &b).covers(dot), a.covers(dot) || b.covers(dot));
    }

    #[test]
    fn descends_is_the_order_of_the_join(a in vector(), b in vector()) {
        prop_assert_eq!(a.descends(&b), joined(&a, &b) == a);
        prop_assert_eq!(a.descends(&b) && b.descends(&a), a == b);
        prop_assert!(joined(&a, &b).descends(&b));
    }

    #[test]
    fn a_vector_is_the_set_of_its_highest_dots(dots in prop::collection::vec(dot(), 0..20)) {
        let vector: VersionVector = dots.iter().copied().collect();
        let reversed: VersionVector = dots.iter().rev().copied().collect();
        prop_assert_eq!(&vector, &reversed, "the order of adding makes no difference");
        let listed: Vec<Dot> = vector.iter().collect();
        prop_assert_eq!(listed.len(), vector.len());
        prop_assert!(listed.windows(2).all(|pair| pair[0].actor < pair[1].actor), "sorted, each actor once");
        for dot in &dots {
            let highest = dots.iter().filter(|other| other.actor == dot.actor).map(|other| other.counter).max();
            prop_assert_eq!(Some(vector.get(dot.actor)), highest);
        }
    }

    #[test]
    fn merging_is_associative_commutative_and_idempotent(steps in steps(), picks in any::<[Index; 3]>()) {
        let model = Model::run(&steps);
        let states = model.states();
        let [a, b, c] = picks.map(|pick| &states[pick.index(states.len())].held);
        prop_assert_eq!(merged(a, &merged(b, c)), merged(&merged(a, b), c));
        prop_assert_eq!(merged(a, b), merged(b, a));
        prop_assert_eq!(&merged(a, a), a);
        prop_assert_eq!(&merged(a, &Siblings::new()), a);
        prop_assert_eq!(&merged(&Siblings::new(), a), a);
    }

    #[test]
    fn descends_is_the_order_of_the_merge(steps in steps(), picks in any::<[Index; 2]>()) {
        let model = Model::run(&steps);
        let states = model.states();
        let [a, b] = picks.map(|pick| &states[pick.index(states.len())].held);
        prop_assert_eq!(a.descends(b), merged(a, b) == *a);
        prop_assert!(merged(a, b).descends(a) && merged(a, b).descends(b));
    }

    #[test]
    fn a_put_is_a_merge_with_the_write_alone(steps in steps(), picks in any::<[Index; 3]>(), blind: bool) {
        let model = Model::run(&steps);
        let states = model.states();
        let [a, b, reader] = picks.map(|pick| &states[pick.index(states.len())].held);
        let seen = if blind { VersionVector::new() } else { reader.clock().clone() };
        let put = |to: &Siblings| {
            let mut to = to.clone();
            to.put(model.unused_dot(), &seen, Content::Value(Value::new("tea")));
            to
        };
        prop_assert_eq!(put(a), merged(a, &put(&Siblings::new())));
        prop_assert_eq!(put(&merged(a, b)), merged(&put(a), b), "it does not matter when the rest arrives");

        let after = put(a);
        prop_assert!(after.descends(a));
        prop_assert!(after.versions().iter().any(|version| version.dot == model.unused_dot()));
        let kept: Vec<_> = after.versions().iter().filter(|version| version.dot != model.unused_dot()).collect();
        let unseen: Vec<_> = a.versions().iter().filter(|version| !seen.covers(version.dot)).collect();
        prop_assert_eq!(kept, unseen, "what the context covers goes, the rest stays");
    }
}

#[test]
#[should_panic(expected = "a dot is minted once")]
fn a_dot_cannot_be_minted_twice() {
    let dot = Dot { actor: Actor { node: NodeId(0), boot: 0 }, counter: 1 };
    let mut held = Siblings::new();
    held.put(dot, &VersionVector::new(), Content::Tombstone);
    held.put(dot, &VersionVector::new(), Content::Tombstone);
}
