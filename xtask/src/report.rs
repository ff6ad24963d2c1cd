//! Progress output of `cargo xtask test`: a heading and a time for each step, then a summary.

use std::time::{Duration, Instant};

use crate::failure::Failure;
use crate::page::Profile;

/// Counts and times the steps.
#[derive(Debug)]
pub(crate) struct Report {
    begun: Instant,
    steps: Vec<&'static str>,
    /// The page on which browser tests run.
    page: Profile,
    /// The time of each step that has passed.
    times: Vec<Duration>,
}

impl Report {
    /// A report of these steps, none of which has run yet.
    pub(crate) fn of(steps: Vec<&'static str>, page: Profile) -> Self {
        Self { begun: Instant::now(), steps, page, times: Vec::new() }
    }

    /// Runs the next step under its heading, and says how long it took.
    ///
    /// # Errors
    /// The failure of the step, with the step named: nothing after it may run.
    pub(crate) fn step(&mut self, body: impl FnOnce() -> Result<(), Failure>) -> Result<(), Failure> {
        let (name, number, total) = (self.steps[self.times.len()], self.times.len() + 1, self.steps.len());
        println!("\n== {number}/{total}: {name}");
        let begun = Instant::now();
        body().map_err(|failure| {
            println!("\n{}", self.failed(&failure));
            Failure { message: format!("step {number} of {total}, {name}: {}", failure.message), ..failure }
        })?;
        let took = begun.elapsed();
        println!("   {name}: ok, {}", seconds(took));
        self.times.push(took);
        Ok(())
    }

    /// The summary after the next step has failed.
    fn failed(&self, failure: &Failure) -> String {
        let passed = self.times.len();
        let tests: String = failure.tests.iter().flat_map(|test| [" ", test]).collect();
        let debug = if self.page == Profile::Debug { " --debug" } else { "" };
        let later = self.steps[passed + 1..].join(", ");
        let later = if later.is_empty() { later } else { format!("Steps that did not run: {later}\n") };
        format!(
            "{later}To repeat what failed: cargo xtask test --only {}{debug}{tests}\n{passed} passed, 1 failed",
            self.steps[passed]
        )
    }

    fn passed(&self, skipped: &[String]) -> String {
        let reasons: String = skipped.iter().flat_map(|what| ["  skipped  ", what, "\n"]).collect();
        let count = if skipped.is_empty() { String::new() } else { format!(", {} skipped", skipped.len()) };
        format!("{reasons}{} passed, 0 failed{count}", self.times.len())
    }

    /// Prints the table of times and the verdict, with the optional checks that did not run.
    ///
    /// # Errors
    /// When a step was announced and did not run: a test command must not pass by leaving something out.
    pub(crate) fn finish(self, skipped: &[String]) -> Result<(), Failure> {
        if self.times.len() != self.steps.len() {
            return Err(Failure::failed(format!("{} of {} steps ran", self.times.len(), self.steps.len())));
        }
        println!();
        for (name, took) in self.steps.iter().zip(&self.times) {
            println!("{:>9}  {name}", seconds(*took));
        }
        println!("{:>9}  in all", seconds(self.begun.elapsed()));
        println!("{}", self.passed(skipped));
        Ok(())
    }
}

/// A duration as a person reads it.
pub(crate) fn seconds(duration: Duration) -> String {
    format!("{:.1} s", duration.as_secs_f64())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn after_one_step(steps: &[&'static str]) -> Report {
        let mut report = Report::of(steps.to_vec(), Profile::Release);
        report.step(|| Ok(())).expect("it passes");
        report
    }

    #[test]
    fn a_failing_step_is_named_and_keeps_its_status() {
        let failure = after_one_step(&["first", "second"]).step(|| Err(Failure::unusable("no tool")));
        assert_eq!(failure, Err(Failure::unusable("step 2 of 2, second: no tool")));
    }

    #[test]
    fn the_summary_has_a_command_that_repeats_what_failed() {
        let failure = Failure { tests: vec!["a::b".into(), "c".into()], ..Failure::failed("") };
        assert_eq!(
            after_one_step(&["format", "native", "docs"]).failed(&failure),
            "Steps that did not run: docs\nTo repeat what failed: cargo xtask test --only native a::b c\n1 passed, 1 failed"
        );
        assert!(
            Report::of(vec!["browser"], Profile::Debug).failed(&failure).contains("browser --debug a::b c")
        );
    }

    #[test]
    fn a_skipped_browser_shows_in_the_summary() {
        let report = after_one_step(&["first"]);
        assert_eq!(report.passed(&[]), "1 passed, 0 failed");
        assert_eq!(report.passed(&["webkit".to_owned()]), "  skipped  webkit\n1 passed, 0 failed, 1 skipped");
    }

    #[test]
    fn a_step_left_out_is_a_failure() {
        assert_eq!(
            after_one_step(&["first", "second"]).finish(&[]),
            Err(Failure::failed("1 of 2 steps ran"))
        );
    }
}
