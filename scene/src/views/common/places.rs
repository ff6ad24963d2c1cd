//! The tokens and keys to which a scenario gives explicit ring positions: a position number at each token, and a label for each key.

use super::dial::Dial;
use super::labels::{Alignment, Form};
use super::row::Row;
use crate::Size;
use crate::View;
use crate::draw::canvas::{Canvas, Pinned};
use crate::draw::geometry::{Circle, Rect, Segment};
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering, Mark, Thing};
use crate::draw::needs::Part;
use crate::draw::parts::SMALLEST_TEXT;
use crate::draw::parts::broken;
use crate::draw::placer::Placer;
use crate::facts::whereabouts::Whereabouts;
use crate::narration::{label, text};
use crate::story::Scene;
use crate::story::detail::{Detail, Hidden};
use crate::views::below::{Entry, entries};
use crate::views::common::node;
use ringside_core::{Key, NodeId};
use ringside_sim::import::has_assumed_tokens;
use std::f64::consts::PI;

/// The most tokens or keys that get labels. No picture has room for more.
pub(crate) const MOST: usize = 32;

/// The least distance of a key's label from the picture's left and right edges, which on a phone are the edges of the screen.
const EDGE: f64 = 8.0;

/// The extra space beside a key's label. Two labels with less between them would read as one.
const APART: f64 = 5.0;

/// The distance from a key's dot within which a pointer selects it.
const DOT_REACH: f64 = 10.0;

/// The number of characters to which a key's name is truncated if it does not fit in full.
const SHORT_NAME: usize = 12;

/// A key's label that is farther than this from the key's dot, in pixels, is joined to the dot by a line.
const FARTHEST_WITHOUT_LEADER: f64 = 17.0;

/// A key to label, with alternative notes for the line below its name, the longest first.
pub(crate) struct Named<'a> {
    pub(crate) key: &'a Key,
    pub(crate) notes: Vec<Row>,
    /// Whether the picture is about this key. Such keys are placed first.
    pub(crate) matters: bool,
}

/// The keys to which the scenario file gives explicit ring positions.
pub(crate) fn placed<'a>(view: &View<'a>) -> impl Iterator<Item = &'a Key> + use<'a> {
    view.recording.file().ring_options().keys().map(|(key, _)| key)
}

/// The circles covered by the dots of the selected key and of the keys with explicit positions.
pub(crate) fn dots(view: &View<'_>, dial: &Dial) -> impl Iterator<Item = Circle> {
    placed(view)
        .take(MOST)
        .chain(view.key())
        .map(|key| Circle::new(dial.key_dot(view, key), dial.small * 0.4))
}

/// The note below a key's name that says which nodes hold it, in a long and a short form. There is none if the keys are listed below.
pub(crate) fn holders(view: &View<'_>, dial: &Dial, key: &Key) -> Vec<Row> {
    if view.selection.asked || dial.bare || dial.below.has(Part::Keys) {
        return Vec::new();
    }
    let forms = [listed, briefly].map(|names| whereabouts(view, key, names));
    forms.map(|words| Row::text(words, Lettering::plain(dial.small - 1.0), Ink::Muted)).into()
}

/// Whether tokens and keys get their numbers. Those of an imported cluster are made up, and would pass for its real tokens.
fn shows_positions(view: &View<'_>, hidden: Hidden) -> bool {
    !hidden.has(Detail::Positions) && !has_assumed_tokens(view.recording.scenario())
}

fn listed(view: &View<'_>, nodes: &[NodeId]) -> String {
    nodes.iter().map(|node| view.name(*node)).collect::<Vec<_>>().join(", ")
}

/// The short labels of a few nodes, or else their number.
fn briefly(view: &View<'_>, nodes: &[NodeId]) -> String {
    const MOST_LABELS: usize = 5;
    if nodes.len() > MOST_LABELS {
        return view.count(nodes.len(), label::NODES);
    }
    nodes.iter().map(|node| view.label(*node)).collect::<Vec<_>>().join("/")
}

/// Where a key is stored, as a phrase: `on A and B`, `a hint at D`, `maps to A`, `deleted` or `lost`. `names` formats the list of
/// nodes.
fn whereabouts(view: &View<'_>, key: &Key, names: fn(&View<'_>, &[NodeId]) -> String) -> String {
    match Whereabouts::of(view, key) {
        Whereabouts::On(nodes) => view.say("on {nodes}", &[&names(view, &nodes)]),
        Whereabouts::Hinted(nodes) => view.say("a hint at {nodes}", &[&names(view, &nodes)]),
        Whereabouts::MapsTo(nodes) => view.say("maps to {nodes}", &[&names(view, &nodes)]),
        Whereabouts::Deleted => view.word("deleted"),
        Whereabouts::Lost => view.word("lost"),
    }
}

