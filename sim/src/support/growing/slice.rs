//! A view of consecutive items of a list that is stored in blocks.

use super::BLOCK;
use std::fmt;
use std::ops::{Bound, Index, Range, RangeBounds};
use std::sync::Arc;

/// Consecutive records of a trace. They are not contiguous in memory, since branches share them in blocks. The methods are those of
/// a standard slice, with [`Slice::range`] in place of indexing by a range.
pub struct Slice<'a, T> {
    blocks: &'a [Arc<Vec<T>>],
    start: usize,
    end: usize,
}

/// An iterator over a [`Slice`].
#[derive(Debug)]
pub struct Iter<'a, T>(Slice<'a, T>);

impl<'a, T> Slice<'a, T> {
    pub(super) const fn new(blocks: &'a [Arc<Vec<T>>], items: Range<usize>) -> Self {
        Self { blocks, start: items.start, end: items.end }
    }

    /// The number of items.
    #[must_use]
    pub const fn len(self) -> usize {
        self.end - self.start
    }

    /// Whether there is no item.
    #[must_use]
    pub const fn is_empty(self) -> bool {
        self.start == self.end
    }

    /// The item at an index; `None` beyond the end.
    #[must_use]
    pub fn get(self, index: usize) -> Option<&'a T> {
        (index < self.len()).then(|| self.in_list(self.start + index))
    }

    /// The first item.
    #[must_use]
    pub fn first(self) -> Option<&'a T> {
        self.get(0)
    }

    /// The last item.
    #[must_use]
    pub fn last(self) -> Option<&'a T> {
        self.get(self.len().checked_sub(1)?)
    }

    /// The last item, and all before it.
    #[must_use]
    pub fn split_last(self) -> Option<(&'a T, Self)> {
        Some((self.last()?, self.range(..self.len() - 1)))
    }

    /// The items in order.
    #[must_use]
    pub const fn iter(self) -> Iter<'a, T> {
        Iter(self)
    }

    /// The items with these indices.
    ///
    /// # Panics
    /// When the range ends beyond the last item, or before its own start.
    #[must_use]
    pub fn range(self, indices: impl RangeBounds<usize>) -> Self {
        let start = match indices.start_bound() {
            Bound::Included(first) => *first,
            Bound::Excluded(before) => before + 1,
            Bound::Unbounded => 0,
        };
        let end = match indices.end_bound() {
            Bound::Included(last) => last + 1,
            Bound::Excluded(end) => *end,
            Bound::Unbounded => self.len(),
        };
        assert!(start <= end && end <= self.len(), "the range lies within the slice");
        Self::new(self.blocks, self.start + start..self.start + end)
    }

    /// The number of items for which `is_before` holds, by binary search. They must precede all others.
    #[must_use]
    pub fn partition_point(self, is_before: impl Fn(&'a T) -> bool) -> usize {
        let (mut low, mut high) = (self.start, self.end);
        while low < high {
            let middle = usize::midpoint(low, high);
            if is_before(self.in_list(middle)) { low = middle + 1 } else { high = middle }
        }
        low - self.start
    }

    fn in_list(self, index: usize) -> &'a T {
        &self.blocks[index / BLOCK][index % BLOCK]
    }
}

// A derived implementation would require `T: Clone` or `T: Default`.
impl<T> Clone for Slice<'_, T> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<T> Copy for Slice<'_, T> {}

impl<T> Default for Slice<'_, T> {
    fn default() -> Self {
        Self::new(&[], 0..0)
    }
}

impl<T: fmt::Debug> fmt::Debug for Slice<'_, T> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_list().entries(*self).finish()
    }
}

impl<T: PartialEq> PartialEq for Slice<'_, T> {
    fn eq(&self, other: &Self) -> bool {
        self.iter().eq(*other)
    }
}

impl<T> Index<usize> for Slice<'_, T> {
    type Output = T;

    fn index(&self, index: usize) -> &T {
        self.get(index).expect("the index lies within the slice")
    }
}

impl<'a, T> IntoIterator for Slice<'a, T> {
    type Item = &'a T;
    type IntoIter = Iter<'a, T>;

    fn into_iter(self) -> Iter<'a, T> {
        self.iter()
    }
}

impl<T> Clone for Iter<'_, T> {
    fn clone(&self) -> Self {
        Self(self.0)
    }
}

impl<'a, T> Iterator for Iter<'a, T> {
    type Item = &'a T;

    fn next(&mut self) -> Option<&'a T> {
        let Self(left) = self;
        if left.is_empty() {
            return None;
        }
        left.start += 1;
        Some(left.in_list(left.start - 1))
    }

    fn nth(&mut self, skipped: usize) -> Option<&'a T> {
        self.0.start += skipped.min(self.0.len());
        self.next()
    }

    fn size_hint(&self) -> (usize, Option<usize>) {
        (self.0.len(), Some(self.0.len()))
    }

    fn count(self) -> usize {
        self.0.len()
    }

    fn last(self) -> Option<&'a T> {
        self.0.last()
    }
}

impl<'a, T> DoubleEndedIterator for Iter<'a, T> {
    fn next_back(&mut self) -> Option<&'a T> {
        let Self(left) = self;
        if left.is_empty() {
            return None;
        }
        left.end -= 1;
        Some(left.in_list(left.end))
    }

    fn nth_back(&mut self, skipped: usize) -> Option<&'a T> {
        self.0.end -= skipped.min(self.0.len());
        self.next_back()
    }
}

impl<T> ExactSizeIterator for Iter<'_, T> {}

#[cfg(test)]
mod tests {
    use crate::support::growing::Growing;

    #[test]
    fn every_range_behaves_as_that_of_a_vector() {
        let plain: Vec<usize> = (0..70).collect();
        let mut blocks = Growing::default();
        plain.iter().for_each(|number| blocks.push(*number));
        for (start, end) in (0..=70).flat_map(|start| (start..=70).map(move |end| (start, end))) {
            let (ours, theirs) = (blocks.all().range(start..).range(..end - start), &plain[start..end]);
            assert!(ours.iter().eq(theirs) && ours.iter().rev().eq(theirs.iter().rev()));
            assert_eq!(
                (ours.first(), ours.last(), ours.len()),
                (theirs.first(), theirs.last(), theirs.len())
            );
            for index in [0, 1, 31, 32, 69, 70] {
                assert_eq!(ours.get(index), theirs.get(index));
                assert!(ours.iter().skip(index).eq(theirs.iter().skip(index)));
                assert!(ours.iter().rev().skip(index).eq(theirs.iter().rev().skip(index)));
                assert_eq!(ours.partition_point(|it| *it < index), theirs.partition_point(|it| *it < index));
            }
        }
    }
}
