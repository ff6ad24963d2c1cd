//! The element in React and Vue, which assign properties and own the DOM around it.

use std::process::Command;

use super::project::Project;
use super::reader::{PLAYERS, Reader};
use super::tools;

const VITE: &str = "vite@8.4.6";

#[test]
#[ignore = "needs dist/, Chromium and npm: see docs/contributing/testing.md"]
fn react() {
    check_app("react", "React", &[VITE, "react@19.3.1", "react-dom@19.3.1"]);
}

#[test]
#[ignore = "needs dist/, Chromium and npm: see docs/contributing/testing.md"]
fn vue() {
    check_app("vue", "Vue", &[VITE, "vue@3.5.49", "@vitejs/plugin-vue@6.1.2"]);
}

/// Each app has the manual's component, then a fence with buttons that edit and remove it.
fn check_app(name: &str, heading: &'static str, packages: &[&str]) {
    let vite = tools::npm_program(&tools::npm(name, packages), "vite");
    let app = Project::new(name, heading).with_package();
    app.run(Command::new(vite).args(["build", "--base", "./", "--outDir"]).arg(&app.out));
    let reader = Reader::at(&app.site.url(""));
    let page = &reader.page;

    reader.sees_figure(0);
    reader.waits_for(0, "player.getAttribute('step') === '2' && typeof player.step === 'function'");
    reader.waits_for(0, "!player.autoplay && !(await player.state()).playing");
    reader.takes_screenshot(heading);
    reader.plays(0);
    page.execute(&format!("{PLAYERS}[0].scenario = 'near-or-everywhere'"), &[]);
    reader.waits_for(0, "(await player.config()).nodes.includes('e1')");

    reader.waits_for(1, "(await player.config()).nodes === 4");
    page.button("Edit").click();
    reader.waits_for(1, "(await player.config()).nodes === 7");
    page.button("Remove").click();
    page.get("heading", "Removed").wait();
    page.wait_until("only the component's player is left", &format!("{PLAYERS}.length === 1"));
    page.assert_no_errors();
}
