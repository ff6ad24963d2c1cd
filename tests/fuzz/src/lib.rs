//! What the fuzz targets share. `run.sh` sets the caps on time and memory.

use std::fs;
use std::hint::black_box;
use std::path::Path;

use ringside_sim::check::expect::expect;
use ringside_sim::warnings::warnings;
use ringside_sim::{Placed, Recording, ScenarioFile};

/// A valid scenario may run for minutes, so only its first events are simulated.
const MAX_EVENTS: u64 = 500;

/// Runs a scenario, and checks its properties, expectations and warnings.
pub fn run(file: ScenarioFile, actions: Vec<Placed>) {
    let mut recording = Recording::open(file, actions);
    recording.run(MAX_EVENTS);
    black_box(recording.judge(recording.len()));
    black_box(expect(&recording));
    black_box(warnings(&recording, &recording.snapshot(recording.len())));
}

/// Writes the first inputs of a target into its corpus, before libFuzzer reads that.
pub fn seed(target: &str, inputs: impl IntoIterator<Item = impl AsRef<[u8]>>) {
    let corpus = Path::new(env!("CARGO_MANIFEST_DIR")).join("corpus").join(target);
    fs::create_dir_all(&corpus).expect("the corpus is writable");
    for (number, input) in inputs.into_iter().enumerate() {
        fs::write(corpus.join(format!("seed-{number}")), input).expect("the corpus is writable");
    }
}

/// The scenario without title, description, narration and lesson.
pub fn without_prose(file: &ScenarioFile) -> ScenarioFile {
    file.edited(|scenario| {
        scenario.title.clear();
        scenario.about.clear();
        scenario.lesson = None;
        scenario.steps.iter_mut().for_each(|step| step.say = None);
    })
}
