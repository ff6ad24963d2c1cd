use super::changed::{encoded, version_of};
use super::*;
use crate::analysis::explore::draw;
use crate::model::act::{Act, Carried, Operation, OperationKind};
use crate::model::scenario::Step;
use crate::model::setup::Setup;
use crate::recording::Recording;
use crate::support::rng::{Purpose, Rng};
use proptest::prelude::*;
use ringside_core::Span;
use ringside_core::{Key, NodeId, Value};

fn lesson(name: &str) -> FileLink {
    FileLink { name: Some(name.to_owned()), file: built_in(name).unwrap(), ..FileLink::default() }
}

/// A link from a lesson in which a visitor has done some puts and gets and a crash, and looks at some event.
fn visited(name: &str) -> FileLink {
    let mut link = FileLink::to(built_in(name).unwrap());
    let mut recording = Recording::open(link.file.clone(), Vec::new());
    recording.run(10);
    for number in 0..8_u32 {
        let context = Carried::Session;
        let kind = if number % 2 == 0 {
            OperationKind::Put { value: Value::new(&format!("value {number}")), context }
        } else {
            OperationKind::Get
        };
        let (client, key) = ("client".to_owned(), Key::new("cart"));
        let via = NodeId(number % 2);
        let operation = Operation { id: recording.next_op_id(), client, via, chooses_node: false, key, kind };
        let act = if number == 5 { Act::Crash(NodeId(0)) } else { Act::Operation(operation) };
        let (position, at) = (recording.len(), recording.ended());
        recording = recording.branch(position, at, act).unwrap();
        recording.run_on(5);
    }
    link.acts = recording.acts().to_vec();
    link.place = Some(Place::Event(recording.len()));
    link
}

#[track_caller]
fn comes_back(link: &FileLink) -> String {
    let text = link.to_text();
    assert_eq!(FileLink::parse(&text).as_ref(), Ok(link), "{text}");
    text
}

fn refused(text: &str) -> String {
    let error = FileLink::parse(text).unwrap_err().to_string();
    assert!(error.len() < 200 && !error.contains('\n'), "{error}");
    error
}

/// The most characters that a scenario's preloaded keys add to its link.
fn bytes_of_data(name: &str) -> usize {
    8 * built_in(name).expect("it is built in").data().len()
}

#[test]
fn a_lesson_s_state_fits_in_600_characters() {
    for (name, _) in builtins() {
        let bare = comes_back(&FileLink::to(built_in(name).unwrap()));
        // The placed tokens and the data of a file are always spelt out.
        let extras = !encoded(&Extras::of(built_in(name).unwrap().scenario())).is_empty();
        assert!(bare.len() < if extras { 220 + bytes_of_data(name) } else { 80 }, "{name}: {bare}");
        let visited = comes_back(&visited(name));
        assert!(visited.len() <= 600, "{name}: {} characters", visited.len());
        assert!(
            !visited.contains(|letter: char| !letter.is_ascii_alphanumeric() && !"#._-".contains(letter))
        );
    }
}

#[test]
fn changes_of_a_lesson_are_carried_without_the_lesson() {
    for (name, _) in builtins() {
        let mut link = visited(name);
        link.file = link.file.edited(|scenario| {
            (scenario.setup.seed, scenario.setup.vnodes, scenario.until) = (77, 16, Some(Span::from_secs(9)));
            if !scenario.steps.is_empty() {
                scenario.steps.remove(0);
                scenario.expectations.clear();
            }
        });
        link.acts.clear();
        // A step that waits for the removed one makes the scenario invalid.
        if limits::check(link.file.scenario()).is_ok() {
            // Each kept step is stored as a number.
            let most = 300 + link.file.scenario().steps.len() * 2 + bytes_of_data(name);
            assert!(comes_back(&link).len() < most, "{name}");
        }
    }
}

#[test]
fn a_lesson_with_other_words_is_carried_as_a_whole() {
    let mut link = lesson("siblings");
    link.file = link.file.edited(|scenario| scenario.title = "My own".to_owned());
    let text = comes_back(&link);
    assert!(text.starts_with("#v1.d."), "texts are worth deflating: {text}");
    assert!(text.len() > 300);
    assert_eq!(FileLink::to(lesson("siblings").file).name.as_deref(), Some("siblings"));
    assert_eq!(FileLink::to(link.file).name, None);
}

