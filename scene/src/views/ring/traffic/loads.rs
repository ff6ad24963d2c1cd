//! The load beside each node: how busy it is or, without a capacity, its share of the requests above a gauge.

use super::Traffic;
use crate::draw::mark::{Ink, Lettering, Point};
use crate::draw::parts::bar;
use crate::draw::placer::Placer;
use crate::facts::busy::Busy;
use crate::facts::demand::Load;
use crate::narration::{label, overload, traffic::share};
use crate::views::common::dial::Dial;
use crate::views::common::labels::{self, Form, NodeLabel};
use crate::views::common::layout::Layout;
use crate::views::common::row::Row;
use crate::{Size, View};

/// The height of a gauge, and that of its row.
const GAUGE: f64 = 4.0;
const GAUGE_ROW: f64 = 6.0;
const LONGEST_GAUGE: f64 = 52.0;

/// How the nodes' labels have their loads. All have the same form.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::views::ring) enum LoadLabels {
    /// `serves 60 %`, or `60 % busy`
    Worded,
    /// `60 %`
    Numbers,
    /// Some node has no room.
    Absent,
}

/// Where the labels may stand in relation to the band.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Side {
    Outside,
    OutsideIfFree,
    Any,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Gauge {
    With,
    Without,
}

/// The forms that are tried in turn. Inside the band, a label takes room from the messages, so it stands there only if it must.
const CHOICES: [(LoadLabels, Gauge, Side); 6] = [
    (LoadLabels::Worded, Gauge::With, Side::Outside),
    (LoadLabels::Numbers, Gauge::With, Side::Outside),
    (LoadLabels::Worded, Gauge::Without, Side::Outside),
    (LoadLabels::Numbers, Gauge::Without, Side::Outside),
    (LoadLabels::Numbers, Gauge::With, Side::OutsideIfFree),
    (LoadLabels::Numbers, Gauge::Without, Side::Any),
];

pub(super) fn add(
    view: &View<'_>,
    dial: &Dial,
    traffic: &Traffic,
    labels: &mut [NodeLabel],
    placer: &Placer,
) -> LoadLabels {
    labels.iter_mut().for_each(|label| label.radius += traffic.rim(label.node) / 2.0);
    if !dial.around || dial.nodes > Layout::WITH_VALUES {
        return LoadLabels::Absent;
    }
    let plain: Vec<Vec<Form>> = labels.iter().map(|label| label.values.clone()).collect();
    for (form, gauge, side) in CHOICES {
        for (label, plain) in labels.iter_mut().zip(&plain) {
            let row = match &traffic.utilization {
                Some(utilization) => {
                    utilization.of_node(label.node).map(|busy| busy_row(view, dial, form, busy))
                }
                None => {
                    let load = traffic.loads.iter().find(|load| load.node == label.node);
                    load.map(|load| row(view, dial, form, gauge, *load, traffic.demand.requests))
                }
            };
            let Some(row) = row else { continue };
            let with_load = |values: &Form| Form::of(values.rows.iter().chain([&row]).cloned().collect());
            label.values = plain.iter().map(with_load).collect();
            label.keeps_outside = side != Side::Any;
            if side == Side::OutsideIfFree {
                label.keeps_outside = labels::all_fit(dial, std::slice::from_ref(label), placer);
            }
        }
        if labels::all_fit(dial, labels, placer) {
            return form;
        }
    }
    labels.iter_mut().zip(plain).for_each(|(label, plain)| label.values = plain);
    LoadLabels::Absent
}

/// The row of a node that has a capacity. It has the same width for any load, so that no label moves during playback.
fn busy_row(view: &View<'_>, dial: &Dial, form: LoadLabels, busy: Busy) -> Row {
    let row = |busy: Busy| {
        let [worded, short] = overload::labels(view, busy);
        let words = if form == LoadLabels::Worded { worded } else { short };
        Row::text(
            words,
            Lettering::plain(dial.small - 1.0),
            if busy.is_overloaded { Ink::Alarm } else { Ink::Text },
        )
    };
    let widest = [true, false].map(|is_overloaded| row(Busy { percent: 100, is_overloaded, ..busy }).width);
    Row { width: widest[0].max(widest[1]), ..row(busy) }
}

/// A load's row. It has the same width for any share, so that no label moves during playback.
fn row(view: &View<'_>, dial: &Dial, form: LoadLabels, gauge: Gauge, load: Load, requests: usize) -> Row {
    let lettering = Lettering::plain(dial.small - 1.0);
    let words = |share: &str| match form {
        LoadLabels::Worded => view.say(label::serves(view, load.node), &[share]),
        LoadLabels::Numbers | LoadLabels::Absent => share.to_owned(),
    };
    let width = lettering.width(&words("100 %"));
    if width == 0.0 {
        return Row::default();
    }
    let text = Row { width, ..Row::text(words(&share(load.served, requests)), lettering, Ink::Text) };
    if gauge == Gauge::Without {
        return text;
    }
    let length = width.min(LONGEST_GAUGE);
    let start = Point::new(-length / 2.0, 0.0);
    let filled = length * load.served as f64 / requests as f64;
    let marks = vec![bar(start, length, GAUGE).fill(Ink::Hair), bar(start, filled, GAUGE).fill(Ink::Muted)];
    text.above(Row::of_marks(marks, Size::new(width, GAUGE_ROW)))
}
