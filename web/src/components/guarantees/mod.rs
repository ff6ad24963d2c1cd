//! The Guarantees view: what can go wrong with the settings in force. It describes a configuration rather than a moment of a
//! run, so it is not a `StageView`.

mod card;
mod table;

use super::scrolling::scroll_into_view;
use super::widgets::controls::List;
use super::workbench::mechanisms;
use super::workbench::request::sentence;
use crate::hooks::{Page, use_page};
use crate::paint::after_layout;
use crate::search::{Progress, Running};
use crate::state::UiAction;
use ringside_player::{Action, Intent, Seek};
use ringside_report::find::{Row, Status};
use ringside_scene::text;
use ringside_sim::explore::find::Search;
use ringside_sim::guarantee::{Fault, Settings, Threat};
use ringside_sim::import::{assumed_replication, inherit_assumed_replication};
use ringside_sim::preset::Store;
use ringside_sim::share::link::FileLink;
use ringside_sim::vocabulary::level_name;
use ringside_sim::{Claim, ConfigChange, Scenario, ScenarioFile, Setup, plural};
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

pub(super) const TITLE: &str = "Guarantees";

/// State that outlives the view, so that a visitor who watches a counterexample returns to the same table.
#[derive(Default)]
pub(super) struct Memory {
    /// The cluster and the number of writers that were searched.
    question: Option<(ScenarioFile, u32)>,
    progress: Progress,
    /// The row and column that the visitor chose.
    chosen: Option<(usize, usize)>,
    /// Whether the internal properties are shown.
    unfolded: bool,
    cancelled: bool,
}

