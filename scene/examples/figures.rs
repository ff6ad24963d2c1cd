//! Writes the figures of the built-in scenarios: for the hosted page, and for the documents.
//!
//! `cargo run -p ringside-scene --example figures -- page FOLDER` puts `figures/NAME.svg` beside a page, and the figure of the
//! first visit into its `index.html`; `-- docs FOLDER` writes the manual's chart of a prediction. `cargo xtask` calls both.

use ringside_core::Span;
use ringside_scene::staleness::{Curve, Panel};
use ringside_scene::{
    Board, Opening, Point, Presentation, Selection, Size, StageView, Story, View, Waypoint, figure, narrate,
    staleness, svg,
};
use ringside_sim::delay::Preset;
use ringside_sim::lesson::Spot;
use ringside_sim::predict::{Coordinator, Latency, Model, Prediction};
use ringside_sim::scenario::{PLAYGROUND, builtin, builtins};
use ringside_sim::{Delay, Recording, ScenarioFile};
use std::cmp::Ordering;
use std::error::Error;
use std::fs;
use std::path::{Path, PathBuf};

/// The room in which a lesson's still is drawn. The index shows it at half that size.
const CARD: Size = Size { width: 400.0, height: 280.0 };

/// The stage on a phone and in a window, and the ring's panel beside the latter.
const PHONE: Size = Size { width: 390.0, height: 405.0 };
const WINDOW: Size = Size { width: 766.0, height: 410.0 };
const PANEL: Size = Size { width: 276.0, height: 200.0 };

/// The figures of the recap: the name, the scenario, the view and the size of each. They are printed at that size.
const RECAP: [(&str, &str, &str, &str); 3] = [
    ("ring", include_str!("recap/ring.toml"), "ring", "340x270"),
    ("overlap", include_str!("recap/paths.toml"), "overlap", "300x170"),
    ("paths", include_str!("recap/paths.toml"), "sequence", "700x240"),
];

fn main() -> Result<(), Box<dyn Error>> {
    let mut arguments = std::env::args().skip(1);
    let (what, folder) = (arguments.next(), arguments.next().map(PathBuf::from));
    match (what.as_deref(), folder) {
        (Some("page"), Some(folder)) => page(&folder),
        (Some("docs"), Some(folder)) => Ok(fs::write(folder.join("predict.svg"), prediction())?),
        _ => Err("usage: figures page|docs FOLDER".into()),
    }
}

fn page(folder: &Path) -> Result<(), Box<dyn Error>> {
    fs::create_dir_all(folder.join("figures/cards"))?;
    for (name, text) in builtins() {
        let mut recording = Recording::open(ScenarioFile::parse(text)?, Vec::new());
        fs::write(folder.join("figures").join(format!("{name}.svg")), figure::of(&mut recording))?;
        if !recording.file().takeaways().is_empty() {
            fs::write(folder.join("figures/cards").join(format!("{name}.svg")), card(&mut recording)?)?;
        }
    }
    fs::create_dir_all(folder.join("figures/recap"))?;
    for (name, text, view, size) in RECAP {
        let (mut request, _) = figure::Request::of_file(text.as_bytes())?;
        request.set("view", view)?;
        request.set("size", size)?;
        let svg = request.svg(&mut Recording::open(ScenarioFile::parse(text)?, Vec::new()))?;
        fs::write(folder.join("figures/recap").join(format!("{name}.svg")), svg)?;
    }
    let index = folder.join("index.html");
    let html = first_visit(&fs::read_to_string(&index)?)?;
    Ok(fs::write(index, html)?)
}

/// The still of a lesson in the index: the last stop with a view that is still clear at that size, or else the ring at the
/// last comparison or at the figure's moment.
fn card(recording: &mut Recording) -> Result<String, String> {
    let point = figure::moment(recording);
    recording.run_to_end();
    let spots =
        recording.scenario().lesson.as_ref().map(|lesson| lesson.spots(recording)).unwrap_or_default();
    let (file, stops) = (recording.file(), || spots.iter().copied().enumerate().rev());
    let own = stops().find_map(|(number, spot)| {
        let shown = StageView::named(file.view_at(number)?)?;
        (![StageView::RING, StageView::VERSIONS].contains(&shown)).then_some((shown, spot?))
    });
    let compared = stops().find_map(|(number, spot)| file.versus_at(number).and(spot));
    let (shown, spot) = own.unwrap_or((StageView::RING, compared.unwrap_or(point)));
    still(recording, shown, spot)
}

fn still(recording: &Recording, shown: StageView, Spot { position, at }: Spot) -> Result<String, String> {
    let (snapshot, selection) = (recording.snapshot(position), Selection::default());
    let view = View { recording, snapshot: &snapshot, position, now: at, selection: &selection };
    let mut bare = Presentation::default();
    bare.bare = true;
    let (marks, size) =
        Story::of(recording).show(&view, false, |scene| shown.draw(&scene.presented(bare), CARD))?;
    Ok(svg::for_both_themes(&marks, size, &recording.scenario().title))
}

