//! A map backed by a sorted `Vec`, for few entries or for small entries that are cloned often.
//!
//! Maps with equal entries compare, hash and iterate identically, whatever the insertion order. Cloning takes one allocation,
//! whereas a tree takes one per node.

use alloc::vec::Vec;

/// A map stored as a `Vec` sorted by key. Lookup is O(log n) and insertion O(n).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Few<K, V>(Vec<(K, V)>);

impl<K, V> Default for Few<K, V> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<K: Ord, V> FromIterator<(K, V)> for Few<K, V> {
    /// Keeps the first value for a duplicate key. Fastest if the keys are already sorted.
    fn from_iter<T: IntoIterator<Item = (K, V)>>(entries: T) -> Self {
        let mut all: Vec<(K, V)> = entries.into_iter().collect();
        if !all.is_sorted_by(|(one, _), (other, _)| one <= other) {
            crate::order::sort_by(&mut all, |(one, _), (other, _)| one.cmp(other));
        }
        all.dedup_by(|(later, _), (first, _)| later == first);
        Self(all)
    }
}

impl<K: Ord, V> Few<K, V> {
    fn place(&self, key: &K) -> Result<usize, usize> {
        self.0.binary_search_by(|(other, _)| other.cmp(key))
    }

    /// The value of the key.
    #[must_use]
    pub fn get(&self, key: &K) -> Option<&V> {
        self.place(key).ok().map(|place| &self.0[place].1)
    }

    /// A mutable reference to the value of the key.
    pub fn get_mut(&mut self, key: &K) -> Option<&mut V> {
        self.place(key).ok().map(|place| &mut self.0[place].1)
    }

    /// The value of the key, after inserting `value` if there was none.
    pub fn entry(&mut self, key: K, value: V) -> &mut V {
        self.entry_with(key, || value)
    }

    /// The value of the key, after inserting the result of `value` if there was none.
    pub fn entry_with(&mut self, key: K, value: impl FnOnce() -> V) -> &mut V {
        let place = self.place(&key).unwrap_or_else(|place| {
            self.0.insert(place, (key, value()));
            place
        });
        &mut self.0[place].1
    }

    /// Sets the value of the key.
    pub fn insert(&mut self, key: K, value: V) {
        match self.place(&key) {
            Ok(place) => self.0[place].1 = value,
            Err(place) => self.0.insert(place, (key, value)),
        }
    }

    /// All entries, beginning after the key and wrapping around to it.
    pub fn after(&self, key: &K) -> impl Iterator<Item = &(K, V)> + use<'_, K, V> {
        let (earlier, later) = self.0.split_at(self.0.partition_point(|(other, _)| other <= key));
        later.iter().chain(earlier)
    }

    /// Removes the key and returns its value.
    pub fn remove(&mut self, key: &K) -> Option<V> {
        self.place(key).ok().map(|place| self.0.remove(place).1)
    }

    /// The number of keys.
    #[must_use]
    pub const fn len(&self) -> usize {
        self.0.len()
    }

    /// Whether it has no key.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Removes everything.
    pub fn clear(&mut self) {
        self.0.clear();
    }

    /// All entries, in the order of their keys.
    pub fn iter(&self) -> impl Iterator<Item = &(K, V)> {
        self.0.iter()
    }

    /// All entries, in the order of their keys, with values that can be changed.
    pub fn iter_mut(&mut self) -> impl Iterator<Item = (&K, &mut V)> {
        self.0.iter_mut().map(|(key, value)| (&*key, value))
    }

    /// The values, in the order of their keys.
    pub fn values(&self) -> impl Iterator<Item = &V> {
        self.0.iter().map(|(_, value)| value)
    }

    /// The values, in the order of their keys, to change them.
    pub fn values_mut(&mut self) -> impl Iterator<Item = &mut V> {
        self.0.iter_mut().map(|(_, value)| value)
    }
}

#[cfg(feature = "serde")]
impl<K: serde::Serialize, V: serde::Serialize> serde::Serialize for Few<K, V> {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.0.iter().map(|(key, value)| (key, value)))
    }
}

#[cfg(feature = "serde")]
impl<'de, K: serde::Deserialize<'de> + Ord, V: serde::Deserialize<'de>> serde::Deserialize<'de>
    for Few<K, V>
{
    fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        alloc::collections::BTreeMap::deserialize(deserializer).map(|map| Self(map.into_iter().collect()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_are_found_and_stand_in_the_order_of_their_keys() {
        let mut few = Few::default();
        for key in [3, 1, 2] {
            assert_eq!(few.get(&key), None);
            assert_eq!(*few.entry(key, key * 10), key * 10);
        }
        assert_eq!(*few.entry(2, 99), 20, "the first one stays");
        *few.get_mut(&1).unwrap() = 11;
        assert_eq!(few.iter().copied().collect::<Vec<_>>(), [(1, 11), (2, 20), (3, 30)]);
        assert_eq!(few.values().copied().collect::<Vec<_>>(), [11, 20, 30]);
        few.values_mut().for_each(|value| *value += 1);
        assert_eq!((few.remove(&2), few.remove(&2)), (Some(21), None));
        assert!(few.iter_mut().eq([(&1, &mut 12), (&3, &mut 31)]));
        few.clear();
        assert!(few == Few::default() && few.is_empty());
        let collected: Few<_, _> = [(3, "c"), (1, "a"), (3, "later")].into_iter().collect();
        assert!(collected.iter().eq(&[(1, "a"), (3, "c")]) && collected.len() == 2);
    }
}
