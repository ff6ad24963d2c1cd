//! The Charts tab: how many requests failed, how long the others took and how fresh gets were, beside what is predicted.

use super::close_up;
use crate::components::widgets::drawing::Drawing;
use crate::hooks::{Page, use_page, use_size};
use crate::judges;
use ringside_core::{Config, Level, Span};
use ringside_scene::charts::{
    self, Chart, Fresh, PERCENTILES, Predicted, RequestKind, SINCE, in_force, predicted_percentile,
    unpredictable_requests,
};
use ringside_scene::{Size, text};
use ringside_sim::traffic::Traffic;
use yew::platform::spawn_local;
use yew::prelude::*;

/// The least height of the first row of charts, and the greatest above the tables.
const BARS: [f64; 2] = [230.0, 360.0];
/// The height of the stage that they leave to its padding and their legend.
const MARGINS: f64 = 44.0;
/// The padding above them.
const PADDING: f64 = 8.0;
/// The height of the row of tables.
const TABLES: f64 = 190.0;
/// The height of the line above the curves that names N, R and W.
const CONDITIONS: f64 = 20.0;

#[derive(Properties, PartialEq)]
pub(super) struct ChartsProps {
    /// The height of the stage.
    pub(super) height: f64,
}

#[function_component]
pub(super) fn ChartsTab(&ChartsProps { height }: &ChartsProps) -> Html {
    let page = use_page();
    let place = use_node_ref();
    let timeline = use_node_ref();
    let width = use_size(&place).width.floor().max(240.0);
    let predicted = use_state_eq(Predicted::default);
    let session = page.session();
    let config = session.snapshot().config.clone();
    {
        let links = page.with_view(|view| in_force(view).to_bytes());
        let predicted = predicted.clone();
        use_effect_with((links, config.n, config.r, config.w), move |(links, n, r, w)| {
            let (scenario, n, r, w) = (links.clone(), *n, *r, *w);
            spawn_local(async move {
                let numbers = judges::predict(&scenario, n, r, w).await.unwrap_or_default();
                predicted.set(Predicted::from_numbers(&numbers));
            });
        });
    }
    let measured = page.with_view(charts::measured);
    let (predicted, note) = match page.with_view(unpredictable_requests) {
        Some(why) => (&Predicted::default(), format!("No prediction: {why}.")),
        None => (&*predicted, assumptions(&config)),
    };
    let conditions = page.with_view(charts::conditions);
    let has_bars = session.recording().load_period(session.position()).is_some();
    let row = FirstRow::on(height);
    let bars = Size { width, height: row.bars };
    let size = Size { width, height: ((row.curves - CONDITIONS) / 2.0).floor() };
    let curve = |(kind, title): (RequestKind, &'static str)| {
        let marks = page.with_view(|view| Chart::of(view, None, kind))?.marks(predicted, size);
        Some(html! { <Drawing key={title} {marks} {size} {title}/> })
    };
    let curves = [(RequestKind::Puts, "Put latency"), (RequestKind::Gets, "Get latency")];
    html! {
        <div class="charts">
            if has_bars {
                <div>{ selectable_bars(&page, &timeline, bars) }</div>
            }
            <div ref={place}>
                <p class="conditions">{ &conditions }</p>
                { for curves.into_iter().filter_map(curve) }
                <p class="quiet">{ legend(&measured, predicted) }</p>
            </div>
            <div>{ requests(&measured, predicted, &conditions) }</div>
            <div>
                { freshness(&measured, predicted) }
                <p class="quiet">{ note }</p>
            </div>
        </div>
    }
}

/// The heights of the first row's charts. The curves have a legend below them.
struct FirstRow {
    bars: f64,
    curves: f64,
}

impl FirstRow {
    /// The row leaves room for all of the tables or for none, so that the edge of a stage of this height cuts no line.
    fn on(stage: f64) -> Self {
        let [least, most] = BARS;
        let free = stage - MARGINS;
        if free - TABLES >= least {
            let height = (free - TABLES).min(most);
            Self { bars: height, curves: height }
        } else {
            Self { bars: (stage - PADDING).max(least), curves: free.max(least) }
        }
    }
}

fn selectable_bars(page: &Page, element: &NodeRef, size: Size) -> Html {
    let marks = page.with_scene(|scene| charts::counts_beside_table(scene, size));
    let find: close_up::Finder = |_, scene, size, at| charts::request_of_bar(scene, size, at);
    close_up::selectable(page, element, find, html! { <Drawing {marks} {size} title="Requests"/> })
}

