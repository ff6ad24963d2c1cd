//! Tokens and keys that an author has placed on the ring: a number at each token, and a label for each key.

use super::dial::Dial;
use super::labels::{Form, Row};
use crate::View;
use crate::draw::mark::{Area, Ink, Lettering, Mark, Point, Thing};
use crate::draw::placer::Placer;
use crate::facts::movement::Whereabouts;
use crate::narration::{label, text};
use crate::views::callouts::Subject;
use crate::views::ring::layers::Layer;
use crate::views::ring::node;
use ringside_core::{Key, NodeId, Ring};
use std::f64::consts::PI;

/// The most tokens or keys that get labels. No picture has room for more.
pub(crate) const MOST: usize = 32;

/// The least distance of a key's label from the left and right edge, which on a phone are those of the screen.
const EDGE: f64 = 8.0;

/// A key to label, with alternative notes for the line below its name, the longest first.
pub(crate) struct Named<'a> {
    pub(crate) key: &'a Key,
    pub(crate) notes: Vec<Row>,
    /// Whether the picture is about this key. Such keys are placed first.
    pub(crate) matters: bool,
}

/// A ring position in the scenario's own units; `None` on a ring without a size. A hashed token gets one decimal.
pub(crate) fn number(ring: &Ring, position: u64) -> Option<String> {
    let options = ring.options();
    let (size, whole) = (options.size()?, options.to_whole(position));
    let (size, unit) = (u128::from(size / options.unit()), options.unit());
    let is_placed =
        options.tokens().map(|(_, at)| at).chain(options.keys().map(|(_, at)| at)).any(|at| at == whole);
    if position == options.to_ring(whole) && (is_placed || whole % unit == 0) {
        return Some(options.number(whole));
    }
    let rest = position - options.to_ring(whole / unit * unit);
    Some(format!("{}.{}", whole / unit, ((u128::from(rest) * size * 10) >> 64).clamp(1, 9)))
}

/// The keys that the file places.
pub(crate) fn placed<'a>(view: &View<'a>) -> impl Iterator<Item = &'a Key> + use<'a> {
    view.recording.file().ring_options().keys().map(|(key, _)| key)
}

/// The note below a key's name that says which nodes hold it, in a long and a short form.
pub(crate) fn holders(view: &View<'_>, dial: &Dial, key: &Key) -> Vec<Row> {
    if view.selection.asked || dial.bare {
        return Vec::new();
    }
    let labels: fn(&View<'_>, &[NodeId]) -> String =
        |view, nodes| nodes.iter().map(|node| view.label(*node)).collect::<Vec<_>>().join(", ");
    let forms = [labels, |view, nodes| view.count(nodes.len(), label::NODES)]
        .map(|names| whereabouts(view, key, names));
    forms.map(|words| Row::text(words, Lettering::plain(dial.small - 1.0), Ink::Muted)).into()
}

/// `on A and B`, `a hint at D`, `maps to A`, `deleted` or `lost`.
fn whereabouts(view: &View<'_>, key: &Key, names: fn(&View<'_>, &[NodeId]) -> String) -> String {
    match Whereabouts::of(view, key) {
        Whereabouts::On(nodes) => view.say("on {nodes}", &[&names(view, &nodes)]),
        Whereabouts::Hinted(nodes) => view.say("a hint at {nodes}", &[&names(view, &nodes)]),
        Whereabouts::MapsTo(nodes) => view.say("maps to {nodes}", &[&names(view, &nodes)]),
        Whereabouts::Deleted => view.word("deleted"),
        Whereabouts::Lost => view.word("lost"),
    }
}

/// The positions in sentences, for a text alternative.
pub(crate) fn describe(view: &View<'_>) -> Vec<String> {
    let ring = view.snapshot.plan.ring();
    let Some(size) = ring.options().size().map(|size| ring.options().number(size)) else { return Vec::new() };
    let at = |position| number(ring, position).unwrap_or_default();
    let tokens =
        ring.tokens().iter().map(|token| format!("{} at {}", view.name(token.node), at(token.position)));
    let tokens = if ring.tokens().len() <= MOST {
        text::list(tokens.collect())
    } else {
        text::counted(tokens.len(), "token")
    };
    let key = |key: &Key| {
        let owners = whereabouts(view, key, text::nodes);
        let owners = if view.selection.asked { String::new() } else { format!(", {owners}") };
        format!("{} is at {}{owners}.", text::brief(key.as_str()), at(ring.position(key)))
    };
    [format!("The ring has {size} positions, with {tokens}.")]
        .into_iter()
        .chain(placed(view).take(MOST).map(key))
        .collect()
}

/// Draws the small discs of further tokens.
pub(crate) fn further_tokens(view: &View<'_>, dial: &Dial, marks: &mut Vec<Mark>) {
    for token in dial.further() {
        node::disc(view, token.node, (token.at, token.radius), marks);
    }
}