#[test]
fn links_of_before_there_were_lessons_still_open() {
    // This link was made before there were lessons.
    let whole = "#v1.d.VUw9DoJQGGsfz5846BUcXTmAJqIexJBnQnxCwiNhZfAAXMBEJyfvwDGcmUi4BN9jo-3QtE2BdWRuWW621jiXpQ6Y8ciIJ555AZYIlCIErP\
        79a8fq12o2zz2bg4T1Z4NuMRGFUN6pMpzHNjFpEej4mhfUj8Te5UkKP_K7MhzPBe_6uxoA";
    let link = FileLink::parse(whole).unwrap();
    assert_eq!(
        (link.file.scenario().title.as_str(), link.file.scenario().steps.len()),
        ("Before lessons", 2)
    );
    assert_eq!((&link.file.scenario().lesson, link.to_text().as_str()), (&None, whole));
    // The version of a built-in scenario depends on its run alone, not on its lesson.
    let name = "stale-read";
    let mut bare = lesson(name).file.scenario().clone();
    assert!(bare.lesson.take().is_some());
    assert_eq!(version_of(&bare), version_of(lesson(name).file.scenario()));
    // A scenario of one's own carries its lesson along.
    let mut own = lesson(name);
    own.name = None;
    own.file = own.file.edited(|scenario| scenario.title = "My own".to_owned());
    comes_back(&own);
    assert!(own.file.scenario().lesson.is_some());
}

#[test]
fn a_link_is_read_with_and_without_what_stands_before_it() {
    let link = visited("stale-read");
    let text = link.to_text();
    let broken: Vec<&str> = text.split_inclusive('a').collect();
    for form in [
        text[1..].to_owned(),
        format!("https://example.org/x/{text}"),
        format!(" {text}\n"),
        format!("<https://example.org/x/{text}>."),
        format!("https://example.org/{}&utm_source=chat", text.replace('#', "%23")),
        format!("{text}&stage=story"),
        broken.join("\r\n> "),
    ] {
        assert_eq!(FileLink::parse(&form).as_ref(), Ok(&link), "{form}");
    }
}

#[test]
fn what_is_no_link_says_why() {
    let text = lesson("siblings").to_text();
    let letters = text.strip_prefix("#v1.p.").unwrap();
    assert!(refused("").contains("no link of Ringside"));
    assert!(refused("#s=siblings").contains("no link of Ringside"));
    assert!(refused("#v1").contains("is damaged"));
    assert!(refused("#v1.p").contains("is damaged"));
    assert!(refused("#v1.p.").contains("is damaged"));
    assert!(refused("#v1.p.====").contains("damaged at its character 1"));
    assert!(refused(&format!("#v2.p.{letters}")).contains("of version 2"));
    assert!(refused(&format!("#v1.z.{letters}")).contains("does not know"));
    assert!(refused(&format!("#v1.d.{letters}")).contains("is damaged"));
    assert!(refused(&format!("#v1.p.{letters}A")).contains("damaged"));
    assert!(refused(&"A".repeat(MAX_TEXT + 1)).contains("characters long"));
}

/// The text of a link with these bytes.
fn raw(what: &LinkBytes) -> String {
    let mut bytes = Vec::new();
    what.write(&mut bytes);
    let sum = check_sum(&bytes);
    bytes.extend(sum);
    format!("#v1.p.{}", base64::encode(&bytes))
}

#[test]
fn lessons_that_are_gone_or_have_changed_are_named() {
    let scenario = lesson("siblings").file.scenario().clone();
    let bytes = |name: &str, version: u32, steps: Option<Vec<u32>>| {
        let name = name.to_owned();
        let changed = Changed { name, version, setup: None, until: None, steps, expectations: true };
        raw(&LinkBytes {
            what: What::Changed(changed),
            acts: Vec::new(),
            place: None,
            view: None,
            extras: Extras::default(),
        })
    };
    let version = version_of(&scenario);
    assert_eq!(FileLink::parse(&bytes("siblings", version, None)), Ok(lesson("siblings")));
    assert!(
        refused(&bytes("no-such", version, None)).contains("“no-such”, which this Ringside does not have")
    );
    assert!(refused(&bytes("siblings", version ^ 1, None)).contains("has changed since"));
    assert!(refused(&bytes("siblings", version, Some(vec![0, 0]))).contains("damaged"));
    assert!(refused(&bytes("siblings", version, Some(vec![9_999]))).contains("damaged"));
    let mut reworded = scenario.clone();
    reworded.steps[0].say = Some("other words".to_owned());
    assert_eq!(version_of(&reworded), version, "words change no run");
}

