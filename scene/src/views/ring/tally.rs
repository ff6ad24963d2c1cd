//! The tally: a table in the middle of the ring that shows which nodes have responded. It has a column for each replica and each
//! fallback, and a row each for the put and the get.

use super::staging::Staging;
use super::{clients, node};
use crate::draw::canvas::{Canvas, Pinned};
use crate::draw::geometry::{Circle, Rect};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point, Stroke, cross};
use crate::draw::parts::{left, right};
use crate::facts::tally::{Response, Tally};
use crate::narration::{label, text};
use crate::{Size, View};
use ringside_core::NodeId;
use ringside_sim::Op;

/// The most node columns. With more nodes, the table shows only the number of responses of each kind.
const MOST_COLUMNS: usize = 7;
/// The most characters of a request in a row's label: `put `, and a value of the default length. A longer request shows only its kind.
const LONGEST_REQUEST: usize = clients::LETTERS + 4;
/// The space between a row's label and its first cell.
const GAP: f64 = 6.0;
/// The least space between the words in two cells.
const WORD_SPACE: f64 = 3.5;
/// The width of a response's symbol together with its count, as a multiple of the row height.
const COUNT_WIDTH: f64 = 1.9;
/// The responses in the order in which they are counted and described.
const RESPONSES: [Response; 5] =
    [Response::Counted, Response::Late, Response::Hint, Response::Missing, Response::Awaited];

#[derive(Clone)]
pub(crate) struct Table {
    /// The replicas, then the fallbacks.
    pub(crate) columns: Vec<NodeId>,
    pub(crate) rows: Vec<Row>,
    /// Whether the columns that counted in both rows are shaded.
    pub(crate) shows_overlap: bool,
}

#[derive(Clone)]
pub(crate) struct Row {
    /// The row's label in each [`Wording`], from the longest to the shortest.
    pub(crate) labels: [String; 3],
    /// A response for each column; `None` for a node that has no part in the request.
    pub(crate) cells: Vec<Option<Response>>,
    /// The request and the client that the row stands for, so that callouts about them can point at its label.
    pub(crate) pins: Vec<Pinned>,
}

/// How much the label of a row says.
#[derive(Clone, Copy)]
pub(super) enum Wording {
    /// `put milk, W = 2`
    Full,
    /// `put, W = 2`
    Level,
    /// `put`
    Kind,
}

/// The sizes of a table's parts.
#[derive(Clone, Copy)]
pub(super) struct Metrics {
    pub(super) wording: Wording,
    /// The distance between rows.
    pub(super) pitch: f64,
    /// The distance between columns. It exceeds `pitch` if the column headings are long node names.
    pub(super) column: f64,
    /// The font size.
    pub(super) font_size: f64,
    /// Whether the table shows the number of responses of each kind, instead of a column for each node.
    pub(super) counts: bool,
}

impl Row {
    /// The three labels of a row, longest first: `request` with `level`, `kind` with `level`, and `kind` alone. Examples of the
    /// arguments are `put milk`, `put` and `W = 2`.
    pub(crate) fn labels(request: String, kind: String, level: &str) -> [String; 3] {
        let with_level = |words: String| label::joined([words, level.to_owned()], ", ");
        [with_level(request), with_level(kind.clone()), kind]
    }

    fn count(&self, response: Response) -> usize {
        self.cells.iter().filter(|cell| **cell == Some(response)).count()
    }

    fn has_adjacent_words(&self) -> bool {
        let is_word = |cell: &Option<Response>| matches!(cell, Some(Response::Late | Response::Hint));
        self.cells.windows(2).any(|pair| pair.iter().all(is_word))
    }

    /// The most kinds of response that the row may have shown at once, for sizing the table. That includes "awaited", which was shown
    /// until the last response arrived.
    fn most_counts(&self) -> usize {
        let settled = self.counts().filter(|(response, _)| *response != Response::Awaited).count();
        (settled + 1).min(self.cells.iter().flatten().count())
    }

    /// Each kind of response that occurs in the row, with its count.
    fn counts(&self) -> impl Iterator<Item = (Response, usize)> {
        RESPONSES.into_iter().map(|response| (response, self.count(response))).filter(|(_, count)| *count > 0)
    }
}