/// Draws position 0, and the number of each token that has room for it.
pub(crate) fn numbers(view: &View<'_>, dial: &Dial, placer: &mut Placer, marks: &mut Vec<Mark>) {
    let ring = view.snapshot.plan.ring();
    let options = ring.options();
    if options.size().is_none() {
        return;
    }
    let mut numbered: Vec<(u64, f64)> = dial.tokens().map(|token| (token.position, token.radius)).collect();
    if !dial.is_seated() {
        let placed = options.tokens().map(|(_, at)| options.to_ring(at));
        let is_held = |at: &u64| {
            view.snapshot
                .plan
                .next_ring()
                .into_iter()
                .chain([ring])
                .any(|ring| ring.tokens().iter().any(|token| token.position == *at))
        };
        numbered.extend(placed.filter(is_held).take(MOST).map(|at| (at, dial.band_outer - dial.band_inner)));
    }
    numbered.dedup_by_key(|(token, _)| *token);
    let zero = dial.on_band(0);
    if numbered.iter().all(|(token, radius)| dial.on_band(*token).distance(zero) > radius + 8.0) {
        let tick = [dial.band_inner - 4.0, dial.band_outer + 4.0]
            .map(|radius| dial.centre.polar(radius, dial.angle(0)));
        marks.push(Mark::path(&tick).line_of(Ink::Muted, 1.3));
        numbered.push((0, dial.band_outer - dial.band_inner));
    }
    let lettering = Lettering::plain(dial.small - 0.5).mono().bold();
    for (token, radius) in numbered {
        Subject::Token(token).pin_disc(view, (dial.on_band(token), radius), marks);
        let words = number(ring, token).unwrap_or_default();
        let half = (lettering.width(&words) / 2.0, lettering.size / 2.0);
        // Numbers go inside the ring, since keys and the nodes' values are outside.
        let around =
            |gap: f64| placer.around((dial.on_band(token), radius + gap), dial.angle(token) + PI, half);
        let is_its_own = |at: &Point| {
            dial.tokens().all(|other| at.distance(dial.on_band(token)) <= at.distance(other.at) + 1.0)
        };
        let found =
            [3.0, 9.0].into_iter().flat_map(around).find(|at| is_its_own(at) && placer.is_free(*at, half));
        if let Some(at) = found {
            placer.take(at, half);
            marks.push(Mark::text(at, words, lettering, Ink::Muted));
        }
    }
}

/// Draws a dot on the band for each key, and as many labels as there is room for.
pub(crate) fn keys(view: &View<'_>, dial: &Dial, keys: &[Named<'_>], placer: &mut Placer, layer: &mut Layer) {
    let (ring, radius) = (view.snapshot.plan.ring(), dial.small * 0.4);
    for named in keys {
        let dot = dial.key_dot(view, named.key);
        layer.marks.push(Mark::circle(dot, radius).fill(Ink::Text).line_of(Ink::Ground, 1.5));
        Subject::Key(named.key).pin_disc(view, (dot, radius), &mut layer.marks);
        placer.take_disc(dot, radius);
    }
    let (first, others): (Vec<_>, Vec<_>) = keys.iter().partition(|named| named.matters);
    // If space is short, keys that the picture is not about lose their notes, to leave room for the names of all keys.
    let has_room = keys.len() as f64 * 75.0 < dial.band_outer * 2.0 * PI;
    for named in first.into_iter().chain(others).take(MOST) {
        let position = ring.position(named.key);
        let dot = dial.key_dot(view, named.key);
        let [name, short] = [text::LONGEST, 12].map(|most| text::clipped(named.key.as_str(), most));
        let lettering = Lettering::plain(dial.small - if has_room { 0.0 } else { 1.5 }).mono();
        let row = |words: &str| {
            Row::text(words, if named.matters { lettering.bold() } else { lettering }, Ink::Text)
        };
        let full = row(&number(ring, position)
            .map_or_else(|| name.clone(), |at| view.say("{key} at {position}", &[&name, &at])));
        let notes = named.notes.iter().filter(|_| has_room || named.matters);
        let forms = notes
            .map(|note| vec![full.clone(), note.clone()])
            .chain([full.clone(), row(&name), row(&short)].map(|row| vec![row]));
        let forms: Vec<Form> = forms.map(Form::of).collect();
        let Some((at, form)) = place(dial, placer, (dot, dial.angle(position)), &forms) else { continue };
        let edge = nearest(dot, at, form.half);
        if dot.distance(edge) > 17.0 {
            let leader = Mark::line(dot.towards(edge, (radius + 2.0) / dot.distance(edge)), edge)
                .line_of(Ink::Muted, 0.9);
            placer.take_marks(std::slice::from_ref(&leader));
            layer.marks.push(leader);
        }
        placer.take(at, form.half);
        let (from, to) = (at.moved(-form.half.0, 0.0), at.moved(form.half.0, 0.0));
        layer.areas.push(Area { thing: Thing::Key(named.key.clone()), from, to, reach: 14.0 });
        form.clone().draw(at, (0.0, 1.0), &mut layer.marks);
    }
}

/// The fullest form that has a free place near its dot, outside the ring if possible.
fn place<'f>(
    dial: &Dial,
    placer: &Placer,
    (dot, outwards): (Point, f64),
    forms: &'f [Form],
) -> Option<(Point, &'f Form)> {
    let find = |form: &'f Form, least: f64| {
        let mut places = [11.0, 20.0, 32.0, 48.0]
            .into_iter()
            .flat_map(|gap| placer.around((dot, gap), outwards, form.half));
        let fits = |at: &Point| {
            let edge = nearest(dot, *at, form.half);
            let start = dot.towards(edge, (10.0 / dot.distance(edge)).min(1.0));
            let is_inside = at.x.min(dial.size.width - at.x) >= form.half.0 + EDGE;
            is_inside
                && at.distance(dial.centre) > least
                && placer.is_free(*at, form.half)
                && placer.is_open(start, edge)
        };
        Some((places.find(fits)?, form))
    };
    // The middle is kept for the headline.
    forms.iter().find_map(|form| find(form, dial.band_outer).or_else(|| find(form, dial.orbit * 0.5)))
}

/// The point of a box that is nearest to `from`.
fn nearest(from: Point, at: Point, half: (f64, f64)) -> Point {
    Point::new(from.x.clamp(at.x - half.0, at.x + half.0), from.y.clamp(at.y - half.1, at.y + half.1))
}
