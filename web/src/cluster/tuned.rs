//! Interactive figures: their controls, their grips (draggable keys and nodes), and the reader's choices as JSON for scripts.

use super::{Cluster, challenge, word};
use ringside_core::NodeId;
use ringside_core::order::inserted;
use ringside_player::{Count, Intent, Press};
use ringside_scene::{Fit, Grips, Movable, Point, Size, text};
use ringside_sim::Recording;
use ringside_sim::challenge::Choice;
use ringside_sim::tuning::{Cases, Choices, Knob, Pick, Tune, Tuner};
use serde_json::{Map, Value as Json, json};

/// The most keys and nodes that get sliders in a view without a ring to drag them on.
const MOST_SLIDERS: usize = 8;

impl Cluster {
    /// Lets the reader change the parameters in a comma-separated list, such as `r,w`.
    pub(crate) fn tune(&mut self, list: &str) -> Result<(), String> {
        Tune::parse(list)
            .and_then(|tune| self.send(Intent::BeginTuning(tune)))
            .map_err(|why| format!("tune: {why}"))
    }

    /// Lets the reader choose among these cases, and shows the first.
    pub(crate) fn cases(&mut self, text: &str) -> Result<(), String> {
        Cases::parse(text)
            .and_then(|cases| self.send(Intent::BeginCases(cases)))
            .map_err(|why| format!("cases: {why}"))
    }

    /// Adds choices to those so far: `{ r: 2, keys: { cart: 60 }, down: ["B"] }`. Returns whether the run has changed.
    pub(crate) fn choose(&mut self, given: &Map<String, Json>) -> Result<bool, String> {
        let picks = match self.session.tuning() {
            Some(tuning) => picks(tuning.tuner(), given),
            None => picks(&Tuner::new(self.session.recording().clone())?, given),
        }?;
        self.send_all(vec![Intent::Choose(picks)])
    }

    /// The choices in force, and how many actions another choice would drop; `None` if it would drop none.
    pub(super) fn actions_at_stake(&self) -> Option<(Choices, usize)> {
        let tuning = self.session.tuning()?;
        let actions = tuning.further_actions(self.session.recording());
        (actions > 0).then(|| (tuning.choices().clone(), actions))
    }

    /// The values of what `tune` names, and the other choices that differ from the file, in the form that [`Cluster::choose`] takes.
    pub(crate) fn choices(&self) -> Map<String, Json> {
        let Some(tuning) = self.session.tuning() else { return Map::new() };
        let is_listed = |knob: &Knob| {
            tuning.tune().has(*knob) || tuning.choices().picks().any(|pick| pick.knob() == *knob)
        };
        let value =
            |knob: Knob| Some((knob.name().to_owned(), value_of(tuning.tuner(), tuning.choices(), knob)?));
        inserted(choosable().filter(is_listed).filter_map(value))
    }

    /// `Tuned` of `static/embed/types.d.ts`, for a picture of this size; `None` without `tune` and `cases`.
    pub(crate) fn tuned(&self, room: Size, view: Option<&str>) -> Option<Json> {
        let tuning = self.session.tuning().filter(|tuning| !tuning.changeable().is_empty())?;
        let run = self.session.recording();
        let options = run.file().ring_options();
        let on_ring = self.grips(room, view);
        let position = |(index, (what, position)): (usize, (Movable, u64))| {
            let disc = match &on_ring {
                Some((grips, fit)) => {
                    let grip = grips.all().iter().find(|grip| grip.of == what)?;
                    let at = fit.place(grip.at);
                    json!([at.x, at.y, grip.radius * fit.scale])
                }
                None => (index < MOST_SLIDERS).then_some(Json::Null)?,
            };
            let words = on_ring.iter().flat_map(|(grips, fit)| {
                let words = grips.all().iter().filter(|grip| grip.of == what).flat_map(|grip| &grip.words);
                words.map(|corners| corners.map(|corner| fit.place(corner)))
            });
            let words: Json =
                words.map(|[from, to]| json!([from.x, from.y, to.x - from.x, to.y - from.y])).collect();
            let name = name_of(run, &what);
            Some(json!({
                "index": index, "name": name, "label": run.file().look().words.say("Position of {name}", &[name]),
                "value": number(run, position), "max": number(run, options.size()? - 1), "disc": disc, "words": words,
                "node": matches!(what, Movable::Node(_)),
            }))
        };
        let counts = tuning.counts().into_iter().map(|slider| count(&slider, run));
        let settings = tuning.controls().iter().map(challenge::setting).chain(counts).collect::<Json>();
        let positions: Json = tuning.movable().into_iter().enumerate().filter_map(position).collect();
        Some(json!({
            "settings": settings, "positions": positions, "down": tuning.tune().has(Knob::Down),
            "cases": tuning.tuner().cases().labels().collect::<Json>(), "case": tuning.choices().case(),
            "differs": *tuning.choices() != tuning.tuner().opening(),
        }))
    }

