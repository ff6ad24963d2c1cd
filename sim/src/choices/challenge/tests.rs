use super::*;
use crate::model::scenario::ScenarioFile;
use crate::share::link::FileLink;

const FILE: &str = r#"ringside = 1
cluster = { r = 1, w = 1, quorum = "strict" }
step = [{ put = { id = "w", key = "k", value = "v" } }, { get = { id = "r", key = "k" } }]
[challenge]
tune = ["w", "r"]
solution = "r=2 w=2"
because = "They overlap."
[[challenge.need]]
text = "Answers"
op = ["w", "r"]
outcome = "ok"
[[challenge.need]]
text = "Fresh"
claim = "fresh-reads"
"#;

fn changed(old: &str, new: &str) -> Result<ScenarioFile, String> {
    assert!(FILE.contains(old), "{old}");
    ScenarioFile::parse(&FILE.replace(old, new)).map_err(|error| error.to_string())
}

#[test]
fn it_survives_files_and_links_and_changes_no_run() {
    let digest = |file: &ScenarioFile| {
        let mut run = crate::recording::Recording::open(file.clone(), Vec::new());
        run.run_to_end();
        run.digest()
    };
    let plain = ScenarioFile::parse(FILE.split("[challenge]").next().unwrap()).unwrap();
    for file in [
        changed("", ""),
        changed("\"r=2 w=2\"", "'None'"),
        changed("[\"w\", \"r\"]\nout", "'r'\nat = '1s'\nout"),
    ] {
        let file = file.unwrap();
        assert!(file.challenge().is_some());
        assert_eq!(ScenarioFile::parse(&file.to_toml()).as_ref(), Ok(&file));
        assert_eq!(
            FileLink::parse(&FileLink::to(file.clone()).to_text()).unwrap().file,
            file.with_named_vias()
        );
        assert_eq!(digest(&file), digest(&plain));
        assert_eq!(file.edited(|scenario| scenario.steps.clear()).challenge(), None, "its requests are gone");
    }
    let built_in = ScenarioFile::parse(crate::format::builtin::builtin("design-cart").unwrap()).unwrap();
    let link = FileLink::to(built_in.clone()).to_text();
    assert!(link.len() < 200, "its texts stay in the file: {link}");
    assert_eq!(FileLink::parse(&link).unwrap().file, built_in);
}

#[test]
fn a_mistake_has_its_place_and_says_what_would_be_right() {
    for (old, new, expected) in [
        ("tune = [\"w\", \"r\"]", "tune = ['w', 'vnodes']", "5:14: \"tune\" must be \"n\" or \"r\""),
        ("tune = [\"w\", \"r\"]", "tune = []", "5:8: \"tune\" is empty"),
        ("r=2 w=2", "r=4", "6:12: solution: "),
        ("r=2 w=2", "n=4 r=4", "the reader cannot change \"n\", only r, w"),
        ("r=2 w=2", "quorum=sloppy", "6:12: solution: the reader cannot change \"quorum\""),
        ("because = \"They overlap.\"", "", "because"),
        ("op = [\"w\", \"r\"]", "op = ['w', 'x']", "10:12: no operation is called \"x\""),
        ("op = [\"w\", \"r\"]", "op = []", "10:6: \"op\" must be"),
        ("text = \"Fresh\"", "text = ' '", "13:8: "),
        ("fresh-reads", "fresh", "14:9: there is no property"),
        (
            "{ get = { id",
            "{ set.r = 1 }, { get = { id",
            "5:14: the reader cannot choose \"r\", since a step sets it",
        ),
        ("[challenge]", "lesson.stop = [{ at = '1ms' }]\n[challenge]", "either a lesson or a challenge"),
    ] {
        let error = changed(old, new).expect_err(new);
        assert!(error.contains(expected), "{new}: {error}");
    }
}

#[test]
fn the_check_finds_each_kind_of_wrong_challenge() {
    let check = |old, new| Trial::new(&changed(old, new).unwrap()).and_then(|trial| trial.check());
    assert_eq!(check("", ""), Ok(()));
    for (old, new, expected) in [
        ("r = 1, w = 1", "r = 3, w = 1", "already meet every need"),
        (
            "r=2 w=2",
            "r=2",
            "the solution r=2 w=1 does not meet the need \"Fresh\": it holds, but is not guaranteed",
        ),
        ("r=2 w=2", "none", "the solution is \"none\", but r=1 w=3 meets every need"),
        ("{ get = { id", "{ at = '9h', get = { id", "the story takes more than 20,000 events"),
    ] {
        let error = check(old, new).expect_err(new);
        assert!(error.contains(expected), "{new}: {error}");
    }
}

#[test]
fn a_lower_n_lowers_r_and_w_and_datacenters_have_levels() {
    let file = changed("tune = [\"w\", \"r\"]", "tune = ['n', 'r', 'w']").unwrap();
    let solution = file.challenge().unwrap().solution.clone().unwrap();
    assert_eq!(solution.with(Tunable::N, "1", file.setup()).unwrap().to_string(), "n=1 r=1 w=1");
    let implied = Design::parse(
        "n=1 quorum=sloppy",
        &[Tunable::N, Tunable::Quorum],
        &changed("r = 1, w = 1", "hinted_handoff = false").unwrap(),
    );
    assert_eq!(implied.unwrap().to_string(), "n=1 quorum=sloppy");
    assert!(solution.with(Tunable::R, "4", file.setup()).is_err());
    assert_eq!(solution.all(file.setup()).len(), 1 + 4 + 9 + 16 + 25);

    let text = FILE.replace("r = 1,", "datacenters = { east = ['A', 'B'], west = ['C'] }, r = 'local-one',");
    let file = ScenarioFile::parse(&text.replace("r=2 w=2", "r=quorum w=QUORUM")).unwrap();
    let trial = Trial::new(&file).unwrap();
    assert_eq!((trial.start().to_string().as_str(), trial.check()), ("r=local-one w=1", Ok(())));
    assert!(trial.start().all(file.setup()).iter().all(|design| trial.attempt(design).is_ok()));
}

#[test]
fn solutions_are_listed_unless_there_are_too_many_choices() {
    let count = |nodes: u32| {
        let text =
            FILE.replace("r = 1,", &format!("nodes = {nodes}, r = 1,")).replace("tune = [", "tune = ['n', ");
        Trial::new(&ScenarioFile::parse(&text).unwrap()).unwrap().solutions().map(|all| all.len())
    };
    assert_eq!([3, 16].map(count), [Some(1 + 3 + 6), None]);
}

#[test]
fn no_solution_is_checked_only_up_to_a_limit() {
    let check = |cluster: &str| {
        let text = FILE.replace("r = 1,", &format!("{cluster}, r = 1,")).replace("tune = [", "tune = ['n', ");
        Trial::new(&ScenarioFile::parse(&text.replace("r=2 w=2", "none")).unwrap())
            .unwrap()
            .check()
            .unwrap_err()
    };
    assert_eq!(
        check("nodes = 16"),
        "the solution \"none\" cannot be checked: the reader has 1,496 choices of settings, and at most 1,000 are tried; \
         tune fewer settings, or use fewer nodes"
    );
    let large_ring = check("nodes = 13, vnodes = 1024");
    assert!(
        large_ring.contains("its 819 choices of settings take more than 5,000,000 events"),
        "{large_ring}"
    );
}