/// An entry for the table below the picture for each of these keys, with its position and the nodes that hold it.
pub(in crate::views) fn entries<'k>(scene: &Scene<'_>, keys: impl Iterator<Item = &'k Key>) -> Vec<Entry> {
    let view = &scene.view;
    let ring = view.snapshot.plan.ring();
    let entry = |key: &Key| {
        let position = text::position(ring, ring.position(key));
        let position = position.filter(|_| shows_positions(view, scene.presentation.hidden));
        let at = position.map(|at| view.say("{key} at {position}", &["", &at]).trim().to_owned());
        let is_shown = !view.selection.asked && !scene.presentation.bare;
        let holders = is_shown.then(|| whereabouts(view, key, listed));
        // A long list of nodes breaks after any of them.
        let holders =
            holders.iter().flat_map(|all| all.split_inclusive(", ").map(|one| one.trim_end().to_owned()));
        entries::key(Part::Keys, key, at.into_iter().chain(holders))
    };
    keys.take(MOST).map(entry).collect()
}

/// Sentences for the text alternative that give the positions of the tokens and the placed keys; empty on a ring without numbered
/// positions.
pub(crate) fn describe(view: &View<'_>) -> Vec<String> {
    let ring = view.snapshot.plan.ring();
    let Some(size) = ring.options().size().map(|size| ring.options().number(size)) else { return Vec::new() };
    let at = |position| text::position(ring, position).unwrap_or_default();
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

/// Draws a small disc at each token other than a node's main token.
pub(crate) fn further_tokens(view: &View<'_>, dial: &Dial, canvas: &mut Canvas) {
    for token in dial.further() {
        let circle = Circle::new(token.at, token.radius);
        let width = node::half_width(view, token.node, token.radius) * 2.0;
        let reach = Rect::new(token.at, Size::new(width * 2.0, node::TAG_HEIGHT * 2.0)).grown(-2.0);
        let is_squeezed =
            width > token.radius * 2.0 && dial.tokens().any(|it| it.at != token.at && reach.contains(it.at));
        if is_squeezed {
            node::unnamed_disc(view, token.node, circle, canvas);
        } else {
            node::token(view, token.node, circle, canvas);
        }
    }
}

/// On a ring with numbered positions, marks position 0 and writes the position of each token where the number fits.
pub(crate) fn numbers(view: &View<'_>, dial: &Dial, canvas: &mut Canvas) {
    let ring = view.snapshot.plan.ring();
    let options = ring.options();
    if options.size().is_none() {
        return;
    }
    // Reserve the keys' dots, since a caller may draw them after the numbers.
    for dot in dots(view, dial) {
        canvas.placer().take_disc(dot);
    }
    let mut numbered: Vec<(u64, f64)> = dial.tokens().map(|token| (token.position, token.radius)).collect();
    if !dial.has_nodes_at_tokens() {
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
    let is_numbered = shows_positions(view, dial.hidden);
    if is_numbered
        && numbered.iter().all(|(token, radius)| dial.on_band(*token).distance(zero) > radius + 8.0)
    {
        let tick = [dial.band_inner - 4.0, dial.band_outer + 4.0]
            .map(|radius| dial.centre.polar(radius, dial.angle(0)));
        canvas.draw(Mark::path(&tick).line_of(Ink::Muted, 1.3));
        numbered.push((0, dial.band_outer - dial.band_inner));
    }
    let lettering = Lettering::plain(dial.small - 0.5).mono().bold();
    for (token, radius) in numbered {
        let disc = Circle::new(dial.on_band(token), radius);
        canvas.pin(Pinned::Token(token), disc.bounds());
        if !is_numbered {
            continue;
        }
        let is_nearest_to_its_token = |Rect { centre, .. }: &Rect| {
            dial.tokens().all(|other| centre.distance(disc.centre) <= centre.distance(other.at) + 1.0)
        };
        let label = Label::new(text::position(ring, token).unwrap_or_default(), lettering, Ink::Muted);
        canvas.place(&label, |placer, size| {
            // Numbers go inside the ring, since keys and the nodes' values are outside.
            let around = |gap: f64| placer.around(disc.grown(gap), dial.angle(token) + PI, size);
            placer.first_free([3.0, 9.0].into_iter().flat_map(around).filter(is_nearest_to_its_token))
        });
    }
}

/// Draws a dot on the band for each key, and as many labels as there is room for. Returns whether each key that matters has kept
/// its note.
pub(crate) fn keys(view: &View<'_>, dial: &Dial, keys: &[Named<'_>], canvas: &mut Canvas) -> bool {
    let radius = dial.small * 0.4;
    for named in keys {
        let dot = dial.key_dot(view, named.key);
        canvas.draw(Mark::circle(dot, radius).fill(Ink::Text).line_of(Ink::Ground, 1.5));
        canvas.pin(Pinned::Key(named.key.clone()), Circle::new(dot, radius).bounds());
        canvas.spot(Thing::Key(named.key.clone()), dot, DOT_REACH);
    }
    let (first, others): (Vec<_>, Vec<_>) = keys.iter().partition(|named| named.matters);
    let keys: Vec<&Named<'_>> = first.into_iter().chain(others).take(MOST).collect();
    // Labelling every key matters more than the notes below the names, so the notes are shortened until all names fit.
    let all_have_room =
        |notes: &Notes| canvas.placer().trying(|placer| reserve_labels(view, dial, &keys, *notes, placer));
    // Among equals, a long note beside a short one would be two notations for one thing.
    let second = if keys.iter().all(|named| named.matters) { Notes::Brief } else { Notes::Important };
    let tried = [Notes::All, second, Notes::Short, Notes::None];
    let notes = if keys.len() > 1 { tried.into_iter().find(all_have_room) } else { Some(Notes::All) };
    let mut unlabelled = Vec::new();
    let mut has_notes = true;
    for named in keys {
        let forms = named.forms(view, dial, notes.unwrap_or(Notes::None));
        let drawn = draw_label(view, dial, named.key, &forms, canvas);
        has_notes &=
            !named.matters || named.notes.is_empty() || drawn.is_some_and(|form| form.rows.len() > 1);
        if drawn.is_none() {
            unlabelled.push(text::clipped(named.key.as_str(), text::LONGEST));
        }
    }
    list_unlabelled(dial, unlabelled, canvas);
    has_notes
}

/// Draws the dot of a key that the picture is not about, without a label.
pub(crate) fn pale_dot(view: &View<'_>, dial: &Dial, key: &Key, canvas: &mut Canvas) {
    let dot = Circle::new(dial.key_dot(view, key), dial.small * 0.3);
    canvas.draw(dot.mark().fill(Ink::Ground).line_of(Ink::Muted, 1.0));
    canvas.pin(Pinned::Key(key.clone()), dot.bounds());
    canvas.spot(Thing::Key(key.clone()), dot.centre, DOT_REACH);
}

/// Reserves space for the label of each key, with these notes. Returns `false` as soon as a label does not fit.
fn reserve_labels(
    view: &View<'_>,
    dial: &Dial,
    keys: &[&Named<'_>],
    notes: Notes,
    placer: &mut Placer,
) -> bool {
    for named in keys {
        let forms = named.forms(view, dial, notes);
        // With `Notes::All`, only the most detailed label counts as fitting: a note that only some keys have, or have in full,
        // would seem to single those keys out.
        let wanted = if notes == Notes::All && !named.notes.is_empty() { &forms[..1] } else { &forms };
        let Some((rect, _)) = place_of(view, dial, placer, named.key, wanted) else { return false };
        placer.take(rect.padded(APART, 0.0));
    }
    true
}

/// Which keys have a note below their names.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Notes {
    All,
    /// Only the keys that the picture is about.
    Important,
    /// The same keys, with their shortest notes.
    Brief,
    /// As `Brief`, and no key shows its position.
    Short,
    None,
}

impl Named<'_> {
    /// The alternative labels for the key, from the most detailed to the shortest.
    fn forms(&self, view: &View<'_>, dial: &Dial, notes: Notes) -> Vec<Form> {
        let [name, short] = [text::LONGEST, SHORT_NAME].map(|most| text::clipped(self.key.as_str(), most));
        let lettering = Lettering::plain(dial.small - if notes == Notes::All { 0.0 } else { 1.0 }).mono();
        let (lettering, ink) =
            if self.matters { (lettering.bold(), Ink::Text) } else { (lettering, Ink::Muted) };
        let row = |words: &str| Row::text(words, lettering, ink);
        let ring = view.snapshot.plan.ring();
        let has_position = matches!(notes, Notes::All | Notes::Important | Notes::Brief)
            && shows_positions(view, dial.hidden);
        let position = text::position(ring, ring.position(self.key)).filter(|_| has_position);
        let full =
            row(&position.map_or_else(|| name.clone(), |at| view.say("{key} at {position}", &[&name, &at])));
        let notes = match notes {
            Notes::All => &self.notes[..],
            Notes::Important if self.matters => &self.notes[..],
            Notes::Brief | Notes::Short if self.matters => &self.notes[self.notes.len().saturating_sub(1)..],
            Notes::Important | Notes::Brief | Notes::Short | Notes::None => &[],
        };
        let with_notes = notes.iter().map(|note| vec![full.clone(), note.clone()]);
        let halves = broken(&name, (text::cells(&name) * 2 / 3).max(SHORT_NAME / 2));
        let least = if dial.is_whole {
            halves.iter().map(|half| row(half)).reduce(Row::above).unwrap_or_default()
        } else {
            row(&short)
        };
        with_notes.chain([full.clone(), row(&name), least].map(|row| vec![row])).map(Form::of).collect()
    }
}

