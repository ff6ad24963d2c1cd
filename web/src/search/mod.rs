//! The search for counterexamples, as the page and its workers run it (`static/search.js`).
//!
//! Each task is one cell of the Guarantees view, and the result does not depend on the order of the replies. To cancel a search, the
//! page terminates its workers.

mod reply;
mod schedule;

pub(crate) use schedule::{OBSERVABLE, Progress};

use js_sys::{Function, Uint8Array};
use reply::Reply;
use ringside_sim::ScenarioFile;
use ringside_sim::explore::find::Search;
use schedule::Schedule;
use wasm_bindgen::prelude::{Closure, JsError, JsValue, wasm_bindgen};
use yew::Callback;

/// Takes a reply and the number of free workers, and returns their tasks.
type Listener = Closure<dyn FnMut(String, usize) -> Vec<usize>>;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = ringsideSearch, catch)]
    fn start(scenario: &Uint8Array, writers: u32, listener: &Listener) -> Result<Function, JsValue>;
}

/// The worker's entry point: runs [`schedule::perform`], and encodes its replies as JSON text.
#[wasm_bindgen]
#[allow(unreachable_pub, reason = "JavaScript reaches it")]
pub fn search(
    scenario: &[u8],
    writers: u32,
    interim: &Function,
    task: Option<usize>,
) -> Result<String, JsError> {
    let scenario = ScenarioFile::from_encoded(scenario).map_err(|error| JsError::new(&error.to_string()))?;
    let search = Search::of(&scenario).map_err(|why| JsError::new(&why))?.with_writers(writers);
    let mut post = |reply: Reply| {
        drop(interim.call1(&JsValue::NULL, &reply.to_text().into()).expect("a text can be posted"));
    };
    Ok(schedule::perform(&search, task, &mut post).to_text())
}

/// On the page: a search in progress. Dropping it cancels it.
pub(crate) struct Running {
    cancel: Function,
    _listener: Listener,
}

impl Running {
    /// `report` gets the progress after each reply of a worker.
    pub(crate) fn start(cluster: &ScenarioFile, writers: u32, report: &Callback<Progress>) -> Option<Self> {
        let (mut schedule, listening) = (Schedule::default(), report.clone());
        let listener = Closure::new(move |text: String, free| {
            schedule.receive(Reply::parse(&text));
            listening.emit(schedule.progress());
            std::iter::from_fn(|| schedule.next_task()).take(free).collect()
        });
        let scenario = cluster.to_bytes();
        let cancel = start(&Uint8Array::from(&*scenario), writers, &listener);
        let failed = || Progress {
            error: Some("the search could not start; reload the page".to_owned()),
            ..Progress::default()
        };
        let cancel = cancel.inspect_err(|_| report.emit(failed())).ok()?;
        Some(Self { cancel, _listener: listener })
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        self.cancel.call0(&JsValue::NULL).expect("aborting does not throw");
    }
}
