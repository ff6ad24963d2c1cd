//! The tally in the middle of the ring: a column for each replica and each fallback, and a row for the put and for the get.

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

/// The most columns. With more, the table counts the responses instead.
const MOST_COLUMNS: usize = 7;
/// The space between a row's label and its first cell.
const GAP: f64 = 6.0;
/// The least space between the words in two cells.
const WORD_SPACE: f64 = 3.5;
/// The width of a sign with its number, in pitches.
const COUNT: f64 = 1.9;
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
    /// Its label for each [`Wording`].
    pub(crate) labels: [String; 3],
    /// A response for each column; `None` for a node that has no part in the request.
    pub(crate) cells: Vec<Option<Response>>,
    /// What callouts may point at here.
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
    /// The distance between rows, and that between columns, which is larger if their headings are long names.
    pub(super) pitch: f64,
    pub(super) column: f64,
    pub(super) letters: f64,
    /// Whether it counts the responses, and has no columns.
    pub(super) counts: bool,
}

impl Row {
    /// The labels of a row: `request` is its long wording, `kind` its short one, and `level` such as `W = 2`.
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

    /// The most kinds of response that it has had at once: until the last one came, some were awaited.
    fn most_counts(&self) -> usize {
        let settled = self.counts().filter(|(response, _)| *response != Response::Awaited).count();
        (settled + 1).min(self.cells.iter().flatten().count())
    }

    /// The responses that it has, each with its number.
    fn counts(&self) -> impl Iterator<Item = (Response, usize)> {
        RESPONSES.into_iter().map(|response| (response, self.count(response))).filter(|(_, count)| *count > 0)
    }
}

impl Table {
    /// The table of the staged requests. `None` if there is no quorum to show.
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
            let is_long = text::cells(&request) > clients::LETTERS + 4;
            let request = if is_long { kind.clone() } else { request };
            // Beside the cards of two writers, the kind alone would not say whose row it is.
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

    /// Whether it must count the responses, however much room it has.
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
                format!("{}: {}", spoken(response), text::nodes(view, &nodes))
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
            most_counts as f64 * COUNT * metrics.pitch
        } else {
            self.columns.len() as f64 * metrics.column
        };
        let down = self.rows.len() + usize::from(!metrics.counts);
        Size::new(self.labels_width(metrics) + across, down as f64 * metrics.pitch)
    }

    /// Draws it in the room that was measured for `last`, the table that it will become.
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

    /// Shades each run of columns that counted for both requests.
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

/// A request's level, such as `W = 2`; empty if the author hides its word.
pub(crate) fn level(view: &View<'_>, op: &Op) -> String {
    let level = label::level(view, view.trace().level(view.setup(), op));
    let letter = if op.kind.is_write() { "W" } else { "R" };
    if level.is_empty() { level } else { format!("{letter} = {level}") }
}

const fn spoken(response: Response) -> &'static str {
    match response {
        Response::Counted => "counted",
        Response::Late => "late",
        Response::Hint => "a hint that does not count",
        Response::Missing => "no response",
        Response::Awaited => "awaited",
    }
}

/// Draws each kind of response with its number.
fn draw_counts(view: &View<'_>, row: &Row, first: Point, metrics: Metrics, canvas: &mut Canvas) {
    for (index, (response, count)) in (0..).zip(row.counts()) {
        let at = first.moved(f64::from(index) * COUNT * metrics.pitch, 0.0);
        canvas.draw_all(metrics.sign(view, response, at, metrics.pitch - 1.0));
        canvas.text(
            at.moved(metrics.pitch * 0.58, 0.0),
            count.to_string(),
            left(metrics.letters).bold(),
            Ink::Text,
        );
    }
}

impl Metrics {
    /// The same metrics, with columns that are wide enough for the names of a table's nodes.
    pub(super) fn naming(self, view: &View<'_>, table: &Table) -> Self {
        let names = node::column_width(view, table.columns.iter().copied(), self.radius());
        Self { column: self.pitch.max(names), ..self }
    }

    const fn lettering(self) -> Lettering {
        right(self.letters).bold()
    }

    const fn radius(self) -> f64 {
        (self.pitch * 0.41).max(super::layout::LETTERED)
    }

    /// The sign of a response, or its word if it has one that is at most `room` wide.
    fn sign(self, view: &View<'_>, response: Response, at: Point, room: f64) -> Vec<Mark> {
        let word = match response {
            Response::Late => Some(view.word("late")),
            Response::Hint => Some(view.word("hint")),
            Response::Counted | Response::Missing | Response::Awaited => None,
        };
        let label = word.filter(|word| !word.is_empty()).and_then(|word| {
            Label::new(word, Lettering::plain(self.letters - 1.0), Ink::Muted)
                .down_to(10.0)
                .whole_within(room)
        });
        label.map_or_else(|| sign(response, Circle::new(at, self.radius())), |word| vec![word.at(at)])
    }
}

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
