//! The layers inside `sim`, `scene` and `player`: a module imports only from the layers below it, and by the real paths.

use std::path::Path;

use super::{files, is_rust, read, root};

struct Crate {
    name: &'static str,
    /// The modules, from the bottom up. Those of one layer may import from each other.
    layers: &'static [&'static [&'static str]],
    /// The types that the crate's root defines. Its other names are re-exports for other crates.
    of_the_root: &'static [&'static str],
}

const SIM: Crate = Crate {
    name: "sim",
    layers: &[
        &["support"],
        &["model"],
        &["format"],
        &["history"],
        &["world"],
        &["recording"],
        &["check"],
        &["choices"],
        &["analysis"],
        &["share"],
        &["import"],
        &["lib"],
    ],
    of_the_root: &[],
};

const SCENE: Crate = Crate {
    name: "scene",
    layers: &[
        &["facts"],
        &["draw", "narration"],
        &["story"],
        &["inspect", "views"],
        &["compare", "svg"],
        &["figure"],
        &["lib", "testing"],
    ],
    of_the_root: &["Selection", "Size", "View"],
};

const PLAYER: Crate = Crate {
    name: "player",
    layers: &[
        &["refusal"],
        &["status"],
        &["run"],
        &["playback"],
        &["stage"],
        &["deck"],
        &["activity"],
        &["scenes"],
        &["actions"],
        &["history"],
        &["intent"],
        &["session"],
        &["press"],
        &["animation", "excerpt"],
        &["lib"],
    ],
    of_the_root: &[],
};

/// A source file without its tests and comments.
struct Source {
    /// Its path below `src/`.
    file: String,
    code: String,
}

impl Source {
    fn new(file: &str, text: &str) -> Self {
        let code = text.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default();
        let lines: Vec<&str> = code.lines().filter(|line| !line.trim_start().starts_with("//")).collect();
        Self { file: file.to_owned(), code: lines.join("\n") }
    }

    /// The segments of its module's path.
    fn module(&self) -> Vec<&str> {
        self.file.trim_end_matches(".rs").split('/').filter(|name| *name != "mod").collect()
    }

    /// Each path that it takes from its own crate, from the crate's root, and whether a `pub use crate::…` only passes it on.
    fn paths(&self) -> Vec<(Vec<String>, bool)> {
        let starts = self.code.match_indices("crate::").chain(self.code.match_indices("super::"));
        let mut all = Vec::new();
        for (at, _) in starts.filter(|(at, _)| !self.code[..*at].ends_with("::")) {
            let is_passed_on = self.code[..at].ends_with("pub use ") && self.code[at..].starts_with("crate");
            for path in leaves(&mut &self.code[at..]) {
                let ups = path.iter().take_while(|name| *name == "super").count();
                let module = self.module();
                let base = if ups == 0 { &[][..] } else { &module[..module.len() - ups] };
                let path = base.iter().map(ToString::to_string).chain(path.into_iter().skip(ups.max(1)));
                all.push((path.collect(), is_passed_on));
            }
        }
        all
    }
}

/// Reads a path, which may end in a group such as `a::{b, c::d}`, and returns the segments of each path in it.
fn leaves(text: &mut &str) -> Vec<Vec<String>> {
    *text = text.trim_start();
    if let Some(group) = text.strip_prefix('{') {
        *text = group;
        let mut all = Vec::new();
        while !text.trim_start().starts_with('}') {
            all.extend(leaves(text));
            // What is left of an entry is a `*`, an alias or the comma.
            *text = text.trim_start_matches(|letter| !",}".contains(letter)).trim_start_matches(',');
        }
        *text = &text.trim_start()[1..];
        return all;
    }
    let (name, rest) =
        text.split_at(text.find(|it: char| !it.is_alphanumeric() && it != '_').unwrap_or(text.len()));
    *text = rest;
    let Some(rest) = rest.strip_prefix("::") else { return vec![vec![name.to_owned()]] };
    *text = rest;
    leaves(text).into_iter().map(|path| [vec![name.to_owned()], path].concat()).collect()
}

impl Crate {
    /// Its source files, without those that have only tests.
    fn sources(&self) -> Vec<Source> {
        let folder = root().join(self.name).join("src");
        let name = |file: &Path| {
            file.strip_prefix(&folder).expect("it is in the folder").to_string_lossy().replace('\\', "/")
        };
        let all = files(&folder).filter(|file| is_rust(file));
        let all = all.map(|file| Source::new(&name(&file), &read(&file).replace('\r', "")));
        all.filter(|source| !source.module().contains(&"tests")).collect()
    }

    fn layer(&self, module: &str) -> Option<usize> {
        self.layers.iter().position(|modules| modules.contains(&module))
    }