    /// The intent for a gesture on an interactive figure's controls; `None` for any other gesture.
    pub(super) fn intent_in_figure(&self, gesture: &[&str]) -> Option<Result<Intent, String>> {
        let tuning = self.session.tuning()?;
        let pick = match *gesture {
            ["reset"] => return Some(Ok(Intent::ResetChoices)),
            ["tune", name, value] => Knob::named(name).and_then(|knob| scalar(knob, value)),
            ["case", index] => Ok(Pick::Case(index.parse().ok()?)),
            ["place", index, number] => {
                let (what, _) = tuning.movable().into_iter().nth(index.parse().ok()?)?;
                let picked = tuning.tuner().position(number).map(|position| placed(what, position));
                // Ignore a position that another node occupies, rather than fail, so that the slider can move past it.
                let is_free = |pick: &Pick| tuning.tuner().with(tuning.choices(), [pick.clone()]).is_ok();
                return Some(
                    picked.map(|pick| Intent::Choose(Some(pick).filter(is_free).into_iter().collect())),
                );
            }
            ["node", name] => tuning.tuner().node(name).map(|node| tuning.toggled(node)).transpose()?,
            _ => return None,
        };
        Some(pick.map(|pick| Intent::Choose(vec![pick])))
    }

    /// A pointer goes down at a point of a picture of this size.
    pub(crate) fn grab(&mut self, at: Point, room: Size, view: Option<&str>) {
        self.press = self.grips(room, view).map(|(grips, fit)| Press::new(at, grips, fit));
    }

    /// Moves the grip with this index to the place of the ring at a point. Returns whether the run has changed; `None` if the
    /// point is not on the ring.
    pub(crate) fn move_to(
        &mut self,
        index: usize,
        at: Point,
        room: Size,
        view: Option<&str>,
    ) -> Option<Result<bool, String>> {
        let (what, _) = self.session.tuning()?.movable().into_iter().nth(index)?;
        let (grips, fit) = self.grips(room, view)?;
        let action = Press::new(at, grips, fit).places(&what)?;
        Some(self.send_all(vec![action.into()]))
    }

    /// Handles a move of the pointer that [`Cluster::grab`] began to track. Returns whether the run has changed.
    pub(crate) fn drag_to(&mut self, at: Point) -> Result<bool, String> {
        let intents = self.press.as_mut().map(|press| press.follow(at));
        self.send_all(intents.unwrap_or_default())
    }

    /// Ends the drag: a release if `is_released`, otherwise a cancellation. Returns whether the choices have changed.
    pub(crate) fn let_go(&mut self, is_released: bool) -> Result<bool, String> {
        let before = self.choices();
        let intents =
            self.press.take().map(|press| if is_released { press.release() } else { press.cancel() });
        self.send_all(intents.unwrap_or_default()).map(|_| self.choices() != before)
    }

    /// A key is pressed on the grip with this index. `None` if that key moves nothing.
    pub(crate) fn nudge(
        &mut self,
        index: usize,
        key: &str,
        room: Size,
        view: Option<&str>,
    ) -> Option<Result<bool, String>> {
        let (what, _) = self.session.tuning()?.movable().into_iter().nth(index)?;
        let action = Press::by_key(key, &what, &self.grips(room, view)?.0)?;
        Some(self.send_all(vec![action.into()]))
    }

    /// The grips in a picture of this size, and where their drawing lies in it; `None` if it has no ring to drag them on.
    fn grips(&self, room: Size, view: Option<&str>) -> Option<(Grips, Fit)> {
        let tuning = self.session.tuning().filter(|_| self.session.comparison().is_none())?;
        let movable: Vec<Movable> = tuning.movable().into_iter().map(|(what, _)| what).collect();
        let shown = self.shown(view).ok().filter(|_| !movable.is_empty())?;
        let (size, fit) = self.placement(shown, room, view);
        let grips =
            self.placed_scene(shown, room, view, |scene| Grips::among(scene, shown, size, &movable))?;
        (!grips.all().is_empty()).then_some((grips, fit))
    }
}

/// The slider of the nodes, or of the tokens per node.
fn count(count: &Count, run: &Recording) -> Json {
    let choices: Json =
        count.values.iter().map(|value| json!([value.to_string(), value.to_string()])).collect();
    let label = run.file().look().words.word(count.label);
    json!({ "name": count.knob().name(), "label": label, "choices": choices, "chosen": count.chosen, "slider": true })
}

