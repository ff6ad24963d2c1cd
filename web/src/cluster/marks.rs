//! The moments of a run that an embed reports: markers and violations.

use super::Cluster;
use crate::state::embed::milliseconds;
use ringside_core::order::by_number;
use ringside_player::Seek;
use ringside_scene::{Story, figure, markdown};
use ringside_sim::check::{Breach, BreachSearch};
use ringside_sim::lesson::Spot;
use ringside_sim::{ScenarioFile, Verdict};
use serde_json::{Value as Json, json};

impl Cluster {
    /// The notable moments of the run, each as `{ position, at_ms, text }`.
    pub(crate) fn markers(&self) -> Vec<Json> {
        let told = |(Spot { position, at }, text)| json!({ "position": position, "at_ms": ringside_report::ms(at.as_micros()), "text": markdown::plain(text) });
        figure::markers(self.session.recording()).into_iter().map(told).collect()
    }

    /// Goes to a marker, counted from 1.
    pub(crate) fn go_to_marker(&mut self, number: usize) -> Result<(), String> {
        let Spot { position, .. } = figure::marker(self.session.recording(), number)?;
        self.destination = None;
        self.on_arrival.clear();
        self.send(if self.session.lesson().is_some() {
            Seek::Stop(number - 1)
        } else {
            Seek::Position(position)
        })
    }

    /// The `at` that shows the outcome of a step in the scenario's text, counted from 0. It is a time, or the number of an event
    /// if a later step has the same time.
    pub(crate) fn step_moment(&mut self, text: &str, step: usize) -> Option<String> {
        let step = *ScenarioFile::parse_numbered(text).ok()?.1.get(step)?;
        while !self.look_ahead() {}
        let recording = self.session.recording();
        let position = Story::of(recording).outcome_of(recording, step)?;
        let at = recording.trace().time_of(position);
        let shares_time = recording.trace().acts().any(|(later, event)| later > position && event.at == at);
        Some(if shares_time { position.to_string() } else { milliseconds(at) })
    }

    /// Does one slice of the search for violations. Returns them once the search is complete.
    pub(crate) fn check_ahead(&self) -> Option<Vec<Breach>> {
        let (mut search, recording) = (self.violations.borrow_mut(), self.session.recording());
        if search.0 != self.session.generation() {
            *search = (self.session.generation(), BreachSearch::default());
        }
        search.1.advance(recording, recording.len())
    }

    /// The properties that are violated in the simulated part of the run, in order of time: `{ position, claim, owed, why }`.
    pub(crate) fn violations(&self) -> Vec<Json> {
        let mut breaches = loop {
            if let Some(found) = self.check_ahead() {
                break found;
            }
        };
        by_number(&mut breaches, |breach| breach.position);
        let told = breaches.iter().filter_map(|breach| {
            let mut judged = self.session.recording().judge(breach.position).into_iter();
            let judged = judged.find(|judged| judged.claim == breach.claim)?;
            debug_assert_eq!(judged.verdict, Verdict::Broken);
            let claim = judged.claim.name();
            Some(json!({ "position": breach.position, "claim": claim, "owed": judged.owed, "why": judged.why }))
        });
        told.collect()
    }
}