/// Lists, in a corner of the picture, the keys whose labels did not fit.
fn list_unlabelled(dial: &Dial, keys: Vec<String>, canvas: &mut Canvas) {
    if keys.is_empty() || canvas.is_bare() || canvas.is_whole() {
        return;
    }
    let wordings = [text::counted(keys.len(), "key"), text::list(keys)];
    let wordings = wordings.iter().rev().map(|which| format!("Not labelled: {which}"));
    let room = dial.picture().grown(-4.0);
    canvas.place(&Label::of_forms(wordings, Lettering::plain(SMALLEST_TEXT), Ink::Muted), |placer, size| {
        placer.first_free(room.corners().map(|corner| Rect::new(corner, size).kept_within(room)))
    });
}

/// Draws a small dot for each of `keys` except the selected key, and returns the keys that got a dot.
pub(crate) fn further_dots<'k>(
    view: &View<'_>,
    dial: &Dial,
    keys: &'k [Key],
    canvas: &mut Canvas,
) -> Vec<&'k Key> {
    let further: Vec<&Key> = keys.iter().filter(|key| view.key() != Some(key)).collect();
    for key in &further {
        let dot = dial.key_dot(view, key);
        canvas.underlay([Mark::circle(dot, dial.small * 0.3).fill(Ink::Text).line_of(Ink::Ground, 1.2)]);
        canvas.spot(Thing::Key((*key).clone()), dot, DOT_REACH);
    }
    further
}

