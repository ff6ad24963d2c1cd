//! Sorting and collecting helpers that keep the binary small.
//!
//! The standard library's sort is monomorphised for each element type and comparison, and for each type of map or set that is
//! collected. In WebAssembly, every instance costs about half a kilobyte after compression.

use alloc::vec::Vec;
use core::cmp::Ordering;

/// Sorts `items` stably by `number`. All calls share one instance of the sort.
#[expect(clippy::ptr_arg, reason = "its callers may name the type")]
pub fn by_number<T>(items: &mut Vec<T>, number: impl Fn(&T) -> u64) {
    let numbers: Vec<u64> = items.iter().map(number).collect();
    swap_into_order(order_of(&numbers), &mut |one, other| items.swap(one, other));
}

/// Sorts `items`, stably. All calls share one copy of the sort, at the price of an indirect call for each comparison.
pub fn sort<T: Ord>(items: &mut [T]) {
    sort_by(items, T::cmp);
}

/// Like [`sort`], in the order of `compare`.
pub fn sort_by<T>(items: &mut [T], compare: impl Fn(&T, &T) -> Ordering) {
    let order = order_by(items.len(), &|one, other| compare(&items[one], &items[other]));
    swap_into_order(order, &mut |one, other| items.swap(one, other));
}

/// The indices of `numbers`, in sorted order.
fn order_of(numbers: &[u64]) -> Vec<usize> {
    let mut order: Vec<(u64, usize)> = numbers.iter().copied().zip(0..).collect();
    order.sort_unstable();
    order.into_iter().map(|(_, index)| index).collect()
}

fn order_by(len: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut order: Vec<usize> = (0..len).collect();
    order.sort_unstable_by(|one, other| compare(*one, *other).then(one.cmp(other)));
    order
}

fn swap_into_order(mut order: Vec<usize>, swap: &mut dyn FnMut(usize, usize)) {
    for start in 0..order.len() {
        // Follows one cycle of the permutation, and marks each place on it as done.
        let mut place = start;
        loop {
            let source = core::mem::replace(&mut order[place], place);
            if source == start {
                break;
            }
            swap(place, source);
            place = source;
        }
    }
}

/// Collects `items` into a map or a set by inserting them, which needs no sort.
pub fn inserted<T, C: Default + Extend<T>>(items: impl IntoIterator<Item = T>) -> C {
    let mut all = C::default();
    all.extend(items);
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    proptest::proptest! {
        #[test]
        fn it_sorts_as_the_standard_library_does(mut items in proptest::collection::vec((0..8_u64, 0..100_u8), 0..40)) {
            let mut expected = items.clone();
            expected.sort_by_key(|(number, _)| *number);
            let mut compared = items.clone();
            sort_by(&mut compared, |one, other| one.0.cmp(&other.0));
            proptest::prop_assert_eq!(&compared, &expected);
            by_number(&mut items, |(number, _)| *number);
            proptest::prop_assert_eq!(items, expected);
        }
    }
}
