//! Under a workload, each datacenter has the failed requests among those that clients have sent to its nodes.
//! The nodes' loads are among their notes.

use super::floor::{Floor, Site};
use super::handles;
use crate::View;
use crate::draw::canvas::Canvas;
use crate::draw::geometry::Rect;
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Point};
use crate::draw::parts::{SMALLEST_TEXT, left};
use crate::facts::busy::Utilization;
use crate::facts::demand::{Demand, is_uneven};
use crate::narration::{label, text};
use ringside_sim::traffic::Outcomes;

/// The space between the count and the text before it.
const APART: f64 = 12.0;
/// The number of wordings of a count.
const FORMS: usize = 4;

/// The count of one datacenter, and its room.
struct Count {
    forms: [String; FORMS],
    /// The failures alone, for a picture that has no room for a form and cannot grow.
    least: String,
    ink: Ink,
    start: Point,
    width: f64,
}

impl Count {
    fn of(view: &View<'_>, floor: &Floor<'_>, site: &Site<'_>, demand: &Demand, texts: &[Rect]) -> Self {
        let outcomes = demand.sent_to(view, &site.nodes);
        let ink = if outcomes.failed > 0 { Ink::Alarm } else { Ink::Muted };
        let (start, width) = room(floor, site, texts);
        let least = format!("✕ {}", text::grouped(outcomes.failed));
        Self { forms: forms(view, demand, outcomes), least, ink, start, width }
    }
}

/// Writes the counts into the datacenters' headings. Without datacenters, the panel has the only count.
pub(in crate::views::datacenters) fn draw(
    view: &View<'_>,
    floor: &Floor<'_>,
    demand: &Demand,
    canvas: &mut Canvas,
) {
    if canvas.is_bare() {
        return;
    }
    let texts = canvas.texts();
    let named = floor.sites.iter().filter(|site| site.name.is_some());
    let counts: Vec<Count> = named.map(|site| Count::of(view, floor, site, demand, &texts)).collect();
    let lettering = left(floor.small - 0.5);
    let fits_all = |form: &usize| counts.iter().all(|it| lettering.width(&it.forms[*form]) <= it.width);
    // The counts are read against each other, so they have the same form.
    let form = (0..FORMS).find(fits_all).unwrap_or(FORMS - 1);
    let fitted = |it: &Count, words: &str| {
        Some(Label::new(words, lettering, it.ink).down_to(SMALLEST_TEXT).whole_within(it.width)?.at(it.start))
    };
    // A count with failures is the longest. If only that were left out, the picture would look healthy.
    let marks: Option<Vec<Mark>> = counts.iter().map(|it| fitted(it, &it.forms[form])).collect();
    if marks.is_none() {
        canvas.need_height(super::roomy_height(view, floor));
    }
    let marks = marks.or_else(|| counts.iter().map(|it| fitted(it, &it.least)).collect());
    marks.into_iter().flatten().for_each(|mark| canvas.draw(mark));
    if Utilization::of(view).is_none() && is_uneven(view, &demand.loads(view)) {
        draw_caveat(view, floor, canvas);
    }
}

/// Says in a corner of the picture, or else of a datacenter, that uneven loads cost nothing.
fn draw_caveat(view: &View<'_>, floor: &Floor<'_>, canvas: &mut Canvas) {
    let words = view.word(label::LOAD_SLOWS_NONE);
    handles::reserve(view, floor, canvas);
    let frames = floor.sites.iter().map(|site| site.frame.rect());
    let rooms: Vec<Rect> =
        [Rect::new(floor.size.centre(), floor.size)].into_iter().chain(frames.rev()).collect();
    canvas.place(&Label::new(words, Lettering::plain(floor.small - 1.0), Ink::Muted), |placer, size| {
        let corners = |room: &Rect| {
            let inside = room.padded(-8.0, -5.0);
            [inside.top(), inside.bottom()]
                .map(|y| Rect::new(Point::new(inside.right(), y), size).kept_within(inside))
        };
        placer.first_free(rooms.iter().flat_map(corners))
    });
}

pub(in crate::views::datacenters) fn describe(view: &View<'_>, demand: &Demand) -> Option<String> {
    let centres = &view.setup().centres;
    let of_centre = |centre: &ringside_sim::Centre| {
        let Outcomes { ended, failed, .. } = demand.sent_to(view, &centre.nodes);
        format!("{} {} of {}", centre.name, text::grouped(failed), text::grouped(ended))
    };
    let covered = demand.window.map(|it| format!(" in the last {it}")).unwrap_or_default();
    let all = centres.iter().map(of_centre).collect::<Vec<_>>().join(", ");
    (!centres.is_empty()).then(|| format!("Failed{covered}, of the requests sent to each datacenter: {all}."))
}

/// The wordings of a count, the fullest first.
fn forms(view: &View<'_>, demand: &Demand, Outcomes { ended, failed, .. }: Outcomes) -> [String; FORMS] {
    if ended == 0 {
        return std::array::from_fn(|_| view.word("no requests"));
    }
    let numbers = [failed, ended].map(text::grouped);
    let numbers = numbers.each_ref().map(String::as_str);
    let sign = if failed > 0 { "✕" } else { "" };
    let marked =
        |words: String| if words.is_empty() { words } else { label::joined([sign.to_owned(), words], " ") };
    let full = marked(view.say("{n} of {all} sent here failed", &numbers));
    let short = marked(view.say("{n} of {all} failed", &numbers));
    let window = demand.window.map(|it| view.say("last {time}", &[&it.to_string()])).unwrap_or_default();
    let covering = |words: &String| label::joined([words.clone(), window.clone()], ", ");
    [covering(&full), covering(&short), short, marked(numbers.join("/"))]
}

/// Where a count begins, and its width: after the texts of a heading, or else below the name beside the racks.
fn room(floor: &Floor<'_>, site: &Site<'_>, texts: &[Rect]) -> (Point, f64) {
    let name = Point::new(site.frame.left + 8.0, site.frame.top + floor.small * 0.95);
    let (mut start, end) = if site.has_heading() {
        (name, handles::of_site(floor, site).frame.left)
    } else {
        (
            name.moved(0.0, floor.small * 1.3),
            site.racks.first().map_or(site.frame.right, |rack| rack.frame.left),
        )
    };
    let line = Rect::between(start.moved(0.0, -1.0), Point::new(end, start.y + 1.0));
    start.x = texts
        .iter()
        .filter(|text| text.overlaps(line))
        .map(|text| text.right() + APART)
        .fold(start.x, f64::max);
    let is_inside = start.y + floor.small / 2.0 < site.frame.bottom;
    (start, if is_inside { end - start.x - 4.0 } else { 0.0 })
}
