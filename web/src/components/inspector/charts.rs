//! Charts: how long requests took and how fresh gets were, beside what is predicted.

use crate::components::widgets::drawing::Drawing;
use crate::hooks::{use_page, use_size};
use crate::judges;
use ringside_core::{Config, Level, Span};
use ringside_scene::charts::{
    Measured, PERCENTILES, Predicted, SINCE, in_force, latencies, percentile, predicted_percentile,
    unpredictable_run,
};
use ringside_scene::{Size, text};
use yew::platform::spawn_local;
use yew::prelude::*;

#[function_component]
pub(crate) fn ChartsTab() -> Html {
    let page = use_page();
    let place = use_node_ref();
    let width = use_size(&place).width.clamp(240.0, 420.0);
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
    let measured = page.with_view(Measured::of);
    let (predicted, note) = match unpredictable_run(session.recording()) {
        Some(why) => (&Predicted::default(), format!("No prediction: {why}.")),
        None => (&*predicted, assumptions(&config)),
    };
    html! {
        <div class="drawn" ref={place}>
            { requests(&measured, predicted, width) }
            { freshness(&measured, predicted) }
            <p class="quiet">{ note }</p>
        </div>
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
        "Predicted by the WARS model from link delays, for R = {r} and W = {w} of {n} replicas, one of which coordinates; it ignores faults, loss, repair \
         and other traffic.{hints}"
    )
}

fn requests(measured: &Measured, predicted: &Predicted, width: f64) -> Html {
    if measured.puts.is_empty() && measured.gets.is_empty() {
        return html! { <p class="quiet">{ "No request has succeeded yet with these settings." }</p> };
    }
    let size = Size { width, height: 132.0 };
    let told = |span: Option<Span>| span.map_or_else(|| "–".to_owned(), text::rounded);
    let row = |thousandths: u32| {
        html! {
            <tr key={thousandths}>
                <th scope="row">{ format!("{} %", f64::from(thousandths) / 10.0) }</th>
                <td>{ told(percentile(&measured.puts, thousandths)) }</td>
                <td>{ told(predicted_percentile(&predicted.puts, thousandths)) }</td>
                <td>{ told(percentile(&measured.gets, thousandths)) }</td>
                <td>{ told(predicted_percentile(&predicted.gets, thousandths)) }</td>
            </tr>
        }
    };
    html! {
        <>
            <Drawing marks={latencies("Puts answered within", &measured.puts, &predicted.puts, size)} {size}
                title="Put latency"/>
            <Drawing marks={latencies("Gets answered within", &measured.gets, &predicted.gets, size)} {size}
                title="Get latency"/>
            <p class="quiet">{ "Solid line: measured since N, R, W or the delays were last set. Dashed: predicted, for requests that need no forwarding." }</p>
            <table>
                <caption>
                    { format!("Response times of successful requests: puts {}, gets {}", measured.puts.len(), measured.gets.len()) }
                </caption>
                <thead><tr>
                    <th scope="col">{ "fastest" }</th>
                    <th scope="col">{ "put" }</th><th scope="col">{ "predicted" }</th>
                    <th scope="col">{ "get" }</th><th scope="col">{ "predicted" }</th>
                </tr></thead>
                <tbody>{ for PERCENTILES.into_iter().map(row) }</tbody>
            </table>
        </>
    }
}

fn freshness(measured: &Measured, predicted: &Predicted) -> Html {
    if measured.gaps.is_empty() {
        return html! { <p class="quiet">{ "No get has followed an acknowledged put of its key yet." }</p> };
    }
    let known = (!predicted.waits.is_empty()).then_some(predicted);
    let percent = |part: f64| format!("{:.1} %", part * 100.0);
    let rows = measured.fresh(known).into_iter().zip(SINCE).filter(|(fresh, _)| fresh.gets > 0);
    html! {
        <table>
            <caption>{ "Gets that saw the last acknowledged put" }</caption>
            <thead><tr>
                <th scope="col">{ "time since that put" }</th><th scope="col">{ "gets" }</th>
                <th scope="col">{ "fresh" }</th><th scope="col">{ "predicted" }</th>
            </tr></thead>
            <tbody>
                { for rows.map(|(fresh, to)| html! {
                    <tr key={to}>
                        <th scope="row">
                            { since(to) }
                        </th>
                        <td>{ fresh.gets }</td>
                        <td>{ percent(fresh.fresh as f64 / fresh.gets as f64) }</td>
                        <td>{ fresh.predicted.map_or_else(|| "–".to_owned(), percent) }</td>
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
