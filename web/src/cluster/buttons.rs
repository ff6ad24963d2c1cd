//! The buttons on an embed's Datacenters view: they crash or restart nodes, racks and datacenters, and send requests.

use super::Cluster;
use ringside_core::order::inserted;
use ringside_core::{Key, Level, NodeId};
use ringside_scene::board::Board;
use ringside_scene::mark::Lettering;
use ringside_scene::sites::{self, Does, Floor, Frame, Handle};
use ringside_scene::{Size, StageView, View, svg, text};
use ringside_sim::Act;
use ringside_sim::look::Words;
use ringside_sim::trace::OpKind;
use ringside_sim::vocabulary::level_name;
use serde_json::{Map, json};

/// The values that clients put, one after the other.
const VALUES: [&str; 6] = ["milk", "oat milk", "eggs", "bread", "tea", "butter"];
/// The key for requests while the view has no current key.
const KEY: &str = "cart";

impl Cluster {
    /// The buttons as an SVG element that overlays a picture of this size; empty in views without buttons, and in a lesson.
    pub(crate) fn buttons(&self, room: Size, view: Option<&str>, without_nodes: bool) -> String {
        let is_fixed = self.session.comparison().is_some() || self.session.lesson().is_some();
        if self.shown(view) != Ok(StageView::DATACENTERS) || is_fixed {
            return String::new();
        }
        let room = self.laid_out(room);
        let (size, fit) = self.placement(StageView::DATACENTERS, room, view);
        let buttons: String = self.placed_scene(StageView::DATACENTERS, room, view, |scene| {
            let view = scene.view();
            let has_nodes = !without_nodes && !StageView::DATACENTERS.discs(scene, size).is_empty();
            let floor = has_nodes.then(|| Floor::new(view, StageView::DATACENTERS.inner(scene, size)));
            let mut handles = floor.map(|floor| of_nodes(view, &floor)).unwrap_or_default();
            handles.extend(sites::on_picture(scene, size));
            handles.iter().map(|handle| button(view.words(), handle)).collect()
        });
        // The buttons are in layout coordinates, so the `viewBox` gives them the same scale and offset as the picture.
        let [x, y, width, height] =
            [-fit.corner.x, -fit.corner.y, room.width, room.height].map(|it| it / fit.scale);
        format!(
            "<svg width=\"100%\" height=\"100%\" viewBox=\"{x:.1} {y:.1} {width:.1} {height:.1}\" role=\"group\" aria-label=\"Cluster\" \
             pointer-events=\"none\" text-anchor=\"middle\">{buttons}</svg>"
        )
    }

    /// Does what the button of this name does. Returns the id of the operation, if it begins one.
    ///
    /// # Errors
    /// There is no such button now.
    pub(crate) fn press(&mut self, label: &str) -> Result<Option<String>, String> {
        self.carry_out(self.actions_of(label)?, None)
    }

    /// What the button of this name does.
    pub(super) fn actions_of(&self, label: &str) -> Result<Vec<Act>, String> {
        let found = self.view(|view| {
            let found = all(view, Board::WIDE.size).into_iter().find(|handle| handle.label() == label);
            found.map(|handle| (handle, view.key().cloned().unwrap_or_else(|| Key::new(KEY))))
        });
        let (Handle { does, of, .. }, key) =
            found.ok_or_else(|| format!("there is no button \"{}\" now", text::clipped(label, 40)))?;
        let (kind, nodes, value) = match does {
            Does::Crash(nodes) => return Ok(nodes.into_iter().map(Act::Crash).collect()),
            Does::Restart(nodes) => return Ok(nodes.into_iter().map(Act::Restart).collect()),
            Does::Put(nodes) => ("put", nodes, Some(self.next_value(&key))),
            Does::Get(nodes) => ("get", nodes, None),
        };
        let near = |node: NodeId| nodes.contains(&node);
        let via = self.session.snapshot().first_up(&key, near).or_else(|| nodes.first().copied());
        let via = via.map(|node| self.session.recording().setup().name(node).to_owned());
        let mut options: Map<_, _> =
            inserted([("client".to_owned(), json!(of)), ("via".to_owned(), json!(via))]);
        options.extend(value.map(|value| ("value".to_owned(), json!(value))));
        if let Some(level) = self.own_level(&of, value.is_some()) {
            let level = if let Level::Count(count) = level { json!(count) } else { json!(level_name(level)) };
            options.insert(if value.is_some() { "w" } else { "r" }.to_owned(), level);
        }
        self.request(kind, key.as_str(), options)
    }

