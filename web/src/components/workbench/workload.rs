//! The form that starts and stops a workload: many requests at once.

use super::request::{field, sentence};
use crate::components::widgets::controls::setting;
use crate::hooks::use_page;
use ringside_core::Span;
use ringside_player::Action;
use ringside_sim::{Act, Ratio, Workload};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The values in the form, as typed or chosen.
#[derive(Clone, PartialEq)]
struct Typed {
    rate: String,
    clients: String,
    keys: String,
    /// The share of requests that are gets, in percent.
    reads: String,
    /// The exponent of Zipf's law in thousandths; absent for a uniform distribution.
    zipf: String,
    /// The duration of the workload, in seconds.
    lasts: String,
}

impl Typed {
    /// These requests are close enough together to race, and last long enough for a few faults. Their run is still short enough
    /// for a figure with `tune`.
    fn new() -> Self {
        let [rate, clients, keys, reads, lasts] = ["200", "3", "5", "50", "12"].map(str::to_owned);
        Self { rate, clients, keys, reads, zipf: String::new(), lasts }
    }

    /// The workload, or which field is wrong and why.
    fn workload(&self) -> Result<Workload, (&'static str, String)> {
        let number = |name, text: &str| {
            let wrong = || (name, "write a whole number".to_owned());
            // A number that is too large for `u32` gets its error from `check` below.
            let number = text.trim().parse::<u64>().map_err(|_| wrong())?;
            Ok(u32::try_from(number).unwrap_or(u32::MAX))
        };
        let load = Workload {
            rate: number("rate", &self.rate)?,
            clients: number("clients", &self.clients)?,
            keys: number("keys", &self.keys)?,
            zipf: self.zipf.parse().ok(),
            reads: Ratio::new(number("reads", &self.reads)?, 100),
            lasts: Span::from_secs(u64::from(number("for", &self.lasts)?)),
        };
        load.check().map(|()| load)
    }
}

#[function_component]
pub(crate) fn WorkloadForm() -> Html {
    let page = use_page();
    let typed = use_state_eq(Typed::new);
    let refused = use_state_eq(|| None::<(&'static str, String)>);
    let under_way = page.session().snapshot().loads > 0;
    let set = |change: fn(&mut Typed, String)| {
        let typed = typed.clone();
        move |value: String| {
            let mut next = (*typed).clone();
            change(&mut next, value);
            typed.set(next);
        }
    };
    let input = |name: &'static str, (key, id): (&'static str, &'static str), value: &str, change| {
        let set = set(change);
        let oninput = Callback::from(move |event: InputEvent| {
            set(event.target_unchecked_into::<HtmlInputElement>().value());
        });
        let error = refused.as_ref().filter(|(wrong, _)| *wrong == key).map(|(_, why)| sentence(why));
        field(name, id, value.to_owned(), error, oninput)
    };
    let list = |name: &'static str, values: &[(&str, &str)], value: &str, change| {
        let options = values.iter().map(|(value, word)| ((*value).to_owned(), (*word).to_owned()));
        let options: Vec<(String, String)> = options.collect();
        setting(name, options, value.to_owned(), Callback::from(set(change)))
    };
    let onsubmit = {
        let (handle, typed, refused) = (page.handle.clone(), typed.clone(), refused.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            match typed.workload() {
                Ok(load) => {
                    refused.set(None);
                    handle.send(Action::Act(Act::Workload(load)));
                }
                Err(wrong) => refused.set(Some(wrong)),
            }
        })
    };
    let stop = Callback::from(move |_: MouseEvent| {
        if page.session().snapshot().loads > 0 {
            page.send(Action::Act(Act::StopWorkloads));
        } else {
            page.say("No workload is running.");
        }
    });
    let state = if under_way { "A workload is running." } else { "No workload is running." };
    html! {
        <form class="workload" aria-label="Workload" {onsubmit}>
            <div class="fields">
                { input("Requests/s", ("rate", "load-rate"), &typed.rate, |typed, to| typed.rate = to) }
                { input("Clients", ("clients", "load-clients"), &typed.clients, |typed, to| typed.clients = to) }
                { input("Keys", ("keys", "load-keys"), &typed.keys, |typed, to| typed.keys = to) }
                { input("Seconds", ("for", "load-for"), &typed.lasts, |typed, to| typed.lasts = to) }
            </div>
            { list("Gets", &[("0", "none"), ("10", "10 %"), ("50", "50 %"), ("90", "90 %"), ("100", "all")],
                &typed.reads, |typed, to| typed.reads = to) }
            { list("Key skew", &[("", "no"), ("1000", "Zipf 1"), ("2000", "Zipf 2")], &typed.zipf,
                |typed, to| typed.zipf = to) }
            <p class="quiet">{ state }</p>
            <div class="buttons">
                <button type="submit">{ "Start" }</button>
                <button type="button" onclick={stop}>{ "Stop" }</button>
            </div>
        </form>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringside_sim::scenario::{PLAYGROUND, builtin};
    use ringside_sim::{ConfigChange, Recording, ScenarioFile};

    #[test]
    fn the_defaults_give_stale_gets_at_the_lowest_quorums() {
        let file = ScenarioFile::parse(builtin(PLAYGROUND).unwrap()).unwrap();
        for seed in 1..=10 {
            let mut run = Recording::open(file.edited(|scenario| scenario.setup.seed = seed), Vec::new());
            run.run_to_end();
            let lowest = ConfigChange { r: Some(1), w: Some(1), ..ConfigChange::default() };
            let acts = vec![Act::Set(lowest), Act::Workload(Typed::new().workload().unwrap())];
            let mut run = run.branch_all(run.len(), run.ended(), acts).unwrap();
            run.run_to_end();
            assert!(run.traffic(run.len()).counts().stale > 0, "seed {seed}");
        }
    }
}