    /// What is wrong with the imports of these files. A `pub use crate::…` offers an item of a lower layer to other crates.
    fn mistakes(&self, sources: &[Source]) -> Vec<String> {
        let mut offered: Vec<Vec<String>> = Vec::new();
        for source in sources {
            let module: Vec<String> = source.module().into_iter().map(str::to_owned).collect();
            let passed_on = source.paths().into_iter().filter(|(_, is_passed_on)| *is_passed_on);
            let from_elsewhere = passed_on.filter(|(path, _)| !path.starts_with(&module));
            offered.extend(from_elsewhere.map(|(path, _)| [&module[..], &path[path.len() - 1..]].concat()));
        }
        let mut found = Vec::new();
        for source in sources {
            let module = source.module()[0];
            let own =
                self.layer(module).unwrap_or_else(|| panic!("add `{module}` to the layers of {}", self.name));
            for (path, _) in source.paths() {
                let is_re_export = module != "lib" && offered.iter().any(|offer| path.starts_with(offer));
                let mistake = match self.layer(&path[0]) {
                    _ if self.of_the_root.contains(&path[0].as_str()) => continue,
                    Some(layer) if layer > own => "from a higher layer",
                    Some(_) if !is_re_export => continue,
                    _ => "through a re-export; use its real path",
                };
                found.push(format!(
                    "{}/src/{} imports `{}` {mistake}",
                    self.name,
                    source.file,
                    path.join("::")
                ));
            }
        }
        found
    }
}

#[test]
fn every_file_imports_from_lower_layers_by_their_real_paths() {
    let found: Vec<String> = [SIM, SCENE, PLAYER].iter().flat_map(|it| it.mistakes(&it.sources())).collect();
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn no_view_imports_from_another_and_their_common_parts_from_none() {
    let sources = SCENE.sources();
    let is_view = |source: &&Source| source.code.contains("const ROW: Row");
    let mut views: Vec<&str> = sources.iter().filter(is_view).map(|source| source.module()[1]).collect();
    views.dedup();
    assert!(views.len() >= 10, "{views:?}");
    // The table of views and the captions choose among the views.
    for source in sources.iter().filter(|source| source.file != "views/captions.rs") {
        let ["views", own, ..] = source.module()[..] else { continue };
        let is_of_another = |path: &Vec<String>| matches!(&path[..], [first, view, ..] if first == "views" && view != own && views.contains(&&**view));
        let found = source.paths().into_iter().map(|(path, _)| path).find(is_of_another);
        assert_eq!(found, None, "{}: move it to `views::common`", source.file);
    }
}

#[test]
fn only_the_session_module_adds_methods_to_a_session() {
    let adding = PLAYER.sources().into_iter().filter(|source| source.code.contains("impl Session"));
    let mut modules: Vec<String> = adding.map(|source| source.module()[0].to_owned()).collect();
    modules.dedup();
    assert_eq!(modules, ["session"]);
}

#[test]
fn a_higher_layer_and_a_re_export_are_noticed() {
    let count = |of: Crate, file, text| of.mistakes(&[Source::new(file, text)]).len();
    assert_eq!(count(SCENE, "draw/parts.rs", "use crate::{Size, facts};"), 0);
    assert_eq!(count(SCENE, "draw/parts.rs", "use crate::views::ring;"), 1);
    assert_eq!(count(SCENE, "views/mod.rs", "use super::figure;"), 1);
    assert_eq!(count(SCENE, "views/ring/walk.rs", "use crate::{Mark, View, text};"), 2);
    assert_eq!(count(PLAYER, "playback/pace.rs", "use crate::run::Run; use super::Playback;"), 0);
    assert_eq!(count(PLAYER, "actions/seek.rs", "use crate::{run::{self, Run}, session as s};"), 1);
    assert_eq!(count(SIM, "model/look/mod.rs", "let run = super::super::recording::open();"), 1);
    assert_eq!(count(SIM, "world.rs", "// crate::check\n#[cfg(test)]\nmod tests { use crate::check; }"), 0);
}

#[test]
fn a_re_export_comes_from_a_lower_layer_and_is_only_for_other_crates() {
    let offers = || Source::new("import/mod.rs", "pub use crate::model::assumed::has_assumed_tokens;");
    assert_eq!(SIM.mistakes(&[offers()]), [""; 0]);
    let user = Source::new("import/status.rs", "use crate::import::has_assumed_tokens;");
    assert_eq!(SIM.mistakes(&[offers(), user]).len(), 1);
    assert_eq!(SIM.mistakes(&[Source::new("check/mod.rs", "pub use crate::choices::lesson;")]).len(), 1);
}
