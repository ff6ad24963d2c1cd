//! A workload's keys along the band. A dot's area is its key's share of the requests, and a ✕ is a key whose requests fail.
//!
//! The keys are on the side of the band that the nodes' labels do not need: inside if the nodes are at their tokens, and else outside.

use super::Traffic;
use crate::draw::canvas::{Canvas, Pinned};
use crate::draw::geometry::Circle;
use crate::draw::mark::{Ink, Lettering, Mark, Point, cross};
use crate::facts::demand::KeyDemand;
use crate::narration::{label, text, traffic::share};
use crate::views::common::dial::Dial;
use crate::views::common::places;
use crate::views::common::row::Row;
use crate::{Size, View};
use ringside_core::Key;
use std::f64::consts::PI;

/// The radius of a key that has all requests, as a share of the ring's radius, and at most.
const FULL_SHARE: f64 = 0.1;
const FULL_MOST: f64 = 16.0;
/// The least radius of a dot, and how far a ✕ extends.
pub(super) const LEAST: f64 = 2.0;
pub(super) const CROSS: f64 = 3.6;
/// The radius that every key has for itself, so that none moves when its dot changes a little, or becomes a ✕.
const PLACE: f64 = 6.0;
/// The distance that a key keeps from the band and from a node.
const GAP: f64 = 2.0;
/// The most further rows that a few keys may take.
const MOST_ROWS: usize = 3;
/// The opacity of a key that has had no request in the time that is covered.
const IDLE: f64 = 0.35;

/// The keys that a ring has drawn.
#[derive(Default)]
pub(in crate::views::ring) struct KeyDots {
    places: Vec<Circle>,
    pub(super) has_cross: bool,
    /// Whether a hot key is named beside its dot.
    pub(super) has_name: bool,
}

impl KeyDots {
    pub(super) fn draw(view: &View<'_>, dial: &Dial, traffic: &Traffic, canvas: &mut Canvas) -> Self {
        let keys = &traffic.keys;
        let mut dots = Self::default();
        let mut discs: Vec<Circle> =
            dial.tokens().map(|token| Circle::new(token.at, token.radius + GAP)).collect();
        discs.extend(traffic.queues.iter().flat_map(|queues| queues.room(dial)));
        // Many keys keep to one row, and leave the ring's middle to the messages.
        let in_a_row = (PI * dial.band_inner / PLACE) as usize;
        let spare_rows = (in_a_row / keys.all.max(1)).min(MOST_ROWS);
        let mut add = |dots: &mut Self, key: &KeyDemand, is_needed: bool| {
            let rows = if is_needed { usize::MAX } else { spare_rows };
            let radius = radius(dial, key.requests, traffic.demand.requests);
            let place = dots.place(dial, dial.angle(view.position_of(&key.key)), radius, &discs, rows)?;
            canvas.draw_all(marks(key, Circle::new(place.centre, radius)));
            canvas.pin(Pinned::Key(key.key.clone()), place.bounds());
            dots.places.push(place);
            dots.has_cross |= key.is_failing;
            Some(place)
        };
        let mut hot = None;
        let on_band: Vec<&Key> = view.key().into_iter().chain(places::placed(view)).collect();
        for key in keys.ranked.iter().filter(|key| key.is_failing || !on_band.contains(&&key.key)) {
            let is_hot = keys.hot().is_some_and(|hot| hot.key == key.key);
            let place = add(&mut dots, key, key.is_named);
            hot = hot.or(place.filter(|_| is_hot));
        }
        // A ring without a ✕ would say that no key fails.
        if let Some(key) = keys.first_failing.as_ref().filter(|_| !dots.has_cross) {
            add(&mut dots, key, true);
        }
        dots.places.iter().for_each(|place| canvas.placer().take_disc(place.grown(-GAP)));
        if let Some(place) = hot {
            dots.name_hot_key(view, dial, traffic, place, canvas);
        }
        dots
    }

    pub(super) const fn len(&self) -> usize {
        self.places.len()
    }

