//! Scenarios as the text of files, for the editor of the page.

use ringside_sim::{ScenarioFile, share};

/// The text of a scenario file, as `ringside unlink` prints it: the scenario, with the manual actions as steps. Both are
/// given as bytes of `ScenarioFile::to_bytes` and `share::acts_to_bytes`.
///
/// # Errors
/// The bytes are not a valid scenario with actions on it.
pub(crate) fn write(scenario: &[u8], acts: &[u8]) -> Result<String, share::Damaged> {
    let scenario = ScenarioFile::from_encoded(scenario)?;
    let acts = share::acts_from_bytes(acts, scenario.scenario())?;
    Ok(scenario.with_acts(&acts).to_toml())
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringside_core::{NodeId, Span};
    use ringside_sim::Scenario;
    use ringside_sim::scenario::builtin;
    use ringside_sim::{Act, Recording};

    #[test]
    fn an_act_right_after_an_answer_is_a_step_after_it() {
        let scenario = Scenario::parse(builtin("one-put-three-copies").unwrap()).unwrap();
        let mut run = Recording::new(scenario);
        run.run_to_end();
        let end = run.trace().ops()[0].end.as_ref().map(|end| (end.at, end.position)).unwrap();
        let run = run.branch(end.1, end.0, Act::Crash(NodeId(1))).unwrap();
        let text = write(&run.file().to_bytes(), &share::acts_to_bytes(run.acts())).unwrap();
        let last = Scenario::parse(&text).unwrap().steps.pop().unwrap();
        assert_eq!(last.act, Act::Crash(NodeId(1)));
        assert_eq!(last.when, ringside_sim::When::At(end.0 + Span::from_micros(1)));
        let own = write(&run.file().to_bytes(), &share::acts_to_bytes(&[])).unwrap();
        assert_eq!(Scenario::parse(&own).unwrap(), *run.scenario());
    }
}
