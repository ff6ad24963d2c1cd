//! Parses a whole scenario file into a [`ScenarioFile`].

use super::action::Scope;
use super::edition::Edition;
use super::nodes::Nodes;
use super::step::{self, MAX_STEPS, Steps};
use super::{challenge, cluster, expect, lesson, look, network, ring, schema, typing};
use crate::model::limits::check_value;
use crate::model::scenario::{Expectation, Scenario, ScenarioFile};
use crate::model::setup::Setup;
use crate::model::vocabulary::names;
use crate::support::spelling::read::{Item, Read, Table, grouped, mistake};
use crate::support::spelling::text::quoted;
use crate::support::spelling::{ScenarioError, source};
use ringside_core::{Key, Value};
use std::sync::Arc;
use toml::de::DeTable;

impl Scenario {
    /// The longest scenario file, in bytes: 1 MiB.
    pub const MAX_BYTES: usize = source::MOST_BYTES;

    /// Reads a scenario file as [`ScenarioFile::parse`] does.
    ///
    /// ```
    /// use ringside_sim::Scenario;
    /// let scenario = Scenario::parse("ringside = 1\n[[step]]\nat = \"1ms\"\nget = { key = \"cart\" }").unwrap();
    /// assert_eq!(scenario.steps.len(), 1);
    ///
    /// let error = Scenario::parse("ringside = 1\n[cluster]\nnodse = 5").unwrap_err();
    /// assert_eq!(error.to_string(), "3:1: unknown key \"nodse\" in \"cluster\", did you mean \"nodes\"?");
    /// ```
    ///
    /// # Errors
    /// The first mistake found: where it is, what is wrong, and what would be right.
    pub fn parse(text: &str) -> Result<Self, ScenarioError> {
        ScenarioFile::parse(text).map(|file| Arc::unwrap_or_clone(file.scenario))
    }
}

impl ScenarioFile {
    /// Reads a file from its bytes: UTF-8, or UTF-16 with a byte order mark.
    ///
    /// # Errors
    /// As [`ScenarioFile::parse`]; also where the bytes are neither UTF-8 nor UTF-16.
    pub fn from_bytes(bytes: &[u8]) -> Result<Self, ScenarioError> {
        Self::parse(&source::file_text(bytes)?)
    }

    /// Reads a file, resolves every name and checks every limit. Any line ending will do, and a Markdown code fence around
    /// the file is ignored.
    ///
    /// # Errors
    /// The first mistake found: where it is, what is wrong, and what would be right.
    pub fn parse(text: &str) -> Result<Self, ScenarioError> {
        Self::parse_numbered(text).map(|(file, _)| file)
    }

    /// As [`ScenarioFile::parse`]. Also returns, for each step in the text, its index in [`Scenario::steps`]. A step about a
    /// rack or a datacenter becomes one for each node; its index is that of the last.
    ///
    /// # Errors
    /// As [`ScenarioFile::parse`].
    pub fn parse_numbered(text: &str) -> Result<(Self, Vec<usize>), ScenarioError> {
        source::check_size(text.as_bytes())?;
        let text = source::plain(text);
        let document = DeTable::parse(&text).map_err(|error| syntax(&text, &error))?;
        let document = Table::document(&text, document.get_ref());
        let edition = Edition::of(&document)?;
        document.check_keys(&names(&schema::file()))?;
        scenario(&document, edition)
    }
}

