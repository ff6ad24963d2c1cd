//! `ringside render`: a moment of a run as a figure for a document.

mod png;

use crate::failure::Failure;
use crate::{input, options, output, print};
use ringside_core::{Span, Time};
use ringside_scene::figure::Request;
use ringside_scene::{Hues, Palette, Size, StageView, Theme};
use ringside_sim::Recording;
use ringside_sim::scenario::span;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

const NOTES: &str = "\
Without --at, the figure shows the point of the run or of the view, such as a violation, a repair or a join.
Without --view, it uses the view that shows that moment best; with --at, cluster if there are datacenters, else ring.
An SVG without --size and --theme fits any size and follows its reader's theme. It is the still for
<ringside-player figure=\"FIGURE.svg\">.";

/// Draw a moment of a run as an SVG or a PNG
#[derive(Debug, clap::Args)]
#[command(after_help = NOTES)]
pub(crate) struct Options {
    #[arg(help = input::HELP, value_parser = options::path())]
    file: PathBuf,
    /// The moment, such as 120ms or 1.5s
    #[arg(long, value_name = "TIME", value_parser = moment)]
    at: Option<Time>,
    #[arg(long, value_parser = view, help = format!("One of {}", StageView::names()))]
    view: Option<StageView>,
    /// Also draw the same steps under other settings, such as "r=2 w=2"
    #[arg(long, value_name = "KEYS")]
    versus: Option<String>,
    /// Either light or dark
    #[arg(long, value_parser = theme)]
    theme: Option<Theme>,
    /// Width and height in pixels, such as 640x480
    #[arg(long, value_parser = size)]
    size: Option<Size>,
    /// FIGURE.svg, FIGURE.png, or - for an SVG on standard output [default: -]
    #[arg(long, value_name = "FILE", value_parser = options::path())]
    out: Option<PathBuf>,
}

pub(crate) fn run(options: Options) -> Result<ExitCode, Failure> {
    let Options { file, at, view, versus, theme, size, out } = options;
    let out = output::file("--out", out.as_deref(), &file)?;
    let as_png = out.map_or(Ok(false), is_png)?;
    let mut recording = Recording::new(input::scenario(&file)?);
    let palette = theme.map(|theme| Palette { theme, hues: Hues::default() });
    let mut request = Request::default();
    (request.at, request.view, request.versus) = (at, view, versus);
    (request.palette, request.size, request.single) = (palette, size, as_png);
    let svg = request.svg(&mut recording).map_err(Failure::usage)?;
    let Some(out) = out else { return print(&svg) };
    let bytes = if as_png { png::encode(&svg, size, palette.unwrap_or_default())? } else { svg.into_bytes() };
    std::fs::write(out, bytes).map_err(|error| {
        Failure::usage(format!("{}: this cannot be written: {error}", out.to_string_lossy()))
    })?;
    Ok(ExitCode::SUCCESS)
}

/// A name without an extension, such as `/dev/stdout`, gets an SVG.
fn is_png(out: &Path) -> Result<bool, Failure> {
    match out.extension().map(|extension| extension.to_string_lossy().to_lowercase()).as_deref() {
        None | Some("svg") => Ok(false),
        Some("png") => Ok(true),
        Some(other) => Err(Failure::usage(format!(
            "--out {}: .{other} is not a supported format; end the name in .svg or .png",
            out.display()
        ))),
    }
}

fn moment(given: &str) -> Result<Time, Failure> {
    let span: Span = span(given).map_err(|why| Failure::usage(format!("--at: {why}")))?;
    Ok(Time::ZERO + span)
}

fn view(given: &str) -> Result<StageView, Failure> {
    StageView::named(given).ok_or_else(|| {
        let names = StageView::names();
        Failure::usage(format!("--view {} is not a view; the views are: {names}", given.escape_debug()))
    })
}

fn theme(given: &str) -> Result<Theme, Failure> {
    match given {
        "light" => Ok(Theme::Light),
        "dark" => Ok(Theme::Dark),
        _ => Err(Failure::usage(format!("--theme {} is neither light nor dark", given.escape_debug()))),
    }
}

fn size(given: &str) -> Result<Size, Failure> {
    let pixels = |text: &str| text.parse::<u32>().ok().filter(|pixels| (100..=10_000).contains(pixels));
    let both =
        given.split_once(['x', '×']).and_then(|(width, height)| Some((pixels(width)?, pixels(height)?)));
    let (width, height) = both.ok_or_else(|| {
        let given = given.escape_debug();
        Failure::usage(format!(
            "--size {given} is no size; one is written like 640x480, each from 100 to 10000"
        ))
    })?;
    Ok(Size { width: f64::from(width), height: f64::from(height) })
}
