//! The captions of the Rebalancing view. The ring has them too, while a membership change is its subject.

use super::{balance, copies, curve, growth, has_many_keys, loads, movement, summary, tokens, tunes_tokens};
use crate::View;
use crate::facts::movement::{Movement, NAMED, Phase, Shares, holds, ranges_in};
use crate::facts::wait;
use crate::narration::narrate::Sentence;
use crate::narration::shortfalls;
use crate::narration::text::{self, counted, few, grouped};
use crate::story::Scene;
use ringside_core::{Change, Key};

pub(in crate::views) fn caption(scene: &Scene<'_>) -> Option<Sentence> {
    let view = &scene.view;
    let pending = movement(scene).filter(|movement| movement.phase(view) == Phase::Pending);
    let Some(wait) = wait::of(view) else {
        return pending.and_then(|_| unanswered(view)).or_else(|| of_ring(scene));
    };
    // A change that has yet to begin leaves the picture to the one before it.
    let earlier = movement(scene).filter(|movement| movement.phase(view) == Phase::Done);
    let rest = match pending.filter(|movement| movement.has_data && !movement.copies.is_empty()) {
        Some(movement) => Some(arrivals(view, &movement)),
        None => earlier.and_then(|movement| shortfall(view, &movement)),
    };
    Some(Sentence::new(wait.sentence(), rest.unwrap_or_default()))
}

/// The caption of a transfer that stands still until a new owner asks again.
fn unanswered(view: &View<'_>) -> Option<Sentence> {
    let (to, from) = wait::unanswered(view)?;
    Some(Sentence::new(
        text::of_node(format!(
            "{} has asked {} for keys, and got no answer.",
            view.name(to),
            view.name(from)
        )),
        "It asks again after its timeout.",
    ))
}

/// The caption of the ring's balance, or of a change that nothing holds up.
fn of_ring(scene: &Scene<'_>) -> Option<Sentence> {
    let view = &scene.view;
    let Some(movement) = movement(scene) else {
        if let Some(balance) = balance(scene) {
            return Some(if has_many_keys(view) && !tunes_tokens(scene) {
                curve::caption(scene, balance)
            } else {
                // The caption states only the facts: on one particular ring, more tokens do not always give more even shares.
                Sentence::new(format!("Each node has {}.", tokens(balance)), curve::largest(view, balance))
            });
        }
        let mut loads = loads(view, None);
        loads.retain(|load| view.snapshot.plan.has(load.node));
        let least = loads.iter().map(|load| load.now).min()?;
        let most = loads.iter().map(|load| load.now).max()?;
        let lead = if least == most {
            format!("Every node holds {}.", counted(most, "key"))
        } else {
            format!("The nodes hold between {} and {}.", grouped(least), counted(most, "key"))
        };
        return Some(Sentence::new(
            lead,
            if most <= NAMED { "" } else { "Each dot is a key, in the colour of its first replica." },
        ));
    };
    let [heading, _] = summary(scene, few);
    let named = moved_keys(view, &movement);
    Some(match movement.phase(view) {
        Phase::Aborted => Sentence::new("The change was aborted.", "The ring stays as it was."),
        Phase::Done if movement.keys == 0 => {
            let gainers = movement.gainers(view.snapshot.plan.ring());
            let rest = (!gainers.is_empty())
                .then(|| format!("More of the ring now belongs to {}.", few(view, &gainers)));
            Sentence::new(format!("{heading}."), rest.unwrap_or_default())
        }
        Phase::Done if let Some(why) = why_nothing_moved(view, &movement) => {
            Sentence::new(format!("{heading}, and no key moved."), shortfall(view, &movement).unwrap_or(why))
        }
        Phase::Done => {
            let own = own_move(view, &movement).filter(|_| named.is_none() && movement.shares().is_none());
            let total = growth::sentence(scene).unwrap_or_default();
            outcome(view, &movement, &heading, named).and(&own.unwrap_or_default()).and(&total)
        }
        Phase::Pending
            if scene.beat.position == movement.begun || movement.copies.is_empty() || !movement.has_data =>
        {
            let with = named.map(|(keys, _)| format!(", with {keys},")).unwrap_or_default();
            Sentence::new(
                format!(
                    "{}{with} will move to {}.",
                    counted(ranges_in(&movement.ranges), "range"),
                    few(view, &movement.receivers)
                ),
                if movement.respaces {
                    "Even spacing also moves tokens of other nodes."
                } else {
                    "No other range moves."
                },
            )
        }
        Phase::Pending => progress(view, &movement),
    })
}

/// The caption of a pending change whose copies have begun to move.
fn progress(view: &View<'_>, movement: &Movement) -> Sentence {
    if movement.arrived(view).len() == movement.copies.len() {
        Sentence::new(arrivals(view, movement), "The ring has not switched yet.")
    } else if movement.lacks_a_source(view) {
        Sentence::new(arrivals(view, movement), "A previous owner has lost its copy.")
    } else {
        let planned = copies(movement, movement.copies.len());
        let receivers = few(view, &Movement::receivers_of(&movement.copies));
        Sentence::new(format!("The previous owners stream {planned} to {receivers}."), "")
    }
}

/// A sentence on how many of the planned copies have arrived.
fn arrivals(view: &View<'_>, movement: &Movement) -> String {
    let planned = copies(movement, movement.copies.len());
    let arrived = movement.arrived(view);
    let reached = few(view, &Movement::receivers_of(arrived.iter().copied()));
    match arrived.len() {
        0 => format!("Of {planned} to be moved, none has arrived."),
        all if all == movement.copies.len() => format!("{reached} received {planned}."),
        some => format!("{reached} received {} of {planned}.", grouped(some)),
    }
}

