//! The tutorial's commands, in an empty folder with its files. `tests/manual/` opens its web page.

use crate::command;
use std::fs;
use std::path::Path;

const TUTORIAL: &str = include_str!("../../../docs/start/tutorial.md");
const PICTURE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/figures/tutorial.svg");

fn blocks(language: &str) -> Vec<String> {
    let page = TUTORIAL.replace('\r', "");
    let opening = format!("```{language}\n");
    page.split(&opening).skip(1).map(|part| part.split_once("```").expect("it ends").0.to_owned()).collect()
}

#[test]
fn its_commands_print_and_draw_what_it_shows() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("tutorial");
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join("cart.toml"), &blocks("toml")[0]).unwrap();
    let consoles = blocks("console");
    assert_eq!(consoles.len(), 3);
    for console in consoles {
        let (line, shown) = console.split_once('\n').unwrap();
        let arguments: Vec<&str> = line.strip_prefix("$ ringside ").expect(line).split(' ').collect();
        let output = command(&arguments).current_dir(&folder).output().unwrap();
        assert!(output.status.success(), "{line}: {output:?}");
        let printed = String::from_utf8(output.stdout).unwrap();
        assert!(printed.starts_with(shown.trim_end_matches("…\n")), "{line}: {printed}");
    }
    let drawn = fs::read_to_string(folder.join("cart.svg")).unwrap();
    if std::env::var_os("RINGSIDE_WRITE").is_some() {
        fs::write(PICTURE, &drawn).unwrap();
    }
    assert!(fs::read_to_string(PICTURE).unwrap() == drawn, "{PICTURE} is outdated; set RINGSIDE_WRITE=1");
}

#[test]
fn its_web_page_has_the_same_scenario() {
    assert!(blocks("html")[0].contains(&format!("#:player tune=r\n{}</code>", blocks("toml")[0])));
}
