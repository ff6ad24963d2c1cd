//! A bar for each node: its keys, or its share of the ring.

use super::loads;
use crate::View;
use crate::draw::mark::{Ink, Mark, Point, Stroke};
use crate::draw::parts::{bar, first_fitting, left};
use crate::facts::balance::percent;
use crate::facts::movement::{Movement, Phase};
use crate::narration::text::grouped;
use crate::views::split::{Panel, bar_label};
use ringside_core::NodeId;

/// A bar for each node's keys, with its length before the change dashed.
pub(super) fn per_node(view: &View<'_>, movement: Option<&Movement>, panel: &Panel, marks: &mut Vec<Mark>) {
    let loads = loads(view, movement);
    let note = match movement {
        Some(movement) if movement.phase(view) == Phase::Done && movement.awaits_cleanup(view) => {
            ", before cleanup".to_owned()
        }
        Some(_) | None => spread(view, &loads).unwrap_or_default(),
    };
    bars(view, (["Keys per node", "Keys"], note, ""), loads, panel, marks);
}

/// A bar for each node's share of the ring as first replica, which is what the curve of all rings is about.
pub(super) fn ring_shares(view: &View<'_>, panel: &Panel, marks: &mut Vec<Mark>) {
    let balance = view.snapshot.plan.ring().balance();
    let shares = balance.shares().iter().map(|(node, share)| (*node, percent(*share), percent(*share)));
    let titles = ["Share as first replica", "First replica"];
    bars(view, (titles, String::new(), " %"), shares.collect(), panel, marks);
}

/// Draws a bar for each node, from its number before and now, under the first of the titles that fits.
fn bars(
    view: &View<'_>,
    (titles, note, unit): ([&str; 2], String, &str),
    mut loads: Vec<(NodeId, usize, usize)>,
    panel: &Panel,
    marks: &mut Vec<Mark>,
) {
    let (letters, head) = if panel.size.height < 160.0 { (12.5, 20.0) } else { (15.0, 30.0) };
    let (all, room) = (loads.len(), (((panel.size.height - head) / 12.0) as usize).min(16));
    // If not all nodes fit, keep the newest: a membership change is about those.
    loads.drain(..all.saturating_sub(room));
    let step = ((panel.size.height - head) / loads.len().max(1) as f64).min(35.0);
    let top = panel.corner.moved(0.0, (panel.size.height - head - step * loads.len() as f64) / 2.0);
    let note = if all > room { format!(", {room} of {all}") } else { note };
    let title = first_fitting(
        titles.map(|title| format!("{title}{note}")),
        left(letters).bold(),
        panel.size.width + 12.0,
    );
    marks.push(Mark::text(top.moved(0.0, 9.0), title, left(letters).bold(), Ink::Text).commentary());
    let most = loads.iter().map(|(_, before, now)| *before.max(now)).max().unwrap_or(0).max(1);
    let numbers = left(letters - 1.5);
    let widest =
        if unit.is_empty() { format!("{0} → {0}", grouped(most)) } else { format!("{most}{unit}") };
    let right = top.x + panel.size.width - numbers.width(&widest) - 8.0;
    for (row, (node, before, now)) in loads.iter().enumerate() {
        let from = bar_label(view, *node, top.moved(0.0, head + step * (row as f64 + 0.5)), step, marks);
        let sized =
            |keys: usize| bar(from, (right - from.x) * keys as f64 / most as f64, (step * 0.62).min(17.0));
        marks.extend((before > now).then(|| sized(*before).stroke(Stroke::dashed(Ink::Muted, 1.0))));
        marks.push(sized(*now).fill(Ink::Answer(*node)));
        let earlier = if before == now { String::new() } else { format!("{} → ", grouped(*before)) };
        let count = format!("{earlier}{}{unit}", grouped(*now));
        marks.push(Mark::text(Point::new(right + 8.0, from.y), count, numbers, Ink::Text));
    }
}

/// The ratio of the most to the fewest keys per member, as a suffix for the title; `None` while a change is pending.
fn spread(view: &View<'_>, loads: &[(NodeId, usize, usize)]) -> Option<String> {
    let keys = || loads.iter().filter(|(node, ..)| view.snapshot.plan.has(*node)).map(|(_, _, now)| *now);
    let least = keys().min().filter(|_| view.snapshot.plan.pending().is_none())?;
    let tenths = (keys().max()? * 10 + least / 2).checked_div(least)?;
    Some(format!(", max/min {}.{}", tenths / 10, tenths % 10))
}
