//! The packed tarball, installed into an empty project outside the checkout. The project's files are in `tests/package/`.

use std::path::PathBuf;
use std::process::Command;
use std::{env, fs};

use ringside_scene::figure;
use ringside_sim::{Recording, ScenarioFile};
use ringside_tests::browser::{Site, root};

use super::project::{manual, run, snippets};
use super::reader::Reader;
use super::tools::install_player;

/// A temporary project, removed when dropped.
struct Consumer(PathBuf);

impl Consumer {
    fn new() -> Self {
        let project = Self(env::temp_dir().join(format!("ringside-consumer-{}", std::process::id())));
        fs::create_dir_all(&project.0).expect("the temporary directory is writable");
        for entry in fs::read_dir(root().join("tests/package")).expect("a folder") {
            let entry = entry.expect("an entry");
            fs::copy(entry.path(), project.0.join(entry.file_name())).expect("a file");
        }
        for (file, text) in snippets(&manual("reference/package.md"), "A cluster in JavaScript") {
            project.write(&file, &text);
        }
        project
    }

    fn write(&self, file: &str, text: &str) {
        fs::write(self.0.join(file), text).expect("the project is writable");
    }

    fn node(&self, script: &str) -> String {
        run(Command::new("node").arg(script).current_dir(&self.0))
    }

    /// Runs a script of a tool that `npm ci` installs in `web/package/`.
    fn tool(&self, script: &str, arguments: &[&str]) {
        let script = root().join("web/package/node_modules").join(script);
        run(Command::new("node").arg(script).args(arguments).current_dir(&self.0));
    }
}

impl Drop for Consumer {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
}

#[test]
#[ignore = "needs dist/, Chromium and npm: see docs/contributing/testing.md"]
fn the_tarball_works_in_node_typescript_and_vite() {
    let project = Consumer::new();
    let executable = install_player(&project.0);
    assert_eq!(project.node("example.mjs"), "ok milk\n");
    for tests in ["package.test.js", "copy.test.js", "forms.test.js"] {
        project.node(tests);
    }

    let file = root().join("static/scenarios/superseded/stale-read.toml");
    let scenario = ScenarioFile::from_bytes(&fs::read(&file).expect("a file")).expect("a scenario");
    let rendered = run(Command::new(executable).arg("render").arg(file));
    assert!(
        rendered == figure::of(&mut Recording::open(scenario, Vec::new())),
        "wasm and native figures differ"
    );

    project.write("results.ts", &project.node("results.js"));
    project.tool("typescript/bin/tsc", &["--strict"]);

    project.tool("vite/bin/vite.js", &["build", "--base", "./"]);
    let site = Site::start(&project.0.join("dist"), &[]);
    let reader = Reader::at(&site.url(""));
    reader.page.wait_until("the cluster has run", "document.title === 'put: ok'");
    reader.sees_figure(0);
    reader.plays(0);
    reader.page.wait_until("the player reports its steps", "document.body.dataset.position > 0");
    reader.page.assert_no_errors();

    // package.test.js has written it.
    reader.page.open_raw(&format!("file://{}", project.0.join("player.html").display()));
    reader.plays(0);
    reader.page.assert_no_errors();
}
