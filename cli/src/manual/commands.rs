//! The commands in `docs/reference/command-line.md`, made from their help.

use super::{code, update};
use crate::grammar;
use clap::Arg;
use std::collections::BTreeSet;

/// What a command does, how it is called, and a table of its options.
fn section(name: &str) -> String {
    let mut grammar = grammar();
    grammar.build();
    let command = grammar.find_subcommand_mut(name).unwrap_or_else(|| panic!("there is no command {name}"));
    let about = command.get_about().expect("every command has help").to_string();
    let usage = command.render_usage().to_string();
    let usage: Vec<&str> = usage.trim_start_matches("Usage:").lines().map(str::trim).collect();
    let is_listed = |argument: &&Arg| argument.get_id() != "help" && !argument.is_hide_set();
    let rows: String = command.get_arguments().filter(is_listed).map(row).collect();
    let header = if rows.is_empty() { "" } else { "\n| argument | default | meaning |\n|---|---|---|\n" };
    format!("{about}.\n\n```text\n{}\n```\n{header}{rows}", usage.join("\n"))
}

fn row(argument: &Arg) -> String {
    let help = argument.get_help().expect("every argument has help").to_string();
    let help = help.split_whitespace().collect::<Vec<_>>().join(" ");
    // A default that is no plain value, such as "all cores", is part of the help's text.
    let (meaning, described) = help.split_once(" [default: ").unwrap_or((&help, "]"));
    let default = match argument.get_default_values().first() {
        Some(value) if argument.get_action().takes_values() => code(&value.to_string_lossy()),
        _ => described.trim_end_matches(']').to_owned(),
    };
    let name = argument.to_string().replace(['<', '>'], "");
    let meaning: Vec<String> = meaning.split(' ').map(with_code).collect();
    format!("| `{name}` | {default} | {}. |\n", meaning.join(" "))
}

/// Marks options and quoted texts as code. mdBook would print two hyphens as a dash, and make quotes curly.
fn with_code(word: &str) -> String {
    const QUOTES: [char; 2] = ['\'', '"'];
    let bare = word.trim_end_matches([',', ':', ';']);
    if bare.starts_with("--") {
        word.replace(bare, &code(bare))
    } else if bare.starts_with(QUOTES) || bare.ends_with(QUOTES) {
        word.replace(QUOTES, "`")
    } else {
        word.to_owned()
    }
}

#[test]
fn the_manual_has_every_command_as_its_help_has_it() {
    let sections: BTreeSet<String> = update("command-line.md", section).into_iter().collect();
    assert_eq!(sections, grammar().get_subcommands().map(|command| command.get_name().to_owned()).collect());
}