/// The page with what a first visit sees in the places of its `{{names}}`.
fn first_visit(html: &str) -> Result<String, Box<dyn Error>> {
    let mut recording =
        Recording::open(ScenarioFile::parse(builtin(PLAYGROUND).ok_or("it is built in")?)?, Vec::new());
    recording.run_to_end();
    let steps = opening_steps(&recording)?;
    let (first, later) = steps.split_first().ok_or("the opening has no steps")?;
    let template = |Step { small_figures: [figure, _], panel, sentence, path, .. }: &Step| {
        format!(
            "<template class=\"step\"><p>{sentence}</p><div>{figure}</div><div>{panel}</div><div>{path}</div></template>\n"
        )
    };
    // The figures of one size follow each other, since gzip finds what they share only within 32 kB.
    let wide = |step: &Step| format!("<template class=\"wide-step\">{}</template>\n", step.small_figures[1]);
    let known = [
        ("figure", first.figure.clone()),
        ("sentence", first.sentence.clone()),
        ("panel", first.panel.clone()),
        ("path", first.path.clone()),
        ("steps", later.iter().map(template).chain(later.iter().map(wide)).collect()),
    ];
    let filled = known
        .iter()
        .fold(html.to_owned(), |html, (name, words)| html.replace(&format!("{{{{{name}}}}}"), words));
    if let Some(at) = filled.find("{{") {
        return Err(format!(
            "index.html: nobody knows {}",
            filled[at..].chars().take(20).collect::<String>()
        )
        .into());
    }
    Ok(filled)
}

/// R = 2, W = 1 against R = 1, W = 2: which is fresher depends on who coordinates.
fn prediction() -> String {
    let predict = |r, w, coordinator| {
        let latency = Latency::all(Delay::Preset(Preset::LnkdDisk));
        let model = Model::new(3, r, w, latency, coordinator).expect("quorums of three");
        Prediction::of(model, 100_000, 0)
    };
    let size = Size { width: 800.0, height: 300.0 };
    let half = Size { width: 400.0, ..size };
    let panels = [
        ("The coordinator is no replica", Coordinator::Outside, 0.0),
        ("The coordinator is a random replica", Coordinator::Replica, 400.0),
    ];
    let marks = panels.into_iter().flat_map(|(title, coordinator, left)| {
        let (reads, writes) = (predict(2, 1, coordinator), predict(1, 2, coordinator));
        let curves = [
            Curve { prediction: &reads, name: "R = 2, W = 1", dashed: false },
            Curve { prediction: &writes, name: "R = 1, W = 2", dashed: true },
        ];
        let panel = Panel { title, curves: &curves, until: Span::from_millis(15), from_percent: 60 };
        staleness::panel(&panel, Point::new(left, 0.0), half)
    });
    let title = "How many reads are fresh, up to 15 ms after a write, N = 3, on spinning disks. With a coordinator that \
                 is no replica, R = 2, W = 1 is fresher from the beginning: 76 % against 71 %. With a replica as \
                 coordinator it begins lower, 68 % against 70 %, and overtakes R = 1, W = 2 soon after 1 ms.";
    svg::for_both_themes(&marks.collect::<Vec<_>>(), size, title)
}

/// A step of the opening, as HTML.
struct Step {
    figure: String,
    /// The figure on two boards only, since a visit downloads those of all steps. static/styles/first.css chooses between them.
    small_figures: [String; 2],
    panel: String,
    sentence: String,
    path: String,
}

/// The steps that `static/first.js` shows until the wasm has loaded.
fn opening_steps(recording: &Recording) -> Result<Vec<Step>, String> {
    let opening = Opening::of(recording).ok_or("a first visit plays a put")?;
    let mut ahead = recording.clone();
    // The nodes gossip on after the end of the run.
    ahead.run_on(200);
    let mut with_get =
        ahead.branch(ahead.position_at(opening.get_at()), opening.get_at(), opening.get().clone())?;
    with_get.run_to_end();
    let get = Waypoint::of_path(&with_get, with_get.trace().ops().last().ok_or("the get was sent")?);
    let mut steps: Vec<Step> = opening.put().iter().map(|step| step_at(recording, *step)).collect();
    steps.extend(get.iter().map(|step| step_at(&with_get, *step)));
    steps.last_mut().ok_or("the opening has no steps")?.sentence = sentence(&Opening::invitation());
    Ok(steps)
}

fn step_at(recording: &Recording, step: Waypoint) -> Step {
    let Spot { position, at } = step.spot();
    let (snapshot, selection) = (recording.snapshot(position), Selection::default());
    let view = View { recording, snapshot: &snapshot, position, now: at, selection: &selection };
    let title = &recording.scenario().title;
    Story::of(recording).show_step(&view, step, |scene| {
        let scene = &Opening::present(scene);
        let caption = Opening::introduction(scene).or_else(|| Opening::caption(scene));
        let apart = &scene.presented(Presentation::default().with_panel_apart(true));
        let all = |scene| figure::inline_scene(scene, title, &Board::ALL[..Board::ALL.len() - 1]);
        Step {
            figure: all(scene) + &all(apart),
            small_figures: [
                figure::inline_for(scene, title, PHONE),
                figure::inline_for(apart, title, WINDOW),
            ],
            panel: figure::inline_panel(apart, PANEL),
            sentence: sentence(&caption.unwrap_or_else(|| scene.caption())),
            path: scene.path_of_subject().map(|path| path_list(&path)).unwrap_or_default(),
        }
    })
}

fn sentence(caption: &narrate::Sentence) -> String {
    format!("<b>{}</b> {}", svg::escape(&caption.lead), svg::escape(&caption.rest))
}

/// The path, as web/src/components/stage/request_path.rs renders it.
fn path_list(path: &ringside_scene::Path) -> String {
    let line = |(index, words): (usize, &String)| {
        let state = match index.cmp(&path.current) {
            Ordering::Less => "",
            Ordering::Equal => " aria-current=\"step\"",
            Ordering::Greater => " class=\"ahead\"",
        };
        format!("<li{state}><button type=\"button\"><span>{}</span></button></li>", svg::escape(words))
    };
    let lines: String = path.lines.iter().enumerate().map(line).collect();
    let title = path.title;
    format!("<div class=\"path-room\"><h2>{title}</h2><ol class=\"path\">{lines}</ol></div>")
}
