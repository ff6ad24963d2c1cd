//! A list and a table that grow at their ends, for the records of a world and of a trace. A clone shares its items with the original:
//! it costs one pointer per block of items, and a later change copies one block.

mod slice;

pub use slice::{Iter, Slice};

use rpds::HashTrieMapSync;
use std::hash::{BuildHasherDefault, DefaultHasher, Hash};
use std::sync::Arc;

/// A list that is stored in blocks, which its clones share. All blocks but the last are full.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Growing<T>(Vec<Arc<Vec<T>>>);

/// The number of items per block. Larger blocks make the first change after a clone slower; smaller ones make cloning slower.
const BLOCK: usize = 32;

/// Values by key. The table is never iterated, so its order cannot affect a run.
#[derive(Clone, Debug)]
pub(crate) struct Table<K: Eq + Hash, V> {
    /// For each key, the index of its value in `values`.
    numbers: HashTrieMapSync<K, u64, BuildHasherDefault<DefaultHasher>>,
    values: Growing<V>,
}

/// The place of a value in a [`Table`].
#[derive(Clone, Copy, Debug)]
pub(crate) struct Row(u64);

impl<T> Default for Growing<T> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<T: Clone> Growing<T> {
    /// Adds an item at the end.
    pub(crate) fn push(&mut self, item: T) {
        if self.0.last().is_none_or(|block| block.len() == BLOCK) {
            self.0.push(Arc::default());
        }
        let block = Arc::make_mut(self.0.last_mut().expect("there is one now"));
        block.reserve_exact(BLOCK - block.len());
        block.push(item);
    }

    /// The item of this number, from 0.
    pub(crate) fn get(&self, number: u64) -> Option<&T> {
        let (block, place) = Self::place(number)?;
        self.0.get(block)?.get(place)
    }

    /// A mutable reference to the item of this number.
    pub(crate) fn get_mut(&mut self, number: u64) -> Option<&mut T> {
        let (block, place) = Self::place(number)?;
        Arc::make_mut(self.0.get_mut(block)?).get_mut(place)
    }

    /// A mutable reference to the last item.
    pub(crate) fn last_mut(&mut self) -> Option<&mut T> {
        Arc::make_mut(self.0.last_mut()?).last_mut()
    }

    /// The first `count` items, which share their full blocks with this list.
    pub(crate) fn first(&self, count: usize) -> Self {
        let (full, rest) = (count / BLOCK, count % BLOCK);
        let last = (rest > 0).then(|| Arc::new(self.0[full][..rest].to_vec()));
        Self(self.0[..full].iter().cloned().chain(last).collect())
    }

    /// Calls `change` for each item that `needs_change`, of which none comes before the index `first`. The blocks without such an item stay
    /// shared.
    pub(crate) fn change_where(
        &mut self,
        first: usize,
        needs_change: impl Fn(&T) -> bool,
        change: impl Fn(&mut T),
    ) {
        for block in self.0.iter_mut().skip(first / BLOCK).filter(|block| block.iter().any(&needs_change)) {
            Arc::make_mut(block).iter_mut().filter(|item| needs_change(item)).for_each(&change);
        }
    }

    /// The number of items.
    pub(crate) fn len(&self) -> usize {
        self.0.len().saturating_sub(1) * BLOCK + self.0.last().map_or(0, |block| block.len())
    }

    /// All items.
    pub(crate) fn all(&self) -> Slice<'_, T> {
        Slice::new(&self.0, 0..self.len())
    }

    fn place(number: u64) -> Option<(usize, usize)> {
        usize::try_from(number).ok().map(|number| (number / BLOCK, number % BLOCK))
    }
}

impl<K: Eq + Hash, V> Default for Table<K, V> {
    fn default() -> Self {
        Self { numbers: HashTrieMapSync::default(), values: Growing::default() }
    }
}

impl<K: Clone + Eq + Hash, V: Clone> Table<K, V> {
    /// The value of the key.
    pub(crate) fn get(&self, key: &K) -> Option<&V> {
        self.numbers.get(key).and_then(|number| self.values.get(*number))
    }

    /// A mutable reference to the value of the key. Inserts the result of `value` first if the key is absent.
    pub(crate) fn entry_with(&mut self, key: &K, value: impl FnOnce() -> V) -> &mut V {
        let row = self.row(key, value);
        self.at(row)
    }

    /// The row of the key, for several accesses with one lookup. Inserts as [`Table::entry_with`] does.
    pub(crate) fn row(&mut self, key: &K, value: impl FnOnce() -> V) -> Row {
        Row(self.numbers.get(key).copied().unwrap_or_else(|| {
            let number = self.values.len() as u64;
            self.numbers.insert_mut(key.clone(), number);
            self.values.push(value());
            number
        }))
    }

    /// A mutable reference to the value in a row of this table.
    pub(crate) fn at(&mut self, row: Row) -> &mut V {
        self.values.get_mut(row.0).expect("every row has a value")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_copy_keeps_what_it_had() {
        let mut all = Growing::default();
        (0..200).for_each(|number| all.push(number));
        let before = all.clone();
        all.push(200);
        *all.get_mut(70).unwrap() = 7;
        assert!(all.all().iter().rev().copied().eq((0..=200).rev().map(|number| if number == 70 {
            7
        } else {
            number
        })));
        assert!(before.all().iter().rev().copied().eq((0..200).rev()));
        assert_eq!((before.get(199), before.get(200), all.get(200)), (Some(&199), None, Some(&200)));
    }

    #[test]
    fn a_prefix_shares_the_blocks_that_it_does_not_change() {
        let mut all = Growing::default();
        (0..100).for_each(|number| all.push(number));
        for count in 0..=100 {
            let mut first = all.first(count);
            assert!(first.all().iter().copied().eq(0..count));
            first.push(7);
            assert_eq!((first.len(), first.all().last()), (count + 1, Some(&7)));
        }
        let mut first = all.first(99);
        first.change_where(0, |number| *number == 40, |number| *number = 0);
        let shared: Vec<bool> =
            first.0.iter().zip(&all.0).map(|(one, other)| Arc::ptr_eq(one, other)).collect();
        assert_eq!(shared, [true, false, true, false]);
        assert_eq!((first.get(40), all.get(40)), (Some(&0), Some(&40)));
    }

    #[test]
    fn a_table_keeps_each_value_with_its_key() {
        let mut all = Table::default();
        for key in (0..100).chain(50..150) {
            *all.entry_with(&key, || 0) += key;
        }
        let before = all.clone();
        *all.entry_with(&3, || 0) = 9;
        assert!(
            (0..150)
                .all(|key| before.get(&key) == Some(&if (50..100).contains(&key) { 2 * key } else { key }))
        );
        assert_eq!((all.get(&3), before.get(&3), all.get(&150)), (Some(&9), Some(&3), None));
    }
}
