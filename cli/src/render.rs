//! `ringside render`: a moment of a run as a figure for a document, or its story as an animation.

mod fonts;
mod gif;
mod png;
mod scripts;

use crate::failure::Failure;
use crate::text::escaped;
use crate::{input, options, output, print};
use ringside_scene::StageView;
use ringside_scene::figure::Request;
use ringside_sim::{Recording, ScenarioFile};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

const NOTES: &str = "\
The file's #:player lines give the defaults of these options.
Without --at, the figure shows the main event of the run or of the view, such as a violation, a repair or a join.
Without --view, it uses the view that shows that moment best; with --at, cluster if there are datacenters, else ring.
An SVG without --size and --theme fits any size and follows its reader's theme. It is the still for
<ringside-player figure=\"FIGURE.svg\">.
A GIF plays the story with its captions, up to --at or to its outcome. It is 720x450 unless --size says otherwise.";

/// Draw a moment of a run as an SVG or a PNG, or its story as a GIF
#[derive(Debug, clap::Args)]
#[command(after_help = NOTES)]
pub(crate) struct Options {
    #[arg(help = input::HELP, value_parser = options::path())]
    file: PathBuf,
    /// The moment, such as 120ms, 1.5s or end [default: the main event]
    #[arg(long, value_name = "TIME")]
    at: Option<String>,
    /// Where a sequence diagram begins, such as 120ms
    #[arg(long, value_name = "TIME")]
    from: Option<String>,
    #[arg(long, help = format!("One of {}", StageView::names().replace(" merkle", "\nmerkle")))]
    view: Option<String>,
    /// Also draw the same steps under other settings, such as "r=2 w=2"
    #[arg(long, value_name = "KEYS")]
    versus: Vec<String>,
    /// The label of the case to draw, if the file has cases [default: the first]
    #[arg(long, value_name = "LABEL", conflicts_with = "versus")]
    case: Option<String>,
    /// Leave out generated headlines, counters, legends and captions
    #[arg(long, value_name = "false", num_args = 0..=1, require_equals = true, default_missing_value = "true")]
    bare: Option<String>,
    /// Draw the scenario's title above the picture
    #[arg(long, value_name = "false", num_args = 0..=1, require_equals = true, default_missing_value = "true")]
    heading: Option<String>,
    /// What to leave out: positions, timestamps, vectors, tally, late, background, baseline
    #[arg(long, value_name = "LIST")]
    hide: Vec<String>,
    /// The member that the Gossip view is about
    #[arg(long, value_name = "NAME")]
    node: Option<String>,
    /// The length of a GIF, such as 8s
    #[arg(long, value_name = "TIME")]
    duration: Option<String>,
    /// Your own text below the picture, in inline Markdown
    #[arg(long, value_name = "TEXT")]
    caption: Option<String>,
    #[arg(
        long,
        conflicts_with = "out",
        help = "Instead of the figure, print a [words] table with each label that it uses"
    )]
    words: bool,
    /// Either light or dark
    #[arg(long)]
    theme: Option<String>,
    /// Width and height in pixels, such as 640x480; or only the width, such as 640
    #[arg(long)]
    size: Option<String>,
    /// FIGURE.svg, FIGURE.png, STORY.gif, or - for an SVG on standard output [default: -]
    #[arg(long, value_name = "FILE", value_parser = options::path())]
    out: Option<PathBuf>,
}

pub(crate) fn run(options: Options) -> Result<ExitCode, Failure> {
    let Options {
        file,
        at,
        from,
        view,
        versus,
        case,
        bare,
        heading,
        hide,
        node,
        duration,
        caption,
        words,
        theme,
        size,
        out,
    } = options;
    let out = output::file("--out", out.as_deref(), &file)?;
    let format = out.map_or(Ok(Format::Svg), Format::of)?;
    if duration.is_some() && format != Format::Gif {
        eprintln!("warning: --duration is the length of a GIF, and this is a still");
    }
    let bytes = input::scenario_bytes(&file)?;
    let (mut request, scenario) =
        Request::of_file(&bytes).map_err(|error| input::invalid(&file, &bytes, &error))?;
    let given = [
        ("at", at),
        ("from", from),
        ("view", view),
        ("versus", options::joined(&versus)),
        ("case", case),
        ("bare", bare),
        ("heading", heading),
        ("hide", options::joined(&hide)),
        ("node", node),
        ("duration", duration),
        ("caption", caption),
        ("theme", theme),
        ("size", size),
    ];
    for (name, value) in given {
        value
            .map_or(Ok(()), |value| request.set(name, &value))
            .map_err(|why| Failure::usage(format!("--{why}")))?;
    }
    request.single = format == Format::Png;
    let scenario = input::parsed(&file, scenario)?;
    if words {
        return print(&request.words(&scenario).map_err(Failure::usage)?);
    }
    let svg = || draw(&request, &scenario);
    let Some(out) = out else { return print(&svg()?) };
    let density = if request.width().is_some() { png::Density::Single } else { png::Density::Double };
    let written = match format {
        Format::Svg => std::fs::write(out, svg()?),
        Format::Png => std::fs::write(out, png::encode(&svg()?, density, &scenario.look().lang)?),
        Format::Gif => output::replace(out, &gif::encode(&request, &scenario)?),
    };
    written.map_err(|error| {
        Failure::usage(format!("{}: this cannot be written: {error}", out.to_string_lossy()))
    })?;
    Ok(ExitCode::SUCCESS)
}

/// The figure as an SVG file. Its warnings go to standard error.
fn draw(request: &Request, scenario: &ScenarioFile) -> Result<String, Failure> {
    let mut recording = Recording::open(scenario.clone(), Vec::new());
    let drawn = request.svg(&mut recording);
    let svg = drawn.map_err(if recording.is_cut_short() { Failure::Incomplete } else { Failure::Usage })?;
    for warning in request.warnings(&mut recording).map_err(Failure::usage)? {
        eprintln!("warning: {}", escaped(&warning));
    }
    Ok(svg)
}

#[derive(Clone, Copy, PartialEq)]
enum Format {
    Svg,
    Png,
    Gif,
}

impl Format {
    /// A name without an extension, such as `/dev/stdout`, gets an SVG.
    fn of(out: &Path) -> Result<Self, Failure> {
        let why = match out.extension().map(|end| end.to_string_lossy().to_lowercase()).as_deref() {
            None | Some("svg") => return Ok(Self::Svg),
            Some("png") => return Ok(Self::Png),
            Some("gif") => return Ok(Self::Gif),
            Some("html" | "htm") => {
                "an HTML file needs the player of the npm package; use: ringside-player render".to_owned()
            }
            Some("pdf") => {
                "a PDF is made from an SVG; write a.svg, then run: inkscape a.svg -o a.pdf".to_owned()
            }
            Some(other) => format!(".{other} is not a supported format; end the name in .svg, .png or .gif"),
        };
        Err(Failure::usage(format!("--out {}: {why}", out.display())))
    }
}