fn name_of<'a>(run: &'a Recording, what: &'a Movable) -> &'a str {
    match what {
        Movable::Key(key) => key.as_str(),
        Movable::Node(node) => run.setup().name(*node),
    }
}

fn placed(what: Movable, position: u64) -> Pick {
    match what {
        Movable::Key(key) => Pick::Key(key, position),
        Movable::Node(node) => Pick::Token(node, position),
    }
}

/// A ring position as a JSON number in the scenario file's units: an integer if it divides evenly, otherwise a fraction.
fn number(run: &Recording, position: u64) -> Json {
    let unit = run.file().ring_options().unit();
    if position.is_multiple_of(unit) { json!(position / unit) } else { json!(position as f64 / unit as f64) }
}

#[expect(clippy::wildcard_enum_match_arm, reason = "a script gets every other choice as a word")]
fn value_of(tuner: &Tuner, choices: &Choices, knob: Knob) -> Option<Json> {
    let run = tuner.original().run();
    let name = |node: NodeId| run.setup().name(node).to_owned();
    Some(match knob {
        Knob::Setting(tunable) => {
            match tuner.design(choices).ok()?.settings().find(|(known, _)| *known == tunable)?.1 {
                Choice::Number(number) => json!(number),
                choice => json!(choice.to_string()),
            }
        }
        Knob::Nodes => json!(tuner.nodes(choices)),
        Knob::Vnodes => json!(tuner.vnodes(choices)),
        Knob::Keys => Json::Object(inserted(
            tuner.keys(choices).into_iter().map(|(key, at)| (key.to_string(), number(run, at))),
        )),
        Knob::Tokens => Json::Object(inserted(
            tuner.tokens(choices).into_iter().map(|(node, at)| (name(node), number(run, at))),
        )),
        Knob::Down => tuner.down(choices).into_iter().map(name).collect(),
        Knob::Case => json!(tuner.cases().labels().nth(choices.case()?)?),
    })
}

/// The parameters that a script can set, in the order in which they are applied.
/// The case comes first, since the others modify it, and N comes before R and W, which it bounds.
fn choosable() -> impl Iterator<Item = Knob> {
    [Knob::Case].into_iter().chain(Knob::all())
}

/// The changes that a script asks for.
fn picks(tuner: &Tuner, given: &Map<String, Json>) -> Result<Vec<Pick>, String> {
    let knob = |name: &str| if name == Knob::Case.name() { Ok(Knob::Case) } else { Knob::named(name) };
    let named = given.iter().map(|(name, value)| Ok((knob(name)?, value)));
    let named = named.collect::<Result<Vec<_>, String>>()?;
    let mut picks = Vec::new();
    for (knob, value) in choosable().filter_map(|knob| named.iter().find(|(known, _)| *known == knob)) {
        tuner.check(*knob, None)?;
        let wrong = |example: &str| {
            format!(
                "\"{}\" must be such as {example}, not {}",
                knob.name(),
                text::clipped(&value.to_string(), 40)
            )
        };
        let positions = |example| value.as_object().ok_or_else(|| wrong(example));
        if *knob == Knob::Case {
            picks.push(Pick::Case(tuner.cases().index_of(&word(value))?));
        } else if *knob == Knob::Keys {
            for (key, at) in positions("{ cart: 60 }")? {
                picks.push(Pick::Key(Tuner::key(key)?, tuner.position(&word(at))?));
            }
        } else if *knob == Knob::Tokens {
            for (node, at) in positions("{ A: 60 }")? {
                picks.push(Pick::Token(tuner.node(node)?, tuner.position(&word(at))?));
            }
        } else if *knob == Knob::Down {
            let names = value.as_array().ok_or_else(|| wrong("[\"B\", \"C\"]"))?;
            picks.push(Pick::Down(
                names.iter().map(|name| tuner.node(&word(name))).collect::<Result<_, _>>()?,
            ));
        } else {
            picks.push(scalar(*knob, &word(value))?);
        }
    }
    Ok(picks)
}

/// The change of a setting, of the nodes, or of the tokens per node.
fn scalar(knob: Knob, value: &str) -> Result<Pick, String> {
    if let Knob::Setting(tunable) = knob {
        return Ok(Pick::Setting(tunable, value.to_owned()));
    }
    let number: Option<u32> = value.parse().ok();
    let mut picks = number.into_iter().flat_map(|number| [Pick::Nodes(number), Pick::Vnodes(number)]);
    picks
        .find(|pick| pick.knob() == knob)
        .ok_or_else(|| format!("\"{}\" must be such as 8, not {}", knob.name(), text::clipped(value, 40)))
}
