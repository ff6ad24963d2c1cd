//! Writes scenarios as files, which [`ScenarioFile::parse`] reads back as the same scenarios. Default values are left out.
//!
//! Every type is destructured field by field and variant by variant, so the compiler points here when the format grows.

mod act;
mod challenge;
mod cluster;
mod compact;
mod lesson;
mod look;
mod ring;

use super::edition::Edition;
use crate::model::act::Act;
use crate::model::references::Hinted;
use crate::model::scenario::{Expectation, Expected, Scenario, ScenarioFile, Step, When};
use crate::model::setup::{Network, Setup};
use crate::support::spelling::write::{self, Fields, list, quoted, ratio, span, text, time};
use ringside_core::{NodeId, Span};

impl Scenario {
    /// The scenario as a file that [`Scenario::parse`] reads back as the same scenario. A node that was given by its rank in a
    /// key's preference order, such as `cart#1`, is written by name.
    ///
    /// ```
    /// use ringside_sim::Scenario;
    /// let file = "ringside = 1\n\n[[step]]\nat = \"1ms\"\nget = { key = \"cart\" }\n";
    /// assert_eq!(Scenario::parse(file).unwrap().to_toml(), file);
    /// ```
    #[must_use]
    pub fn to_toml(&self) -> String {
        ScenarioFile::from(self.clone()).to_toml()
    }
}

impl ScenarioFile {
    /// The text that [`ScenarioFile::parse`] reads back as the same file.
    #[must_use]
    pub fn to_toml(&self) -> String {
        self.written(Body::sections)
    }

    fn written(&self, layout: impl FnOnce(Body) -> String) -> String {
        let Scenario {
            title,
            about,
            setup,
            data,
            filler,
            until,
            steps,
            expectations,
            lesson,
            challenge,
            look,
        } = self.scenario();
        let mut out = format!("ringside = {}\n", Edition::for_writing(setup) as u8);
        let mut head = Fields::default();
        head.add_unless(title.is_empty(), "title", || quoted(title));
        head.add_unless(about.is_empty(), "about", || text(about));
        head.add_unless(look.lang.is_empty(), "lang", || quoted(&look.lang));
        head.add_unless(setup.seed == 0, "seed", || setup.seed.to_string());
        head.add_some("until", *until, span);
        head.add_some(
            "data",
            table(data.iter().map(|(key, value)| (key.as_str(), quoted(value.as_str())))),
            |data| data,
        );
        head.add_unless(*filler == 0, "filler", || filler.to_string());
        out.push_str(&head.lines());
        let mut writer = Writer { setup, next_op: Some(1) };
        out.push_str(&layout(Body {
            cluster: cluster::fields(self),
            ring: ring::fields(setup),
            network: network(setup),
            steps: steps.iter().map(|step| writer.step(step)).collect(),
        }));
        for expectation in expectations {
            section(&mut out, "[[expect]]", &writer.expectation(expectation));
        }
        if let Some(lesson) = lesson {
            lesson::write(&mut out, &mut writer, lesson);
        }
        if let Some(challenge) = challenge {
            challenge::write(&mut out, &writer, challenge);
        }
        look::write(&mut out, self);
        out
    }
}

/// The tables that follow a file's top-level keys, and so can be either sections or further such keys.
struct Body {
    cluster: Fields,
    ring: Fields,
    network: Fields,
    steps: Vec<Fields>,
}

impl Body {
    fn sections(self) -> String {
        let mut out = String::new();
        section(&mut out, "[cluster]", &self.cluster);
        section(&mut out, "[ring]", &self.ring);
        section(&mut out, "[network]", &self.network);
        for step in &self.steps {
            section(&mut out, "[[step]]", step);
        }
        out
    }
}

/// The state for writing steps: it looks up node names, and tracks which operations can leave out their `id`.
struct Writer<'s> {
    setup: &'s Setup,
    /// The number in the next generated name, such as `op1`. `None` where every operation is written with its name.
    next_op: Option<u32>,
}

