//! Sorting and collecting with little code.
//!
//! The standard library compiles its sort again for each type and comparison, and for each type of map or set that is
//! collected. In the page's wasm, every copy costs about half a kilobyte after compression.

use alloc::vec::Vec;

/// Sorts `items` by `number`; those with equal numbers keep their order. All calls share one copy of the sort.
#[expect(clippy::ptr_arg, reason = "its callers may name the type")]
pub fn by_number<T>(items: &mut Vec<T>, number: impl Fn(&T) -> u64) {
    let numbers: Vec<u64> = items.iter().map(number).collect();
    swap_into_order(&numbers, &mut |one, other| items.swap(one, other));
}

fn swap_into_order(numbers: &[u64], swap: &mut dyn FnMut(usize, usize)) {
    let mut order: Vec<(u64, usize)> = numbers.iter().copied().zip(0..).collect();
    order.sort_unstable();
    for start in 0..order.len() {
        // Follows one cycle of the permutation, and marks each place on it as done.
        let mut place = start;
        loop {
            let source = core::mem::replace(&mut order[place].1, place);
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
            by_number(&mut items, |(number, _)| *number);
            proptest::prop_assert_eq!(items, expected);
        }
    }
}