impl Table {
    /// The table of responses to the scene's request and, for a get, to the write that it is compared with. `None` if there is no
    /// quorum to show.
    pub(super) fn of<'a>(view: &View<'a>, staging: &Staging<'a>) -> Option<Self> {
        let own = Tally::of(view, staging.request?).filter(|_| !view.has_single_copies())?;
        let earlier = staging.counterpart(view).and_then(|write| Some((write, Tally::of(view, write)?)));
        let tallies: Vec<(&Op, Tally)> = earlier.into_iter().chain([(staging.request?, own)]).collect();
        let replicas = tallies.iter().rev().flat_map(|(_, tally)| tally.replicas.iter().copied());
        let fallbacks =
            tallies.iter().flat_map(|(_, tally)| tally.fallbacks.iter().map(|fallback| fallback.node));
        let mut columns = Vec::new();
        for node in replicas.chain(fallbacks) {
            columns.extend(Some(node).filter(|node| !columns.contains(node)));
        }
        let is_one_of_two = staging.request?.kind.is_write() && staging.other_writer(view).is_some();
        let row = |(op, tally): &(&Op, Tally)| {
            let kind = view.word(op.kind.name());
            let request =
                if op.kind.is_write() { clients::request(view, op, text::LONGEST) } else { kind.clone() };
            let is_long = text::cells(&request) > LONGEST_REQUEST;
            let request = if is_long { kind.clone() } else { request };
            // If two clients are writing, the label "put" alone would not say whose write the row shows, so the short label keeps the
            // value.
            let short = if is_one_of_two { request.clone() } else { kind };
            Row {
                labels: Row::labels(request, short, &level(view, op)),
                cells: columns.iter().map(|node| tally.response(*node)).collect(),
                pins: vec![Pinned::Request(op.request), Pinned::Client(op.client.clone())],
            }
        };
        let rows = tallies.iter().map(row).collect();
        Some(Self { columns, rows, shows_overlap: !view.selection.quiz })
    }

    /// Whether the table shows counts instead of node columns even if there is space: with too many nodes, or with datacenters.
    pub(super) fn must_count(&self, view: &View<'_>) -> bool {
        self.columns.len() > MOST_COLUMNS || !view.setup().centres.is_empty()
    }

    fn is_in_both(&self, column: usize) -> bool {
        self.rows.len() > 1 && self.rows.iter().all(|row| row.cells[column] == Some(Response::Counted))
    }

    /// A sentence for each row, for a text alternative.
    pub(crate) fn describe(&self, view: &View<'_>) -> Vec<String> {
        let sentence = |row: &Row| {
            let clause = |(response, _): (Response, usize)| {
                let columns =
                    self.columns.iter().zip(&row.cells).filter(|(_, cell)| **cell == Some(response));
                let nodes: Vec<NodeId> = columns.map(|(node, _)| *node).collect();
                format!("{}: {}", description(response), text::nodes(view, &nodes))
            };
            let clauses: Vec<String> = row.counts().map(clause).collect();
            format!("Tally of {}; {}.", row.labels[Wording::Full as usize], clauses.join("; "))
        };
        self.rows.iter().map(sentence).collect()
    }

    fn labels_width(&self, metrics: Metrics) -> f64 {
        let widths =
            self.rows.iter().map(|row| metrics.lettering().width(&row.labels[metrics.wording as usize]));
        widths.fold(0.0, f64::max) + GAP
    }

    pub(super) fn size(&self, metrics: Metrics) -> Size {
        let most_counts = self.rows.iter().map(Row::most_counts).fold(2, usize::max);
        let across = if metrics.counts {
            most_counts as f64 * COUNT_WIDTH * metrics.pitch
        } else {
            self.columns.len() as f64 * metrics.column
        };
        let down = self.rows.len() + usize::from(!metrics.counts);
        Size::new(self.labels_width(metrics) + across, down as f64 * metrics.pitch)
    }

    /// Draws the table in `room`, which was sized for `last`, the table as it will be when the request is over.
    pub(super) fn draw(
        &self,
        view: &View<'_>,
        last: &Self,
        metrics: Metrics,
        room: Rect,
        canvas: &mut Canvas,
    ) {
        let pitch = metrics.pitch;
        let corner = room.corner().moved(self.labels_width(metrics).max(last.labels_width(metrics)), 0.0);
        let cell = |column: usize, row: usize| {
            let width = if metrics.counts { pitch } else { metrics.column };
            corner.moved((column as f64 + 0.5) * width, (row as f64 + 0.5) * pitch)
        };
        if !metrics.counts {
            self.shade_overlap(
                |column, row| Rect::new(cell(column, row), Size::new(metrics.column, pitch)),
                canvas,
            );
            for (column, node) in self.columns.iter().enumerate() {
                node::small_disc(
                    view,
                    *node,
                    Circle::new(cell(column, 0), metrics.radius()),
                    metrics.column,
                    canvas,
                );
            }
        }
        for (line, row) in (usize::from(!metrics.counts)..).zip(&self.rows) {
            let at = Point::new(corner.x - GAP, cell(0, line).y);
            let label =
                canvas.text(at, &row.labels[metrics.wording as usize], metrics.lettering(), Ink::Text);
            row.pins.iter().for_each(|pin| canvas.pin(pin.clone(), label));
            if metrics.counts {
                draw_counts(view, row, cell(0, line), metrics, canvas);
                continue;
            }
            let room = metrics.column - if row.has_adjacent_words() { WORD_SPACE } else { 1.0 };
            for (column, response) in row.cells.iter().enumerate() {
                canvas.draw_all(
                    response.iter().flat_map(|it| metrics.sign(view, *it, cell(column, line), room)),
                );
            }
        }
    }

    /// Shades the columns of the nodes that counted towards both quorums. Adjacent columns share one shaded box.
    fn shade_overlap(&self, cell: impl Fn(usize, usize) -> Rect, canvas: &mut Canvas) {
        let shared: Vec<usize> =
            (0..self.columns.len()).filter(|column| self.shows_overlap && self.is_in_both(*column)).collect();
        for run in shared.chunk_by(|one, next| one + 1 == *next) {
            let last = cell(run[run.len() - 1], self.rows.len());
            let rect = Rect::between(cell(run[0], 0).corner(), Point::new(last.right(), last.bottom()));
            canvas.draw(rect.padded(0.0, 1.5).plaque().fill(Ink::Text).faded(0.16));
        }
    }
}