/// The sentences on the keys that a change has left short of copies; `None` if there are none.
fn shortfall(view: &View<'_>, movement: &Movement) -> Option<String> {
    Some(shortfalls::of_transfer(view, movement))
        .filter(|all| !all.is_empty())
        .map(|all| all.join(". ") + ".")
}

/// A sentence on the one copy of the selected key that has changed its node, if there is one.
fn own_move(view: &View<'_>, movement: &Movement) -> Option<String> {
    let (key, moves) = movement.named.iter().find(|(key, _)| Some(key) == view.key())?;
    let [only] = &moves[..] else { return None };
    Some(format!("{} took over {} from {}.", view.name(only.to), key_name(key), view.name(only.from?)))
}

/// Why a node that has joined got no copy of the selected key. `None` if any copy moved, or if the picture is not about that
/// one key.
fn why_nothing_moved(view: &View<'_>, movement: &Movement) -> Option<String> {
    let Some(Change::Join(new)) = &movement.change else { return None };
    // With enough keys, the caption compares the change with `hash mod nodes` instead.
    let is_about_one_key = movement.listed.is_empty() && movement.shares().is_none();
    let key = view.key().filter(|_| is_about_one_key && movement.copies.is_empty() && !movement.respaces)?;
    let replicas = Some(view.snapshot.owners(key)).filter(|replicas| !replicas.contains(&new.node))?;
    if movement.has_data && !replicas.iter().all(|node| holds(view, *node, key)) {
        return None;
    }
    let key = key_name(key);
    let joiner = view.name(new.node);
    Some(format!("{key} lies outside {joiner}’s ranges, and stays on {}.", few(view, &replicas)))
}

/// The caption of a membership change that has taken effect. `named` is the result of [`moved_keys`].
fn outcome(view: &View<'_>, movement: &Movement, heading: &str, named: Option<(String, String)>) -> Sentence {
    let is_counted = named.is_none() && !movement.copies.is_empty();
    let moved = match (named, movement.shares()) {
        (Some((keys, way)), _) if movement.total <= movement.keys => format!("{keys} moved{way}"),
        (Some((keys, way)), _) => {
            format!("{} of {keys} moved{way}", if movement.copies.len() == 1 { "a copy" } else { "copies" })
        }
        (None, Some(Shares { ring, .. })) if movement.moves_its_share() => {
            format!("{ring} % of the data moved")
        }
        (None, _) if movement.copies.is_empty() => "no key moved".to_owned(),
        (None, _) => {
            format!("{} moved", copies(movement, movement.copies.len()))
        }
    };
    let rest = match movement.shares() {
        _ if let Some(shortfall) = shortfall(view, movement) => shortfall,
        _ if movement.respaces => {
            "Even spacing also moved tokens of other nodes; consistent hashing would not.".to_owned()
        }
        Some(Shares { modulo, .. }) => format!("With hash mod nodes, {modulo} % would have moved."),
        _ if !movement.listed.is_empty() => {
            format!(
                "With hash mod nodes, {} of {} keys would have moved.",
                movement.listed_moves_by_modulo(),
                movement.keys
            )
        }
        _ if is_counted => format!("The other {} stayed.", grouped(movement.stayed())),
        _ if (1..movement.keys).contains(&movement.moved().len()) && !movement.drops_replicas => {
            "All other keys stay where they are.".to_owned()
        }
        _ => String::new(),
    };
    Sentence::new(format!("{heading}, and {moved}."), rest)
}

/// The names of the keys that move, and a suffix such as `, from C to E`, which is empty unless all move between the same two
/// nodes. `None` if no key moves, or too many to name.
fn moved_keys(view: &View<'_>, movement: &Movement) -> Option<(String, String)> {
    /// The most keys that a caption lists.
    const MOST_LISTED: usize = 5;
    let keys = Some(movement.moved())
        .filter(|keys| movement.keys <= NAMED && (1..=MOST_LISTED).contains(&keys.len()))?;
    let mut moves = movement.named.iter().filter(|(key, _)| keys.contains(&key)).flat_map(|(_, moves)| moves);
    let first = moves.next()?;
    let way = match first.from.filter(|_| moves.all(|other| (other.from, other.to) == (first.from, first.to)))
    {
        Some(from) => format!(", from {} to {}", view.name(from), view.name(first.to)),
        None => String::new(),
    };
    Some((text::list(keys.into_iter().map(key_name).collect()), way))
}

/// A key's name for a caption. A numeric name gets the prefix `key`, since `200 moved` would read as a count.
fn key_name(key: &Key) -> String {
    let name = text::brief(key.as_str());
    if name.bytes().all(|byte| byte.is_ascii_digit()) { format!("key {name}") } else { name }
}

/// The caption of a scene about raising N. A higher N takes effect only when the transfers to the new replicas have ended.
pub(in crate::views) fn of_raised_n(scene: &Scene<'_>) -> Option<Sentence> {
    let view = &scene.view;
    let movement = scene.movement(scene.change_begun()?);
    let Some(Change::Replicas(n)) = movement.change else { return None };
    let rest = match movement.phase(view) {
        Phase::Aborted => return None,
        Phase::Pending => {
            return Some(Sentence::new(
                format!("N is being raised to {n}."),
                "The new replicas fetch their copies first.",
            ));
        }
        Phase::Done if movement.ranges.is_empty() => {
            "No node is left to become a further replica.".to_owned()
        }
        Phase::Done if let Some(shortfall) = shortfall(view, &movement) => shortfall,
        Phase::Done if movement.copies.is_empty() || !movement.has_data => {
            "No key had to be copied.".to_owned()
        }
        Phase::Done => "The new replicas have received their copies.".to_owned(),
    };
    Some(Sentence::new(format!("N is now {n}."), rest))
}
