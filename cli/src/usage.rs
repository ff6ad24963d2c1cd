//! How every command reads its arguments, and the wording of usage errors.

use crate::failure::Failure;
use crate::text::escaped;
use clap::Command;
use clap::error::{ContextKind, ErrorKind};
use std::error::Error;

/// Of a repeated option that is no list, the last wins, and an option's value may begin with `-`.
pub(crate) fn like_getopt(command: Command) -> Command {
    command.args_override_self(true).mut_args(|argument| {
        let takes_value = !argument.is_positional() && argument.get_action().takes_values();
        argument.allow_hyphen_values(takes_value)
    })
}

/// The message for an error in the arguments of `command`. Scripts read its first line, so that line is complete by
/// itself and does not depend on clap's wording.
pub(crate) fn explain(error: &clap::Error, command: &Command) -> Failure {
    let context =
        |kind| error.get(kind).map(|value| escaped(&value.to_string())).filter(|text| !text.is_empty());
    let name = command.get_name();
    let argument =
        context(ContextKind::InvalidArg).or(context(ContextKind::InvalidSubcommand)).unwrap_or_default();
    let option = argument.split(' ').next().unwrap_or_default();
    let message = match (error.kind(), error.source(), context(ContextKind::InvalidValue)) {
        (ErrorKind::ValueValidation, Some(cause), _) => cause.to_string(),
        (ErrorKind::MissingSubcommand | ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand, ..) => {
            format!("no command; {}", commands(command))
        }
        (ErrorKind::InvalidSubcommand | ErrorKind::UnknownArgument, ..) if command.has_subcommands() => {
            format!("'{argument}' is not a command; {}", commands(command))
        }
        (ErrorKind::UnknownArgument, ..) => {
            format!("'ringside {name}' does not know '{argument}'; see 'ringside {name} --help'")
        }
        (ErrorKind::MissingRequiredArgument, ..) => {
            format!("'ringside {name}' needs {}; see 'ringside {name} --help'", operand(name))
        }
        (ErrorKind::InvalidValue, _, None) => format!("missing argument for option '{option}'"),
        (ErrorKind::TooManyValues, _, value) => {
            format!("unexpected argument for option '{option}': \"{}\"", value.unwrap_or_default())
        }
        _ => return Failure::usage(error.to_string().trim_start_matches("error: ").trim_end()),
    };
    if (name, option) == ("render", "--format") {
        return Failure::usage(format!(
            "{message}\n  tip: the extension of --out chooses the format, as in --out figure.png"
        ));
    }
    // To clap, a one-letter option such as --r resembles most words with that letter.
    let similar_option = context(ContextKind::SuggestedArg).filter(|option| option.len() > "--r".len());
    match similar_option.or(context(ContextKind::SuggestedSubcommand)) {
        Some(similar) => {
            Failure::usage(format!("{message}\n  tip: did you mean {}?", similar.replace(", ", " or ")))
        }
        None => Failure::usage(message),
    }
}

fn commands(program: &Command) -> String {
    let names: Vec<&str> = program.get_subcommands().map(Command::get_name).collect();
    format!("the commands are: {} (see 'ringside --help')", names.join(", "))
}

fn operand(command: &str) -> &'static str {
    match command {
        "unlink" => "a LINK, in quotes",
        "import" => "a FILE with the output of nodetool status, or - for standard input",
        "completions" => "a SHELL, such as bash",
        _ => "a FILE, a scenario",
    }
}

/// Parses the arguments of one command.
#[cfg(test)]
pub(crate) fn parse<T: clap::Args>(args: &[&str]) -> Result<T, Failure> {
    let mut command = like_getopt(T::augment_args(Command::new("test").no_binary_name(true)));
    let parsed = command.try_get_matches_from_mut(args).and_then(|matches| T::from_arg_matches(&matches));
    parsed.map_err(|error| explain(&error, &command))
}
