//! Writes a report without holding its two long lists, or its text, in memory.

use super::{Operation, Report, keys};
use ringside_sim::Recording;
use serde::ser::{Serialize, SerializeMap, Serializer};
use std::io;

impl Report {
    /// Writes the text of [`Report::to_json`]. Operations and keys are taken one by one from `recording`, the run that
    /// this report or [summary](Report::summary) was made of.
    ///
    /// # Errors
    /// Those of `out`.
    pub fn write_json(&self, recording: &Recording, mut out: impl io::Write) -> io::Result<()> {
        let mut json = serde_json::Serializer::pretty(&mut out);
        let mut object = json.serialize_map(None)?;
        object.serialize_entry("format", &self.format)?;
        object.serialize_entry("seed", &self.seed)?;
        object.serialize_entry("ended_ms", &self.ended_ms)?;
        object.serialize_entry("events", &self.events)?;
        object.serialize_entry("digest", &self.digest)?;
        object.serialize_entry("incomplete", &self.incomplete)?;
        object.serialize_entry("ops", &Operations(recording))?;
        object.serialize_entry("claims", &self.properties)?;
        object.serialize_entry("expect", &self.expect)?;
        object.serialize_entry("lesson", &self.lesson)?;
        if let Some(challenge) = &self.challenge {
            object.serialize_entry("challenge", challenge)?;
        }
        object.serialize_entry("nodes", &self.nodes)?;
        object.serialize_entry("keys", &Keys(recording))?;
        object.serialize_entry("refused", &self.refused)?;
        object.serialize_entry("warnings", &self.warnings)?;
        object.serialize_entry("metrics", &self.metrics)?;
        object.end()?;
        out.write_all(b"\n")?;
        out.flush()
    }
}

struct Operations<'a>(&'a Recording);

impl Serialize for Operations<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self(run) = self;
        serializer.collect_seq(run.trace().requests().iter().map(|op| Operation::of(run, op, run.len())))
    }
}

struct Keys<'a>(&'a Recording);

impl Serialize for Keys<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self(run) = self;
        serializer.collect_map(keys(run.setup(), &run.snapshot(run.len())))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringside_sim::Scenario;
    use ringside_sim::scenario::builtin;

    #[test]
    fn a_streamed_summary_equals_the_whole_report() {
        let mut run = Recording::new(Scenario::parse(builtin("hinted-handoff").unwrap()).unwrap());
        run.run_to_end();
        let mut streamed = Vec::new();
        Report::summary(&run).write_json(&run, &mut streamed).unwrap();
        assert_eq!(String::from_utf8(streamed).unwrap(), Report::of(&run).to_json());
    }
}
