//! Reads the two Merkle trees back from the picture, and compares their hashes with those of the exchange.

use std::collections::BTreeMap;

use ringside_scene::{Mark, Point, Shape, Size};

use super::exchange::{Exchange, Place};

pub(super) fn is_hash(text: &str) -> bool {
    text == "–"
        || (2..=4).contains(&text.len()) && text.chars().all(|digit| matches!(digit, '0'..='9' | 'a'..='f'))
}

pub(super) fn shows(text: &str, hash: u128) -> bool {
    if text == "–" { hash == 0 } else { format!("{hash:032x}").starts_with(text) }
}

/// The hashes of one line of the picture, from the left.
type Row<'a> = Vec<(&'a str, Point)>;

pub(super) fn untrue(exchange: &Exchange<'_>, marks: &[Mark], room: Size) -> Option<String> {
    // Until the roots have been compared, a hash in flight lies between them.
    if exchange.hashes.is_empty() {
        return None;
    }
    let mut rows: BTreeMap<u32, Row<'_>> = BTreeMap::new();
    for mark in marks {
        if let Shape::Text { at, text, lettering } = &mark.shape
            && *lettering == lettering.mono()
            && is_hash(text)
        {
            rows.entry(at.y as u32).or_default().push((text, *at));
        }
    }
    rows.values_mut().for_each(|row| row.sort_by_key(|(_, at)| at.x as u32));
    let rows: Vec<Row<'_>> = rows.into_values().collect();
    let is_true = if exchange.shape.leaves() <= 16 {
        are_whole_trees(exchange, &rows)
    } else {
        are_opened_paths(exchange, &rows, room)
    };
    (!is_true).then(|| format!("the hashes of {:?} are not those that were compared", exchange.shape))
}

/// Small trees mirror each other. After a repair, a hash that differed has its new value.
fn are_whole_trees(exchange: &Exchange<'_>, rows: &[Row<'_>]) -> bool {
    let width = exchange.shape.width();
    let is_true = |place @ (depth, index): Place| {
        let drawn = [depth as usize, rows.len() - 1 - depth as usize].map(|row| rows[row][index as usize].0);
        let is_skipped = (0..=depth).any(|up| exchange.matches((depth - up, index / width.pow(up))));
        let wanted = match exchange.hashes.get(&place) {
            Some(_) if !is_skipped && exchange.has_repaired() => {
                [0, 1].map(|side| exchange.hash(exchange.last(), side, place))
            }
            Some(both) => *both,
            None => return !is_skipped || drawn[0] == drawn[1],
        };
        shows(drawn[0], wanted[0]) && shows(drawn[1], wanted[1])
    };
    (0..=exchange.shape.depth()).all(|depth| (0..width.pow(depth)).all(|index| is_true((depth, index))))
}

/// Large trees stand side by side. Each group of cells has the children of one hash, and the leaves that differ follow below.
fn are_opened_paths(exchange: &Exchange<'_>, rows: &[Row<'_>], room: Size) -> bool {
    let width = exchange.shape.width() as usize;
    let side = |at: Point| usize::from(at.x > room.width / 2.0);
    let children: Vec<&[u128; 2]> = exchange.hashes.values().skip(1).collect();
    let is_compared = |cells: &[(&str, Point)]| {
        children
            .chunks(width)
            .any(|group| cells.iter().zip(group).all(|((text, at), both)| shows(text, both[side(*at)])))
    };
    let has_cells = |row: &&Row<'_>| row.iter().all(|(text, _)| text.chars().count() <= 2);
    // The children of the last hashes that differed are drawn before they are compared.
    let is_over = exchange.in_flight().next().is_none() && exchange.obstacle().is_none();
    rows[0].iter().all(|(text, at)| shows(text, exchange.hashes[&(0, 0)][side(*at)]))
        && (!is_over || rows.iter().filter(has_cells).all(|row| row.chunks(width).all(is_compared)))
}