/// Component props share one `Memory`, so pointer equality suffices. Comparing the results would only add code to the wasm.
impl PartialEq for Memory {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct GuaranteesProps {
    pub(super) memory: Rc<RefCell<Memory>>,
}

#[function_component]
pub(super) fn Guarantees(props: &GuaranteesProps) -> Html {
    let page = use_page();
    let writers = page.session().writers();
    let setup = page.session().setup_in_force();
    let about = page.session().recording().scenario().about.clone();
    let assumed = assumed_replication(&Scenario { about, setup: setup.clone(), ..Scenario::default() });
    let omitted = Search::omitted_capacity(&setup);
    let offered = ConfigChange {
        quorum: Some(setup.config.quorum),
        read_repair: Some(setup.config.read_repair),
        ..ConfigChange::default()
    };
    let options: Vec<_> =
        (1..=Search::MAX_WRITERS).map(|count| (count.to_string(), count.to_string())).collect();
    let handle = page.handle.clone();
    let choose =
        Callback::from(move |count: String| handle.send(Intent::Writers(count.parse().unwrap_or(1))));
    let watcher = page.clone();
    let watch = use_callback((), move |watched: Watched, ()| watch(&watcher, watched));
    html! {
        <section class="guarantees" aria-label={TITLE} tabindex="0">
            <div class="guarantees-head">
                <div>
                    <h2>{ "What can go wrong with these settings?" }</h2>
                    <p class="quiet">{ summary(&setup) }{ ". Each fault includes the milder ones. No node joins or leaves." }</p>
                </div>
                <div class="guarantees-settings">
                    // The workbench already shows these lists among its settings.
                    if page.mode() != crate::state::Mode::Workbench { { mechanisms::lists_for(&page, &offered) } }
                    <label class="setting"><span aria-hidden="true">{ "Writers" }</span>
                        <List name="Writers" {options} value={writers.to_string()} {choose}/></label>
                </div>
            </div>
            if let Some(assumed) = assumed { <p class="explanation">{ assumed }</p> }
            if let Some(omitted) = omitted { <p class="explanation">{ omitted }</p> }
            <Results question={(ScenarioFile::from(setup), writers)} memory={Rc::clone(&props.memory)} {watch}/>
        </section>
    }
}

/// A summary of the searched cluster. While N is being raised, that cluster differs from the one on the stage.
fn summary(Setup { names, config, .. }: &Setup) -> String {
    let (r, w) = (level_name(config.reads()), level_name(config.writes()));
    let nodes = plural::count(names.len(), "node");
    format!("{nodes} · N {} · R {r} · W {w}", config.n)
}

/// Whether fresh reads fail because the quorum is sloppy, although R + W > N.
fn fallbacks_break_overlap(setup: &Setup, rows: &[Row]) -> bool {
    let fresh_reads = rows.iter().find(|row| row.property == Claim::FreshReads);
    // Worse faults lose or reorder writes, which violates the property under strict quorums too.
    let violated = fresh_reads
        .and_then(table::first_violated)
        .is_some_and(|column| Fault::ALL[column] <= Fault::Partition);
    violated && {
        let guarantee = Settings::new(setup, &setup.ring(), &setup.config).guarantee(Claim::FreshReads);
        guarantee.obstacles().map(|risk| risk.threat).eq([Threat::Fallback])
    }
}

/// A counterexample to put on the stage.
struct Watched {
    link: String,
    /// The settings that remove the violation, once they are found.
    remedy: Option<String>,
    /// Whether the counterexample opens side by side with its remedy, instead of being played.
    compares: bool,
}

fn watch(page: &Page, Watched { link, remedy, compares }: Watched) {
    match FileLink::parse(&link) {
        Ok(FileLink { file, .. }) => {
            let file = file.edited(|derived| {
                inherit_assumed_replication(page.session().recording().scenario(), derived);
            });
            page.send(Intent::Counterexample(file, remedy));
            page.send(Seek::AllSteps);
            if compares {
                page.send(Action::Compare(None));
            }
        }
        Err(why) => {
            page.send(Intent::Warn(format!("This run cannot be opened: {why}.")));
            return page.send(Intent::View(None));
        }
    }
    page.dispatch(UiAction::Opened);
}

/// Shows the table for the visitor's own run. If a counterexample is on the stage, that run is restored first.
pub(super) fn open(page: &Page) {
    if page.session().set_aside().is_some() {
        page.dispatch(UiAction::Opened);
    }
    page.send(Intent::Guarantees);
}

#[derive(Properties, PartialEq)]
struct ResultsProps {
    question: (ScenarioFile, u32),
    memory: Rc<RefCell<Memory>>,
    watch: Callback<Watched>,
}

/// The table and its card. This component does not use the page context, so playback does not re-render it.
#[function_component]
fn Results(ResultsProps { question, memory, watch }: &ResultsProps) -> Html {
    let render = use_force_update();
    if memory.borrow().question.as_ref() != Some(question) {
        memory.replace_with(|old| Memory {
            question: Some(question.clone()),
            unfolded: old.unfolded,
            ..Memory::default()
        });
    }
    let asked = question.clone();
    let report = updating(memory, &render, move |memory, progress: Progress| {
        // Ignore reports for earlier settings: their search is cancelled only after this render.
        if memory.question.as_ref() == Some(&asked) {
            memory.progress = progress;
        }
    });
    let card = use_node_ref();
    let below = card.clone();
    let choose = updating(memory, &render, move |memory, cell| {
        memory.chosen = Some(cell);
        let below = below.clone();
        after_layout(move || scroll_into_view(&below));
    });
    let toggle = updating(memory, &render, |memory, _: MouseEvent| memory.cancelled = !memory.cancelled);
    let fold = updating(memory, &render, |memory, _: MouseEvent| memory.unfolded = !memory.unfolded);
    let Memory { progress: Progress { table, done, error }, chosen, unfolded, cancelled, .. } =
        &*memory.borrow();
    use_effect_with((question.clone(), *done || *cancelled), move |((cluster, writers), idle)| {
        let running = (!idle).then(|| Running::start(cluster, *writers, &report));
        move || drop(running)
    });
    if let Some(why) = error {
        return html! { <p class="finding" role="alert">{ sentence(why) }</p> };
    }
    let rows = &table.properties;
    let chosen = chosen.or_else(|| table::mildest_violation(rows));
    let cells = || {
        rows.iter()
            .flat_map(|row| &row.cells)
            .filter(|cell| !matches!(cell.result, Status::Guaranteed | Status::NotSearched))
    };
    let settled = cells().filter(|cell| cell.result != Status::Pending).count();
    html! {
        <>
            if !rows.is_empty() { { table::table(rows, chosen, &choose, *unfolded, fold) } }
            <p class="searched quiet">
                if !done {
                    <progress aria-label="Search" max={(cells().count() + 1).to_string()} value={settled.to_string()}/>
                    <button type="button" class="link" onclick={toggle}>{ if *cancelled { "Search again" } else { "Cancel" } }</button>
                }
                <span>{ format!("{} runs searched{}. Finding no violation is not a proof.", text::grouped(table.runs as usize), if *done { "" } else { " so far" }) }</span>
            </p>
            if fallbacks_break_overlap(question.0.setup(), rows) {
                <p class="explanation"><b>{ "Fresh reads fail although R + W > N:" }</b>{ " a sloppy quorum lets fallbacks answer for slow or \
                    unreachable replicas, so a put and a get can both succeed without a replica in common." }</p>
            }
            if let Some((row, column)) = chosen { <div ref={card}>{ card::card(&rows[row], column, Store::of(question.0.setup()), watch) }</div> }
        </>
    }
}

fn updating<T>(
    memory: &Rc<RefCell<Memory>>,
    render: &UseForceUpdateHandle,
    change: impl Fn(&mut Memory, T) + 'static,
) -> Callback<T> {
    let (memory, render) = (Rc::clone(memory), render.clone());
    Callback::from(move |value| {
        change(&mut memory.borrow_mut(), value);
        render.force_update();
    })
}

fn property(row: &Row) -> String {
    text::capital(&row.property.name().replace('-', " "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_sloppy_quorum_is_blamed_only_where_it_breaks_an_overlap() {
        let blamed = |cluster: &str| {
            let setup = Scenario::parse(&format!("ringside = 1\ncluster = {{ {cluster} }}")).unwrap().setup;
            let search = Search::of(&setup.clone().into()).unwrap().with_tries(300);
            let mut row = search.row(Claim::FreshReads);
            row.counterexample = search.find(Claim::FreshReads, &mut |_| ()).counterexample;
            assert!(row.counterexample.is_some(), "{cluster}");
            fallbacks_break_overlap(&setup, &ringside_report::find::Table::of(&search, &[row]).properties)
        };
        assert!(blamed("r = 2, w = 2") && blamed("r = 'quorum', w = 'all'"));
        for cluster in ["r = 1, w = 2", "quorum = 'strict'", "nodes = 3"] {
            assert!(!blamed(cluster), "{cluster}");
        }
        assert!(!fallbacks_break_overlap(&Setup::default(), &[]), "nothing is found yet");
    }
}