impl Writer<'_> {
    fn step(&mut self, Step { when, act, say }: &Step) -> Fields {
        let mut fields = moment(when);
        let (name, value) = self.act(act);
        fields.add(name, value);
        fields.add_some("say", say.as_deref(), text);
        fields
    }

    fn expectation(&self, Expectation { at, what }: &Expectation) -> Fields {
        let mut fields = self.expected(what);
        fields.add_some("at", *at, time);
        fields
    }

    fn expected(&self, what: &Expected) -> Fields {
        let mut fields = Fields::default();
        match what {
            Expected::Operation { id, outcome, values, replies, hinted } => {
                fields.add("op", quoted(id));
                fields.add_some("outcome", *outcome, |outcome| quoted(outcome.name()));
                fields.add_some("values", values.as_deref(), texts);
                fields.add_some("replies", replies.as_deref(), |nodes| self.names(nodes));
                fields.add_some("hinted", hinted.as_deref(), |hints| {
                    list(hints.iter().map(|Hinted { holder, owner }| {
                        format!("{{ holder = {}, owner = {} }}", self.name(*holder), self.name(*owner))
                    }))
                });
            }
            Expected::Claim { claim, verdict } => {
                fields.add("property", quoted(claim.name()));
                fields.add("verdict", quoted(verdict.word()));
            }
            Expected::Stored { key, node, values } => {
                fields.add("key", quoted(key.as_str()));
                fields.add("node", self.name(*node));
                fields.add("values", texts(values));
            }
            Expected::Hints(held) => fields.add("hints", held.to_string()),
        }
        fields
    }

    fn name(&self, node: NodeId) -> String {
        quoted(self.setup.name(node))
    }

    fn names(&self, nodes: &[NodeId]) -> String {
        list(nodes.iter().map(|node| self.name(*node)))
    }

    /// Whether an operation without an `id` would get this name here. If so, the file leaves the `id` out.
    fn is_next_name(&mut self, id: &str) -> bool {
        let Some(number) = self.next_op.filter(|number| id == format!("op{number}")) else { return false };
        self.next_op = Some(number + 1);
        true
    }

    fn act(&mut self, act: &Act) -> (&'static str, String) {
        act::act(self, act)
    }
}

fn moment(when: &When) -> Fields {
    let mut fields = Fields::default();
    match when {
        When::At(at) => fields.add("at", time(*at)),
        When::AfterPrevious(plus) => {
            fields.add_unless(*plus == When::PAUSE, "plus", || span(*plus));
        }
        When::After { op, plus } => {
            fields.add("after", quoted(op));
            fields.add_unless(*plus == Span::ZERO, "plus", || span(*plus));
        }
    }
    fields
}

/// An inline table of these keys and values; `None` if there are none.
fn table<'a>(entries: impl Iterator<Item = (&'a str, String)>) -> Option<String> {
    let mut fields = Fields::default();
    entries.for_each(|(name, value)| fields.add(&write::key(name), value));
    (!fields.is_empty()).then(|| fields.inline())
}

fn texts(values: &[String]) -> String {
    list(values.iter().map(|value| quoted(value)))
}

fn network(Setup { network, between, .. }: &Setup) -> Fields {
    let Network { delay, loss, duplicate } = network;
    let Network { delay: usual_delay, loss: usual_loss, duplicate: usual_duplicate } = Network::default();
    let mut fields = Fields::default();
    fields.add_unless(*delay == usual_delay, "delay", || write::delays(delay));
    fields.add_unless(*loss == usual_loss, "loss", || ratio(*loss));
    fields.add_unless(*duplicate == usual_duplicate, "duplicate", || ratio(*duplicate));
    fields
        .add_some("between", between.as_ref(), |between| format!("{{ delay = {} }}", write::delay(between)));
    fields
}

/// Writes a table, unless it is empty.
fn section(out: &mut String, header: &str, fields: &Fields) {
    if !fields.is_empty() {
        out.push('\n');
        out.push_str(header);
        out.push('\n');
        out.push_str(&fields.lines());
    }
}

#[cfg(test)]
mod tests;
