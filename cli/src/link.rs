//! `ringside link` and `ringside unlink`: from a scenario file to a share link, and back.

use crate::failure::Failure;
use crate::text::escaped;
use crate::{input, options, print};
use ringside_sim::ScenarioFile;
use ringside_sim::scenario::{builtin, decode};
use ringside_sim::share::copied;
use ringside_sim::share::link::FileLink;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

/// Print the share link of a scenario
#[derive(Debug, clap::Args)]
pub(crate) struct LinkOptions {
    #[arg(help = input::HELP, value_parser = options::path())]
    file: PathBuf,
    /// The URL of the page; without it, only the fragment #v1.… is printed
    #[arg(long, value_name = "URL")]
    base: Option<String>,
}

/// Print the scenario of a share link, with its manual actions as steps
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Quote the link: in a shell, # begins a comment. Text that a chat or mail added is ignored."
)]
pub(crate) struct UnlinkOptions {
    /// A whole URL, #v1.…, #s=NAME, or - for standard input
    link: OsString,
}

pub(crate) fn link(LinkOptions { file, base }: LinkOptions) -> Result<ExitCode, Failure> {
    let base = base.unwrap_or_default();
    if base.contains('#') || base.chars().any(|letter| letter.is_control() || letter == ' ') {
        let base = escaped(&base);
        return Err(Failure::usage(format!(
            "--base {base} is not a URL for a link: leave out spaces, and everything from # on"
        )));
    }
    let link = base + &FileLink::to(input::scenario(&file)?).to_text();
    let printed = print(&format!("{link}\n"))?;
    if link.len() > FileLink::LONG {
        eprintln!(
            "warning: this link has {} characters; some chats and mail programs cut links of more than {}, so send the file instead",
            link.len(),
            FileLink::LONG
        );
    }
    Ok(printed)
}

pub(crate) fn unlink(UnlinkOptions { link }: &UnlinkOptions) -> Result<ExitCode, Failure> {
    let text = if link == "-" {
        let file = Path::new(link);
        let bytes = input::bytes(file, "link")?;
        decode(&bytes).map_err(|error| input::invalid(file, &bytes, &error))?
    } else {
        link.to_string_lossy().into_owned()
    };
    print(&scenario(&text)?.to_toml())
}

/// The scenario of a link. Manual actions become steps.
fn scenario(text: &str) -> Result<ScenarioFile, Failure> {
    let fragment = copied::fragment(text);
    let named =
        fragment.split('&').find_map(|part| part.strip_prefix("s=").or_else(|| part.strip_prefix("topic=")));
    if let Some(name) = named {
        let file = builtin(name).ok_or_else(|| {
            let name: String = name.chars().take(40).flat_map(char::escape_debug).collect();
            Failure::usage(format!("link: there is no built-in scenario \"{name}\"; the page lists them"))
        })?;
        return ScenarioFile::parse(file).map_err(|error| Failure::usage(format!("link: {error}")));
    }
    let link = FileLink::parse(text).map_err(|error| Failure::usage(format!("link: {error}")))?;
    Ok(link.file.with_acts(&link.acts))
}