#[test]
fn limits_hold_for_links() {
    let mut link = lesson("sandbox");
    link.file = link.file.edited(|scenario| scenario.setup.vnodes = 1_025);
    assert!(refused(&link.to_text()).contains("a node has 1 to 1,024 tokens"));
    let mut link = lesson("sandbox");
    link.acts = vec![Placed { after: 0, at: Time::ZERO, act: Act::Crash(NodeId(1_000)) }];
    assert!(refused(&link.to_text()).contains("it names a node that does not exist"));
}

#[test]
fn impossible_actions_are_refused() {
    let mut link = lesson("sandbox");
    let step = |at| Step { when: crate::model::scenario::When::At(at), act: Act::Note, say: None };
    let (early, late) = (Time::from_micros(500), Time::from_micros(1_000));
    link.file = Scenario { setup: Setup::bare(), steps: vec![step(late)], ..Scenario::default() }.into();
    let mut acts = |acts: &[(u64, Time)]| {
        link.acts =
            acts.iter().map(|(after, at)| Placed { after: *after, at: *at, act: Act::Heal }).collect();
        link.to_text()
    };
    assert!(FileLink::parse(&acts(&[(0, early), (2, late)])).is_ok());
    for wrong in [&[(1, early)][..], &[(1, late), (1, late)], &[(1, late), (2, early)]] {
        assert!(
            refused(&acts(wrong)).contains("damaged, or not made by Ringside (the actions are out of order)")
        );
    }
    let years = Time::from_micros(u64::MAX);
    assert!(refused(&acts(&[(1, years)])).contains("an action is later than 730d"));
}

#[test]
fn a_bomb_is_refused_before_it_unpacks() {
    let packed = miniz_oxide::deflate::compress_to_vec(&vec![0; MAX_BYTES * 20], LEVEL);
    assert!(refused(&format!("#v1.d.{}", base64::encode(&packed))).contains("unpacks to more than"));
}

/// A link that is cut is refused. One with a replaced character is refused or is a link again.
#[test]
fn every_damage_is_refused_or_is_a_link() {
    let mut whole = visited("stale-read");
    whole.name = None;
    for text in [visited("siblings").to_text(), whole.to_text()] {
        for end in 0..text.len() {
            assert!(FileLink::parse(&text[..end]).is_err(), "cut at {end}");
        }
        for at in 0..text.len() {
            for other in ["A", "_", "7", ".", "#", "~"] {
                let mut spoilt = text.clone();
                spoilt.replace_range(at..=at, other);
                if let Ok(link) = FileLink::parse(&spoilt) {
                    assert!(
                        spoilt == text || FileLink::parse(&link.to_text()).as_ref() == Ok(&link),
                        "{spoilt}"
                    );
                }
            }
        }
    }
}

/// A link with some changed bytes and a valid checksum.
fn changed(link: &FileLink, rng: &mut Rng) -> String {
    let mut bytes = unpack(&link.to_text()).unwrap();
    bytes.truncate(bytes.len() - SUM);
    for _ in 0..=rng.below(3) {
        let at = usize::try_from(rng.below(bytes.len() as u64)).unwrap();
        let byte = u8::try_from(rng.below(256)).unwrap();
        match rng.below(4) {
            0 => bytes.insert(at, byte),
            1 if bytes.len() > 1 => drop(bytes.remove(at)),
            _ => bytes[at] = byte,
        }
    }
    let sum = check_sum(&bytes);
    bytes.extend(sum);
    format!("#v1.p.{}", base64::encode(&bytes))
}

