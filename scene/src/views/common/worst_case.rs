//! The worst case for N, R and W in the ring's panel: the replicas in a row, with a box around each quorum. The replicas have no
//! letter or hue, and their values are only "new" and "old", so that none can be taken for a node or a value of the ring beside it.

use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point, Stroke};
use crate::draw::parts::SMALLEST_TEXT;
use crate::facts::race::{Case, Outcome};
use crate::facts::reach::{Blocked, countable};
use crate::narration::narrate::Sentence;
use crate::narration::{label, text};
use crate::story::Scene;
use crate::views::common::chips::Chips;
use crate::views::common::layout::LETTERED;
use crate::views::common::panel::{Heading, Panel};
use crate::views::common::row::Row;
use crate::{Size, View};
use ringside_core::{NodeId, Quorum};
use ringside_sim::Claim;
use ringside_sim::guarantee::Settings;

/// The strip at the top of the put's box and at the bottom of the get's, which has the box's label.
const STRIP: f64 = 17.0;
/// The space between two replicas.
const GAP: f64 = 10.0;

pub(in crate::views) fn panel(scene: &Scene<'_>, width: f64) -> Panel {
    let view = &scene.view;
    let case = Case::of(scene);
    let chips = |node: NodeId| {
        let is_reached = case.reached.contains(&node);
        Chips::of_value(view.word(if is_reached { "new" } else { "old" }), is_reached)
    };
    let value = |node| chips(node).whole_row(view, 11.0);
    let name = || Row::text(view.word("replica"), Lettering::plain(SMALLEST_TEXT + 0.5), Ink::Muted);
    let disc = || {
        let disc = Mark::circle(Point::default(), LETTERED).fill(Ink::Hair).line_of(Ink::Muted, 1.2);
        Row::of_marks(vec![disc], Size::new(LETTERED * 2.0, LETTERED * 2.0 + 2.0))
    };
    let forms: [&dyn Fn(NodeId) -> Row; 5] = [
        &|node| disc().above(name()).above(value(node)),
        &|node| name().above(value(node)),
        &|node| Row::joined([name(), value(node)], 4.0),
        &value,
        &|node| chips(node).dot(view),
    ];
    let can_happen = case.result != Outcome::Unavailable && shortage(view, &case).is_none();
    let diagrams = forms.iter().filter(|_| can_happen).filter_map(|replica| {
        boxes(view, &case, case.replicas.iter().map(|node| replica(*node)).collect(), width)
    });
    Panel {
        heading: Some(heading(view, &case)),
        tables: None,
        diagrams: diagrams.collect(),
        notes: Vec::new(),
    }
}

/// Which requests the run's faults rule out under these settings, and why; `None` if they rule out none.
fn shortage(view: &View<'_>, case: &Case) -> Option<[String; 2]> {
    let config = &view.snapshot.config;
    let key = view.key().filter(|_| case.result != Outcome::Unavailable)?;
    let countable = countable(view.snapshot, config, key);
    let [r, w] = levels(view);
    let (request, levels) = match Blocked::of(config, countable)? {
        Blocked::Puts => ("put", w),
        Blocked::Gets => ("get", r),
        Blocked::Both => ("request", format!("{r} and {w}")),
    };
    let noun = if config.quorum == Quorum::Sloppy { "node" } else { "replica" };
    let reached = match countable {
        0 => format!("no {noun}"),
        some => format!("only {}", text::counted(some as usize, noun)),
    };
    Some([format!("No {request} can succeed"), format!("{levels}, but {reached} can be reached")])
}

fn heading(view: &View<'_>, case: &Case) -> Heading {
    if let Some([verdict, cause]) = shortage(view, case) {
        return Heading { wordings: vec![format!("✕ {verdict}")], is_alarm: true, cause };
    }
    let has_fault =
        view.snapshot.needs_healing() || view.snapshot.plan.members().iter().any(|node| !view.runs(*node));
    let cause = match case.result {
        Outcome::Unavailable => case.reason(view),
        Outcome::Fresh | Outcome::Stale if has_fault => "This worst case assumes no faults".to_owned(),
        Outcome::Fresh | Outcome::Stale => "Worst case: a get right after a put".to_owned(),
    };
    let is_alarm = case.result != Outcome::Fresh;
    let verdict = if is_alarm {
        format!("✕ {}", view.word(case.headline()))
    } else {
        view.word("The quorums overlap")
    };
    Heading { wordings: vec![verdict], is_alarm, cause }
}