/// Labels the keys that [`further_dots`] has drawn, in the space that the rest of the picture leaves free.
pub(crate) fn further_names(view: &View<'_>, dial: &Dial, keys: &[&Key], canvas: &mut Canvas) {
    let lettering = Lettering::plain(dial.small - 1.0).mono();
    if !keys.is_empty() {
        // Right beside a position's number, a name would read as `cart 0`.
        canvas.texts().into_iter().for_each(|line| canvas.placer().take(line.padded(APART * 2.0, 0.0)));
    }
    for key in keys.iter().take(MOST) {
        let form = |most| Form::of(vec![Row::text(text::clipped(key.as_str(), most), lettering, Ink::Muted)]);
        draw_label(view, dial, key, &[text::LONGEST, SHORT_NAME].map(form), canvas);
    }
}

/// Draws the first of a key's alternative labels that fits near its dot. Returns that label.
fn draw_label<'f>(
    view: &View<'_>,
    dial: &Dial,
    key: &Key,
    forms: &'f [Form],
    canvas: &mut Canvas,
) -> Option<&'f Form> {
    let dot = dial.key_dot(view, key);
    let (rect, form) = place_of(view, dial, canvas.placer(), key, forms)?;
    let leader = Segment::new(dot, rect.nearest(dot));
    if leader.length() > FARTHEST_WITHOUT_LEADER {
        canvas.draw(Mark::line(leader.along(dial.small * 0.4 + 2.0), leader.to).line_of(Ink::Muted, 0.9));
    }
    canvas.placer().take(rect.padded(APART, 0.0));
    canvas.area(Thing::Key(key.clone()), rect.midline(), 14.0);
    form.draw(rect.centre, Alignment::CENTRED, canvas);
    Some(form)
}

/// The first of a key's alternative labels that fits near its dot, with its position. Positions outside the ring are preferred.
fn place_of<'f>(
    view: &View<'_>,
    dial: &Dial,
    placer: &Placer,
    key: &Key,
    forms: &'f [Form],
) -> Option<(Rect, &'f Form)> {
    let dot = dial.key_dot(view, key);
    let outwards = dial.angle(view.position_of(key));
    let find = |form: &'f Form, least: f64, gaps: &[f64]| {
        let around = |gap| placer.around(Circle::new(dot, gap), outwards, form.size);
        let fits = |rect: &Rect| {
            let leader = Segment::new(dot, rect.nearest(dot));
            rect.left().min(dial.size.width - rect.right()) >= EDGE
                && rect.centre.distance(dial.centre) > least
                && placer.is_free(*rect)
                && placer.is_open(Segment::new(leader.along(10.0), leader.to))
        };
        Some((gaps.iter().copied().flat_map(around).find(fits)?, form))
    };
    // A label inside the ring stays in the outer half of the radius, since the headline needs the middle.
    let near = |form| {
        [dial.band_outer, dial.orbit * 0.5]
            .into_iter()
            .find_map(|least| find(form, least, &[11.0, 20.0, 32.0, 48.0]))
    };
    forms.iter().find_map(near).or_else(|| forms.iter().find_map(|form| find(form, dial.band_outer, &[66.0])))
}