#[test]
fn changed_bytes_with_a_right_sum_are_refused_in_a_sentence_or_run() {
    let mut rng = Rng::new(1, Purpose::Scenario);
    let mut links: Vec<FileLink> = ["stale-read", "sandbox"].map(visited).into();
    links.extend(links.clone().into_iter().map(|link| FileLink { name: None, ..link }));
    links.extend((0..40).map(|seed| FileLink { file: draw::file(seed), ..FileLink::default() }));
    let mut ran = 0;
    for number in 0..3_000 {
        let text = changed(&links[number % links.len()], &mut rng);
        let Ok(link) = FileLink::parse(&text) else {
            refused(&text);
            continue;
        };
        assert_eq!(FileLink::parse(&link.to_text()).as_ref(), Ok(&link), "{text}");
        let file = link.file.with_acts(&link.acts).to_toml();
        // A file has more rules than a link, such as gossip for membership changes. Their errors have a place.
        assert!(Scenario::parse(&file).err().is_none_or(|error| error.place.is_some()), "{text}");
        let mut recording = Recording::open(link.file, link.acts);
        recording.run(100);
        ran += 1;
    }
    assert!(ran > 150, "only {ran} were scenarios");
}

proptest! {
    #[test]
    fn any_scenario_comes_back(seed in any::<u64>(), event in any::<u64>(), micros in any::<u64>()) {
        let file = draw::file(seed % 100_000);
        let place = if seed % 2 == 0 { Place::Event(event) } else { Place::Moment(Time::from_micros(micros)) };
        comes_back(&FileLink { file, place: Some(place), ..FileLink::default() });
    }

    #[test]
    fn any_bytes_with_a_right_sum_are_read_or_refused(bytes in proptest::collection::vec(any::<u8>(), 0..200), codec in 0..2_usize) {
        let mut bytes = bytes;
        let sum = check_sum(&bytes);
        bytes.extend(sum);
        let bytes = if codec == 0 { bytes } else { miniz_oxide::deflate::compress_to_vec(&bytes, LEVEL) };
        let text = format!("#v1.{}.{}", ["p", "d"][codec], base64::encode(&bytes));
        if let Ok(link) = FileLink::parse(&text) {
            prop_assert_eq!(FileLink::parse(&link.to_text()), Ok(link));
        }
    }

    #[test]
    fn any_text_is_read_or_refused(text in "#?v1\\.[pd]\\.[A-Za-z0-9_-]{0,80}|.{0,60}") {
        if let Err(error) = FileLink::parse(&text) {
            prop_assert!(!error.to_string().is_empty());
        }
    }
}

#[test]
fn a_link_to_a_built_in_lesson_does_not_hold_its_takeaways() {
    let link = FileLink::to(built_in("quorum-overlap").unwrap());
    let text = link.to_text();
    assert!(text.len() < 150 && !link.file.takeaways().is_empty(), "{text}");
    assert_eq!(FileLink::parse(&text), Ok(link));
}

#[test]
fn a_link_names_the_node_of_a_request_unless_its_client_chooses_another() {
    let file = |steps: &str| ScenarioFile::parse(&format!("ringside = 2\nstep = [{steps}]")).unwrap();
    for same in [
        "GET",
        "GET, { crash = 'k#1' }",
        "{ crash = 'k#1' }, { restart = 'k#1' }, GET",
        "{ crash = 'k#2' }, GET",
    ] {
        let [unnamed, named] = ["{ get.key = 'k' }", "{ get = { key = 'k', via = '#1' } }"]
            .map(|get| file(&same.replace("GET", get)));
        assert_eq!(FileLink::to(unnamed).to_text(), comes_back(&FileLink::to(named)), "{same}");
    }
    for other in ["{ crash = 'k#1' }", "{ leave = 'k#1' }"] {
        comes_back(&FileLink::to(file(&format!("{other}, {{ get.key = 'k' }}"))));
    }
    let mut link = FileLink::to(file("{ at = '1s', get.key = 'k' }"));
    let first = link.file.ring().preference(&Key::new("k"), 1)[0];
    link.acts.push(Placed { after: 0, at: Time::ZERO, act: Act::Crash(first) });
    comes_back(&link);
}

/// A short link takes its steps from the built-in scenario, and must keep its run after a manual crash.
#[test]
fn every_request_of_a_built_in_scenario_names_its_node() {
    for (name, text) in builtins() {
        for file in earlier(name).chain([ScenarioFile::parse(text).unwrap()]) {
            assert!(file.with_named_vias() == file, "{name}");
        }
    }
}
