//! The controls of an embed: what they show, and what a reader's gestures do.

use super::Cluster;
use ringside_core::NodeId;
use ringside_core::order::inserted;
use ringside_player::Quorum;
use ringside_scene::{Size, explain, ring, text};
use ringside_sim::guarantee::Settings;
use ringside_sim::vocabulary::level_name;
use ringside_sim::{Act, NodeState};
use serde_json::{Map, Value as Json, json};

impl Cluster {
    /// `Controls` of `static/embed/types.d.ts`.
    pub(crate) fn controls(&mut self) -> Json {
        let (config, snapshot) = (self.session.shown_config(), self.session.snapshot());
        let settings = Settings::at(self.session.recording().setup(), &snapshot, &config);
        let rule = explain::sum_rule(&settings).unwrap_or_default();
        let sliders = Quorum::ALL.map(|which| self.slider(which));
        json!({ "sliders": sliders, "rule": rule, "lesson": self.lesson(), "challenge": self.challenge(), "key": self.session.first_key() })
    }

    pub(super) fn slider(&self, which: Quorum) -> Json {
        let (config, setup) = (self.session.shown_config(), self.session.recording().setup());
        let [value, max] = which.slider(&config, setup);
        let level = match which {
            Quorum::R => config.read_level,
            Quorum::W => config.write_level,
            Quorum::N | _ => None,
        };
        let fixed = (which == Quorum::N && !setup.centres.is_empty())
            .then_some("The scenario sets the replicas per datacenter");
        let text = level.map_or_else(|| value.to_string(), level_name);
        json!({ "name": which.name(), "value": value, "max": max, "text": text, "fixed": fixed })
    }

    /// The nodes that a reader can click, each with its disc in a picture of this size if the view draws one.
    pub(crate) fn nodes(&self, mut room: Size, asked: Option<&str>) -> Result<Vec<Json>, String> {
        let (shown, selects) = (self.shown(asked)?, self.session.lesson().is_some());
        if selects && self.session.nodes_to_select(&self.answers).is_none()
            || self.session.comparison().is_some()
        {
            return Ok(Vec::new());
        }
        if asked == Some("both") {
            room.height /= 2.0;
        }
        let board = shown.board(room);
        let size = board.map_or(room, |board| board.size);
        let scale = (room.width / size.width).min(room.height / size.height);
        Ok(self.scene(|scene| {
            let (view, discs) =
                (scene.view(), if board.is_some() { shown.discs(scene, size) } else { Vec::new() });
            let owners = view.key().map(|key| view.snapshot.owners(key)).unwrap_or_default();
            let few = view.snapshot.nodes.len() <= ring::CROWD as usize;
            let button = |node: NodeId| {
                let (name, state) = (view.name(node), view.state(node));
                let disc = discs.iter().find(|disc| disc.0 == node).map(|(_, at, radius)| {
                    let (x, y) = (at.x - size.width / 2.0, at.y - size.height / 2.0);
                    [room.width / 2.0 + x * scale, room.height / 2.0 + y * scale, radius * scale]
                        .map(f64::round)
                });
                let down = state == NodeState::Down;
                let does = if selects {
                    "Select {name}"
                } else if down {
                    "Restart {name}"
                } else {
                    "Crash {name}"
                };
                let does = view.words().say(does, &[name]);
                let label =
                    view.words().say("Node {node}, {condition}", &[name, view.words().word(state.name())]);
                (disc.is_some() || discs.is_empty()).then(
                    || json!({ "name": name, "label": label, "does": does, "down": down, "disc": disc }),
                )
            };
            let members = view.setup().nodes().filter(|node| view.state(*node) != NodeState::Left);
            members
                .filter(|node| few || owners.contains(node) || view.state(*node) != NodeState::Up)
                .filter_map(button)
                .collect()
        }))
    }

    /// Does what a `Gesture` of `static/embed/types.d.ts` asks for, and plays to its outcome; with `still`, it jumps there.
    /// Returns whether the run has changed.
    pub(crate) fn perform(&mut self, gesture: &[&str], still: bool) -> Result<bool, String> {
        let before = self.session.generation();
        if let [way @ ("forward" | "backward")] = *gesture {
            self.session.step_story(way == "forward", self.origin());
            self.tuned = None;
        } else if let Some(result) = self.perform_in_challenge(gesture, still) {
            result?;
        } else if self.session.comparison().is_some() {
            return self.perform_compared(gesture);
        } else if let ["drag", name, to] = *gesture {
            self.session.pause();
            self.session.preview_quorum(quorum(name).zip(to.parse().ok()));
            self.tuned = Some((before, self.session.position()));
        } else if !self.perform_in_lesson(gesture, still) {
            self.session.finish();
            self.act(gesture)?;
            if self.session.generation() != before {
                self.pinned = self.session.lesson().is_none();
                self.session.play_last_action(still);
            }
            let tunes = self.session.lesson().is_none() && gesture.first() == Some(&"slider");
            self.tuned = tunes.then(|| (self.session.generation(), self.session.position()));
        }
        Ok(self.session.generation() != before)
    }

    /// Sliders apply to the right side of a comparison, and other gestures to the story of both.
    fn perform_compared(&mut self, gesture: &[&str]) -> Result<bool, String> {
        match *gesture {
            ["drag", name, to] => self.session.preview_quorum(quorum(name).zip(to.parse().ok())),
            ["slider", ..] => self.act(gesture)?,
            _ => self.still_comparing(|cluster| cluster.act(gesture))?,
        }
        Ok(gesture.first() != Some(&"drag"))
    }

    fn act(&mut self, gesture: &[&str]) -> Result<(), String> {
        match *gesture {
            ["put", key, value] => {
                self.ask("put", key, inserted([("value".to_owned(), json!(value))])).map(drop)
            }
            [kind @ ("get" | "delete"), key] => self.ask(kind, key, Map::new()).map(drop),
            ["button", label] => self.press(label).map(drop),
            ["node", name] if let Some(node) = self.session.recording().setup().node(name) => {
                let down = self.view(|view| view.state(node) == NodeState::Down);
                self.session.apply(vec![if down { Act::Restart(node) } else { Act::Crash(node) }], None)
            }
            ["slider", name, to] if let (Some(which), Ok(to)) = (quorum(name), to.parse()) => {
                self.session.set_quorum(which, to);
                Ok(())
            }
            _ => Err(format!("\"{}\" is not possible now", text::clipped(&gesture.join(" "), 60))),
        }
    }
}

fn quorum(name: &str) -> Option<Quorum> {
    Quorum::ALL.into_iter().find(|which| which.name() == name)
}