/// `None` if the `replicas` do not fit side by side.
fn boxes(view: &View<'_>, case: &Case, replicas: Vec<Row>, width: f64) -> Option<Row> {
    let pitch = Some(width / replicas.len() as f64)
        .filter(|pitch| replicas.iter().all(|it| it.width + GAP <= *pitch))?;
    let size = Size::new(width, replicas.first()?.height + STRIP * 2.0 + GAP);
    let frame = |nodes: &[NodeId], top: f64| {
        let first = case.replicas.iter().position(|node| nodes.contains(node))? as f64;
        let columns = Size::new(pitch * nodes.len() as f64, size.height - STRIP);
        Some(Rect::from_corner(Point::new(pitch * first, top), columns).padded(-2.0, -1.0))
    };
    let [written, read] = [frame(&case.written, 0.0)?, frame(&case.read, STRIP)?];
    let [r, w] = levels(view);
    Some(Row::drawn(size, |canvas| {
        draw_box(
            written,
            Stroke::solid(Ink::Text, 1.3),
            [format!("{}: {w}", view.word("put")), w],
            written.top() + STRIP / 2.0,
            canvas,
        );
        draw_box(
            read,
            Stroke::dashed(Ink::Text, 1.3),
            [format!("{}: {r}", view.word("get")), r],
            read.bottom() - STRIP / 2.0,
            canvas,
        );
        for (column, replica) in (0..).zip(replicas) {
            canvas.draw_all(replica.at(Point::new(pitch * (f64::from(column) + 0.5), size.height / 2.0)));
        }
    }))
}

/// Draws a quorum's box, with its label at the height `y`. The fill is translucent, so the overlap of two boxes is darker.
fn draw_box(frame: Rect, rim: Stroke, wordings: [String; 2], y: f64, canvas: &mut Canvas) {
    canvas.draw(frame.plaque().fill(Ink::Text).faded(0.06));
    canvas.draw(frame.plaque().stroke(rim));
    let label = Label::of_forms(wordings, Lettering::plain(11.0).bold(), Ink::Text).down_to(SMALLEST_TEXT);
    canvas.draw_all(
        label.whole_within(frame.size.width - 4.0).map(|text| text.at(Point::new(frame.centre.x, y))),
    );
}

fn levels(view: &View<'_>) -> [String; 2] {
    let config = &view.snapshot.config;
    [("R", config.reads()), ("W", config.writes())]
        .map(|(letter, it)| format!("{letter} = {}", label::level(view, it)))
}

pub(in crate::views) fn caption(scene: &Scene<'_>) -> Sentence {
    let view = &scene.view;
    let case = Case::of(scene);
    if let Some([verdict, cause]) = shortage(view, &case) {
        return Sentence::new(format!("{verdict} for this key."), format!("{cause}."));
    }
    let [r, w] = levels(view);
    let guarantee =
        Settings::at(view.setup(), view.snapshot, &view.snapshot.config).guarantee(Claim::FreshReads);
    // A put under earlier settings may have reached too few replicas.
    let exceptions = format!("For new puts, that is {guarantee}.");
    let (result, rest) = match case.result {
        Outcome::Stale => {
            ("a get can miss the latest put", "The boxes show how. The ring is still your cluster.")
        }
        Outcome::Fresh if guarantee.is_given() => ("a get sees the latest put", &*exceptions),
        Outcome::Fresh => ("a get sees the latest put while no node fails", ""),
        Outcome::Unavailable => ("requests fail", Case::UNAVAILABLE_ADVICE),
    };
    // Without N, the verdict on R = 1 and W = 1 would read as a rule for any cluster, and a changed N would seem not to matter.
    let names_n = case.result == Outcome::Fresh
        || case.result == Outcome::Stale && view.snapshot.config.n != view.setup().config.n;
    let n = match case.replicas.len() {
        _ if !names_n => String::new(),
        n if n < view.snapshot.config.n as usize => format!("only {}, ", text::counted(n, "replica")),
        n => format!("N = {n}, "),
    };
    case.and_caveats(view, Sentence::new(format!("With {n}{r} and {w}, {result}."), rest))
}

pub(in crate::views) fn describe(scene: &Scene<'_>) -> Vec<String> {
    let view = &scene.view;
    let case = Case::of(scene);
    let Heading { wordings, cause, .. } = heading(view, &case);
    let quorums = [("Written", &case.written), ("Read", &case.read)]
        .into_iter()
        .filter(|(_, it)| !it.is_empty() && shortage(view, &case).is_none());
    let quorums = quorums.map(|(name, nodes)| {
        format!("{name}: {} of {}", nodes.len(), text::counted(case.replicas.len(), "replica"))
    });
    wordings.into_iter().chain([text::capital(&cause)]).chain(quorums).map(|line| line + ".").collect()
}
