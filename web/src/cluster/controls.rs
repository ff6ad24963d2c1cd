//! The controls of an embed: what they show, and what a reader's gestures do.

use super::{Cluster, challenge};
use ringside_core::NodeId;
use ringside_core::order::inserted;
use ringside_player::{Action, Intent, Quorum, Seek, Setting, Tuning};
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
            Quorum::N => None,
        };
        let fixed = (which == Quorum::N && !setup.centres.is_empty())
            .then_some("The scenario sets the replicas per datacenter");
        let text = level.map_or_else(|| value.to_string(), level_name);
        json!({ "name": which.name(), "value": value, "max": max, "text": text, "fixed": fixed })
    }

    /// The nodes that a reader can click, each with its disc in a picture of this size if the view draws one.
    pub(crate) fn nodes(&self, room: Size, asked: Option<&str>) -> Result<Vec<Json>, String> {
        let shown = self.shown(asked)?;
        let chosen = self.session.tuning().and_then(Tuning::down);
        let selects = self.session.lesson().is_some() && chosen.is_none();
        let is_compared = self.session.comparison().is_some();
        if selects && self.session.nodes_to_select(self.session.answers()).is_none()
            || is_compared && chosen.is_none()
        {
            return Ok(Vec::new());
        }
        let (size, fit) = self.placement(shown, room, asked);
        let has_discs = !is_compared && (shown.board(room).is_some() || chosen.is_some());
        Ok(self.placed_scene(shown, room, asked, |scene| {
            let view = scene.view();
            let discs =
                if has_discs && shown.empty(scene).is_none() { shown.discs(scene, size) } else { Vec::new() };
            let owners = view.key().map(|key| view.snapshot.owners(key)).unwrap_or_default();
            let few = view.snapshot.nodes.len() <= ring::CROWD as usize;
            let button = |node: NodeId| {
                let name = view.name(node);
                let chosen_state =
                    |down: &Vec<NodeId>| if down.contains(&node) { NodeState::Down } else { NodeState::Up };
                let state = chosen.as_ref().map_or_else(|| view.state(node), chosen_state);
                let disc = discs.iter().find(|disc| disc.0 == node).map(|(_, at, radius)| {
                    let at = fit.place(*at);
                    [at.x, at.y, radius * fit.scale].map(f64::round)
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
        self.session.reduce_motion(still);
        let intent = self.intent_in_figure(gesture).unwrap_or_else(|| self.intent(gesture))?;
        self.send_all(vec![intent])
    }

    fn intent(&self, gesture: &[&str]) -> Result<Intent, String> {
        if let Some(intent) = challenge::intent(gesture).or_else(|| self.intent_in_lesson(gesture)) {
            return Ok(intent);
        }
        let acts = |acts| Intent::from(Action::ActAll(acts, String::new()));
        Ok(match *gesture {
            ["forward"] => Seek::Forward(None).into(),
            ["backward"] => Seek::Back(None).into(),
            ["drag", name, to] => Intent::Slide(quorum(name).zip(to.parse().ok())),
            ["slider", name, to] if let (Some(which), Ok(to)) = (quorum(name), to.parse()) => {
                Action::Set(Setting::Quorum(which, to)).into()
            }
            ["put", key, value] => {
                acts(self.request("put", key, inserted([("value".to_owned(), json!(value))]))?)
            }
            [kind @ ("get" | "delete"), key] => acts(self.request(kind, key, Map::new())?),
            ["button", label] => acts(self.actions_of(label)?),
            ["node", name] if let Some(node) = self.session.recording().setup().node(name) => {
                let is_down = self.session.own_snapshot().nodes[node.index()].state == NodeState::Down;
                Action::Act(if is_down { Act::Restart(node) } else { Act::Crash(node) }).into()
            }
            _ => return Err(format!("\"{}\" is not possible now", text::clipped(&gesture.join(" "), 60))),
        })
    }
}

fn quorum(name: &str) -> Option<Quorum> {
    Quorum::ALL.into_iter().find(|which| which.name() == name)
}