    /// Names the hot key and its replicas, beside its dot or else across the band.
    fn name_hot_key(
        &mut self,
        view: &View<'_>,
        dial: &Dial,
        traffic: &Traffic,
        place: Circle,
        canvas: &mut Canvas,
    ) {
        let Some((hot, name)) = traffic.keys.hot().zip(hot_name(view, traffic)) else { return };
        let name = Row::text(name, Lettering::plain(dial.small - 0.5).bold(), Ink::Text);
        // On a ring with many tokens, the nearest node need not be a replica.
        let replicas = view.say("on {nodes}", &[&label::few(view, &view.snapshot.owners(&hot.key))]);
        let replicas = Row::text(replicas, Lettering::plain(dial.small - 1.0), Ink::Muted);
        let away = dial.angle(view.position_of(&hot.key)) + if dial.has_nodes_at_tokens() { PI } else { 0.0 };
        let placer = canvas.placer();
        let placed = |row: Row| {
            let around = |gap: f64| placer.around(place.grown(gap), away, Size::new(row.width, row.height));
            Some((placer.first_free([2.0, 8.0, 16.0, 28.0].into_iter().flat_map(around))?, row))
        };
        if let Some((rect, row)) = [name.clone().above(replicas), name].into_iter().find_map(placed) {
            canvas.draw_all(row.at(rect.centre));
            self.has_name = true;
        }
    }

    /// The free place nearest to the band in a direction. A key passes a node's disc, and then goes at most `rows` further.
    fn place(&self, dial: &Dial, angle: f64, radius: f64, discs: &[Circle], rows: usize) -> Option<Circle> {
        /// The distance between two places that are tried.
        const STEP: usize = 2;
        let radius = (radius + GAP / 2.0).max(PLACE);
        let (edge, away) =
            if dial.has_nodes_at_tokens() { (dial.band_inner, -1.0) } else { (dial.band_outer, 1.0) };
        let at = |depth: u32| {
            Circle::new(dial.centre.polar(edge + away * (radius + GAP + f64::from(depth)), angle), radius)
        };
        let is_clear_of = |others: &[Circle], place: &Circle| {
            others.iter().all(|other| other.centre.distance(place.centre) >= other.radius + place.radius)
        };
        let depths = (0..(dial.band_inner / 2.0) as u32).step_by(STEP).map(at);
        let mut beside_nodes = depths.filter(|place| is_clear_of(discs, place));
        // At the edge of the picture, a large dot moves onto the band.
        let first = Circle::new(beside_nodes.next()?.bounds().kept_within(dial.picture()).centre, radius);
        let is_inside = |place: &Circle| dial.picture().grown(-place.radius).contains(place.centre);
        let further = beside_nodes.take(rows.saturating_mul(2 * PLACE as usize / STEP)).filter(is_inside);
        [first].into_iter().chain(further).find(|place| is_clear_of(&self.places, place))
    }
}

/// The hot key with its share of the requests, if there is one.
pub(super) fn hot_name(view: &View<'_>, traffic: &Traffic) -> Option<String> {
    let hot = traffic.keys.hot()?;
    let share = share(hot.requests, traffic.demand.requests);
    Some(view.say("{key}: {share}", &[&text::brief(hot.key.as_str()), &share]))
}

fn radius(dial: &Dial, requests: usize, all: usize) -> f64 {
    let full = (dial.band_outer * FULL_SHARE).min(FULL_MOST);
    (full * libm::sqrt(requests as f64 / all.max(1) as f64)).max(LEAST)
}

fn marks(key: &KeyDemand, dot: Circle) -> Vec<Mark> {
    if key.is_failing {
        return failing(dot.centre, (dot.radius * 0.7).max(CROSS));
    }
    vec![dot.mark().fill(Ink::Muted).faded(if key.requests == 0 { IDLE } else { 1.0 })]
}

pub(super) fn failing(at: Point, reach: f64) -> Vec<Mark> {
    cross(at, reach, Ink::Alarm, 1.0).into()
}