fn scenario(document: &Table<'_>, edition: Edition) -> Read<(ScenarioFile, Vec<usize>)> {
    let string = |name: &'static str| {
        document.get(name).map_or(Ok(String::new()), |item| item.string("a text").map(str::to_owned))
    };
    let mut setup = Setup::default();
    let raw_lesson = document.get("lesson").map(|item| lesson::raw(&item)).transpose()?;
    let mut actions = step::actions(&tables(document, "step", MAX_STEPS)?)?;
    actions.extend(raw_lesson.iter().flat_map(lesson::Raw::actions));
    let changes = step::MemberChanges::of(&actions)?;
    if let Some(item) = document.get("seed") {
        setup.seed = item.number(0..=i64::MAX.unsigned_abs())?;
    }
    cluster::cluster(document, edition, &mut setup, &changes)?;
    let data = data(document, &setup)?;
    let filler = filler(document, &setup)?;
    if let Some(item) = document.get("network") {
        (setup.network, setup.between) = network::network(&item, &setup)?;
    }
    let until = document.get("until").map(|item| item.span()).transpose()?;
    let (title, about) = (string("title")?, string("about")?);
    let (steps, written, expectations, needs, lesson) = {
        let nodes = Nodes::new(&setup);
        let Steps { all, written, mut ops } =
            step::steps(&tables(document, "step", MAX_STEPS)?, &setup, &nodes)?;
        let known = Scope { nodes: &nodes, ops: &ops };
        let items = tables(document, "expect", expect::MAX_EXPECTATIONS)?;
        let expectations = items.iter().map(|item| expect::expectation(item, &known));
        let expectations = expectations.collect::<Read<Vec<Expectation>>>()?;
        let needs = document.get("challenge").map(|item| challenge::needs(&item, &known)).transpose()?;
        let lesson = raw_lesson.as_ref().map(|raw| raw.read(&setup, &nodes, &mut ops)).transpose()?;
        (all, written, expectations, needs, lesson)
    };
    let mut scenario = Scenario {
        title,
        about,
        setup,
        data,
        filler,
        until,
        steps,
        expectations,
        lesson,
        ..Scenario::default()
    };
    scenario.look = look::read(document, &scenario)?;
    if let Some((item, needs)) = document.get("challenge").zip(needs) {
        scenario.challenge = Some(challenge::read(&item, needs, &scenario.clone().into())?);
    }
    Ok((scenario.into(), written))
}

fn data(document: &Table<'_>, setup: &Setup) -> Read<Vec<(Key, Value)>> {
    let Some(item) = document.get("data") else { return Ok(Vec::new()) };
    let entries = item.entries("a table such as { cart = \"milk\" }")?;
    if let Some((start, past)) = entries.get(Scenario::MAX_DATA) {
        return Err(past.key_error(*start, "\"data\" has at most 1,024 keys; \"filler\" adds more"));
    }
    if !entries.is_empty() {
        check_room(&item, setup)?;
    }
    let read = |(start, entry): (usize, Item<'_>)| {
        let value = entry.content("a value in quotes, such as \"milk\"")?;
        check_value(value).map_err(|why| entry.error(why))?;
        Ok((ring::key(&entry, start)?, Value::new(value)))
    };
    entries.into_iter().map(read).collect()
}

fn filler(document: &Table<'_>, setup: &Setup) -> Read<u32> {
    let Some(item) = document.get("filler") else { return Ok(0) };
    let keys = item.number(0..=Scenario::MAX_FILLER.into())?;
    if keys > 0 {
        check_room(&item, setup)?;
    }
    Ok(u32::try_from(keys).expect("it is at most MAX_FILLER"))
}

fn check_room(preloaded: &Item<'_>, setup: &Setup) -> Read<()> {
    if setup.has_replicas() {
        return Ok(());
    }
    Err(preloaded.error(
        "no node can hold this data: each datacenter has either no nodes or no replicas; give \"n\" a replica in one that has nodes",
    ))
}

/// The elements of an array of tables.
pub(super) fn tables<'t>(document: &Table<'t>, name: &'static str, most: usize) -> Read<Vec<Item<'t>>> {
    let Some(item) = document.get(name) else { return Ok(Vec::new()) };
    let items = item.list(format_args!("a list of tables: write [[{name}]], in two brackets, above each"))?;
    if let Some(past) = items.get(most) {
        let most = grouped(u64::try_from(most).unwrap_or(u64::MAX));
        return Err(
            past.error(format_args!("there are {} of \"{name}\"; at most {most} are allowed", items.len()))
        );
    }
    Ok(items)
}

/// The error of the TOML parser in one line, or its cause where that is known.
pub(super) fn syntax(text: &str, error: &toml::de::Error) -> ScenarioError {
    let span = error.span().unwrap_or(text.len()..text.len());
    if let Some(cause) = typing::cause(text, span.start) {
        return cause;
    }
    if error.message() == "duplicate key" {
        let key = quoted(text.get(span.clone()).unwrap_or_default());
        return mistake(
            text,
            span.start,
            format_args!("{key} is given a second time here; give each key once"),
        );
    }
    let message: Vec<&str> = error.message().lines().map(str::trim).collect();
    mistake(text, span.start, format_args!("this is not TOML: {}", message.join("; ")))
}