fn legend(measured: &Traffic, predicted: &Predicted) -> &'static str {
    if measured.counts().ended() == 0 {
        "No request has ended yet with these settings."
    } else if predicted.puts.is_empty() {
        "Measured since N, R, W or the delays last changed."
    } else {
        "Solid: measured since N, R, W or the delays last changed. Dashed: predicted."
    }
}

fn assumptions(config: &Config) -> String {
    let Config { n, r, w, .. } = config;
    let hints = if config.writes() == Level::Any {
        " At level any a hint suffices, which no get sees until it is replayed."
    } else {
        ""
    };
    format!(
        "Predicted by the WARS model from link delays, for R = {r} and W = {w} of {n} replicas, one of which coordinates; it ignores faults, loss, repair, \
         other traffic and overload.{hints}"
    )
}

/// The table of percentiles. It has only the columns that have a number.
fn requests(measured: &Traffic, predicted: &Predicted, conditions: &str) -> Html {
    let [puts, gets] = [measured.puts(), measured.gets()].map(|requests| requests.latencies().len());
    if puts + gets == 0 {
        return Html::default();
    }
    let kinds = [("put", measured.puts(), &predicted.puts), ("get", measured.gets(), &predicted.gets)];
    let mut columns: Vec<(&str, [Option<Span>; PERCENTILES.len()])> = Vec::new();
    for (kind, requests, predicted) in kinds.into_iter().filter(|(_, it, _)| !it.latencies().is_empty()) {
        columns.push((kind, PERCENTILES.map(|rank| requests.percentile(rank))));
        columns.push(("predicted", PERCENTILES.map(|rank| predicted_percentile(predicted, rank))));
    }
    columns.retain(|(_, cells)| cells.iter().any(Option::is_some));
    let cell =
        |span: Option<Span>| html! { <td>{ span.map_or_else(|| "–".to_owned(), text::rounded_up) }</td> };
    let row = |(index, thousandths): (usize, u32)| {
        html! {
            <tr key={thousandths}>
                <th scope="row">{ format!("{} %", f64::from(thousandths) / 10.0) }</th>
                { for columns.iter().map(|(_, cells)| cell(cells[index])) }
            </tr>
        }
    };
    html! {
        <table>
            <caption>
                { format!("Response times of successful requests ({conditions}): puts {puts}, gets {gets}") }
            </caption>
            <thead><tr>
                <th scope="col">{ "fastest" }</th>
                { for columns.iter().map(|(title, _)| html! { <th scope="col">{ *title }</th> }) }
            </tr></thead>
            <tbody>{ for PERCENTILES.into_iter().enumerate().map(row) }</tbody>
        </table>
    }
}

fn freshness(measured: &Traffic, predicted: &Predicted) -> Html {
    if measured.fresh_gaps().is_empty() && measured.stale_gaps().is_empty() {
        return html! { <p class="quiet">{ "No get has followed an acknowledged put of its key yet." }</p> };
    }
    let known = (!predicted.waits.is_empty()).then_some(predicted);
    // Rounding up would turn a few stale gets into 100 %.
    let percent = |part: f64| format!("{:.1} %", (part * 1_000.0).floor() / 10.0);
    let rows = Fresh::groups(measured, known).into_iter().zip(SINCE).filter(|(fresh, _)| fresh.gets > 0);
    html! {
        <table>
            <caption>{ "Fresh gets, by the last acknowledged put of their key" }</caption>
            <thead><tr>
                <th scope="col">{ "time since that put" }</th><th scope="col">{ "gets" }</th>
                <th scope="col">{ "fresh" }</th>
                if known.is_some() { <th scope="col">{ "predicted" }</th> }
            </tr></thead>
            <tbody>
                { for rows.map(|(fresh, to)| html! {
                    <tr key={to}>
                        <th scope="row">
                            { since(to) }
                        </th>
                        <td>{ fresh.gets }</td>
                        <td>{ percent(fresh.fresh as f64 / fresh.gets as f64) }</td>
                        if let Some(part) = fresh.predicted { <td>{ percent(part) }</td> }
                    </tr>
                }) }
            </tbody>
        </table>
    }
}

/// The label of a row: how long after the put its gets began, from the limit of the row above up to `to`.
fn since(to: u64) -> String {
    let words = |micros: u64| Span::from_micros(micros).to_string();
    match SINCE.into_iter().rfind(|from| *from < to).map(words) {
        None => format!("under {}", words(to)),
        Some(from) if to == u64::MAX => format!("{from} or more"),
        Some(from) => format!("{from} to {}", words(to)),
    }
}