/// A request's consistency level, such as `W = 2`; empty if the figure's author has hidden the label of that level.
pub(crate) fn level(view: &View<'_>, op: &Op) -> String {
    let level = label::level(view, view.trace().level(view.setup(), op));
    let letter = if op.kind.is_write() { "W" } else { "R" };
    if level.is_empty() { level } else { format!("{letter} = {level}") }
}

const fn description(response: Response) -> &'static str {
    match response {
        Response::Counted => "counted",
        Response::Late => "late",
        Response::Hint => "a hint that does not count",
        Response::Missing => "no response",
        Response::Awaited => "awaited",
    }
}

/// Draws a symbol and a count for each kind of response in a row, starting at `first`.
fn draw_counts(view: &View<'_>, row: &Row, first: Point, metrics: Metrics, canvas: &mut Canvas) {
    for (index, (response, count)) in (0..).zip(row.counts()) {
        let at = first.moved(f64::from(index) * COUNT_WIDTH * metrics.pitch, 0.0);
        canvas.draw_all(metrics.sign(view, response, at, metrics.pitch - 1.0));
        canvas.text(
            at.moved(metrics.pitch * 0.58, 0.0),
            count.to_string(),
            left(metrics.font_size).bold(),
            Ink::Text,
        );
    }
}

impl Metrics {
    /// The same metrics, with columns that are wide enough for the names of a table's nodes.
    pub(super) fn widened_for_names(self, view: &View<'_>, table: &Table) -> Self {
        let names = node::column_width(view, table.columns.iter().copied(), self.radius());
        Self { column: self.pitch.max(names), ..self }
    }

    const fn lettering(self) -> Lettering {
        right(self.font_size).bold()
    }

    const fn radius(self) -> f64 {
        (self.pitch * 0.41).max(super::layout::LETTERED)
    }

    /// The marks in a table cell: the word "late" or "hint" if it applies and is at most `room` wide, and otherwise the response's
    /// symbol.
    fn sign(self, view: &View<'_>, response: Response, at: Point, room: f64) -> Vec<Mark> {
        let word = match response {
            Response::Late => Some(view.word("late")),
            Response::Hint => Some(view.word("hint")),
            Response::Counted | Response::Missing | Response::Awaited => None,
        };
        let label = word.filter(|word| !word.is_empty()).and_then(|word| {
            Label::new(word, Lettering::plain(self.font_size - 1.0), Ink::Muted)
                .down_to(10.0)
                .whole_within(room)
        });
        label.map_or_else(|| sign(response, Circle::new(at, self.radius())), |word| vec![word.at(at)])
    }
}

/// The symbol for a response: a tick in a disc if it counted, a pale tick if it did not, a cross if none came, and a dashed circle
/// while it is awaited.
pub(crate) fn sign(response: Response, circle: Circle) -> Vec<Mark> {
    let Circle { centre, radius } = circle;
    let tick = Mark::path(
        &[(-0.48, 0.04), (-0.14, 0.4), (0.5, -0.36)].map(|(x, y)| centre.moved(x * radius, y * radius)),
    );
    match response {
        Response::Counted => vec![circle.mark().fill(Ink::Text), tick.line_of(Ink::Ground, 2.0)],
        Response::Late | Response::Hint => vec![tick.line_of(Ink::Muted, 1.3)],
        Response::Missing => cross(centre, radius * 0.42, Ink::Muted, 1.0).to_vec(),
        Response::Awaited => vec![circle.grown(-1.0).mark().stroke(Stroke::dashed(Ink::Muted, 1.2))],
    }
}