    /// The level that a client gave its latest write or get; before it has made one, the level of its first in the story.
    fn own_level(&self, client: &str, is_write: bool) -> Option<Level> {
        let requests = self.session.recording().trace().requests().iter();
        let mut own = requests.filter(|op| op.client == client && op.kind.is_write() == is_write);
        let latest = own.clone().rfind(|op| op.start_at <= self.session.position());
        latest.or_else(|| own.next())?.level
    }

    /// The entry of [`VALUES`] after the key's last put value, so that the next put visibly changes it.
    fn next_value(&self, key: &Key) -> &'static str {
        let begun = self
            .session
            .recording()
            .trace()
            .ops()
            .iter()
            .filter(|op| op.start_at <= self.session.position() && op.key == *key);
        let values =
            begun.filter_map(|op| if let OpKind::Put(value) = &op.kind { Some(value) } else { None });
        let last = values.last().and_then(|last| VALUES.iter().position(|value| *value == last.as_str()));
        VALUES[last.map_or(0, |last| last + 1) % VALUES.len()]
    }
}

/// All buttons, those of single nodes first.
fn all(view: &View<'_>, size: Size) -> Vec<Handle> {
    let floor = Floor::new(view, size);
    [of_nodes(view, &floor), sites::handles(view, &floor)].concat()
}

fn of_nodes(view: &View<'_>, floor: &Floor<'_>) -> Vec<Handle> {
    view.setup().nodes().filter_map(|node| sites::of_node(view, floor, node)).collect()
}

/// A button as SVG, with the author's label override; empty if the author hides it. Its English name stays its identifier.
fn button(words: &Words, handle: &Handle) -> String {
    let word = words.word(handle.word());
    if word.is_empty() {
        return String::new();
    }
    let label = match handle.does {
        Does::Crash(_) => "Crash {name}",
        Does::Restart(_) => "Restart {name}",
        Does::Put(_) => "Put as {name}",
        Does::Get(_) => "Get as {name}",
    };
    let Frame { left, top, bottom, .. } = handle.frame;
    let (wide, tall, middle) = (handle.frame.width(), bottom - top, handle.frame.middle());
    let (name, label) = (svg::escape(&handle.label()), svg::escape(&words.say(label, &[&handle.of])));
    let colours = if handle.has_word {
        "fill=\"var(--ground,#faf9f6)\" stroke=\"var(--edge,#7d8188)\""
    } else {
        "fill=\"transparent\""
    };
    let word = if handle.has_word {
        // Text widths are overestimated, so the font shrinks only if the estimate exceeds the button's width by more than 5%.
        let size = (11.5 * wide * 1.05 / Lettering::plain(11.5).width(word)).min(11.5);
        let (x, y, word) = (middle.x, middle.y, svg::escape(word));
        format!(
            "<text x=\"{x:.1}\" y=\"{y:.1}\" dy=\".35em\" font-size=\"{size:.1}\" fill=\"var(--ink,#14171c)\">{word}</text>"
        )
    } else {
        String::new()
    };
    format!(
        "<g role=\"button\" tabindex=\"0\" data-name=\"{name}\" aria-label=\"{label}\" pointer-events=\"all\"><title>{label}</title>\
         <rect x=\"{left:.1}\" y=\"{top:.1}\" width=\"{wide:.1}\" height=\"{tall:.1}\" rx=\"5\" {colours}/>{word}</g>"
    )
}
