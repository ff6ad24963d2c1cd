//! Saved visits of this release, and of earlier ones.

use super::*;
use crate::scenarios;
use crate::state::UiAction;
use ringside_core::Level;
use ringside_player::{Action, Request, RingChange, Seek};
use ringside_scene::{Movable, Thing};
use std::rc::Rc;
use yew::Reducible;

fn open(text: &str) -> (Session, Ui) {
    let mut visit = Visit::read(text);
    let (mut session, intents) = visit.session().expect("its run opens");
    session.reduce_motion(true);
    intents.into_iter().for_each(|intent| session.handle(intent).unwrap());
    (session, visit.ui)
}

#[test]
fn a_visit_comes_back_as_it_was() {
    let (mut session, ui) = open("run #s=stale-read");
    let mut sender = Sender::default();
    sender.via = Via::Node(NodeId(2));
    sender.level = Some(Level::EachQuorum);
    sender.client = Some("bob".into());
    sender.is_blind = true;
    for intent in [
        Seek::Stop(1).into(),
        Intent::Answer(2),
        Intent::Speed(Some(Speed::new(12))),
        Intent::TypeKey(" tea = 2 ".into()),
        Intent::Sender(sender.clone()),
        Intent::View(Some(StageView::DATACENTERS)),
    ] {
        session.handle(intent).unwrap();
    }
    let actions = [
        UiAction::Theme(ThemeChoice::Dark),
        UiAction::Hues(Hues::Tol),
        UiAction::Letters(false),
        UiAction::Unit(Unit::Round),
        UiAction::Value(String::new()),
        UiAction::Panel(Panel::Log),
        UiAction::Cluster(ClusterTab::Members),
        UiAction::Select(Thing::Message(MessageId(3))),
        UiAction::Select(Thing::Request(RequestId(1))),
        UiAction::Key("tea".into()),
        UiAction::Select(Thing::Node(NodeId(4))),
    ];
    let ui = actions.into_iter().fold(Rc::new(ui), Reducible::reduce);
    let (again, its_ui) = open(&write(&session, &ui, "#s=stale-read"));
    assert_eq!(its_ui, *ui);
    assert_eq!(again.bookmark(), session.bookmark());
    assert_eq!((again.sender(), again.speed()), (sender, Some(Speed::new(12))));
    assert_eq!((again.key_text(), again.answers().answer(1)), (" tea = 2 ", Some(2)));
}

#[test]
fn undo_and_start_over_outlast_a_reload() {
    let (mut session, ui) = open("run #s=five-nodes");
    session.handle(Action::Ask(Request::put("cart", "tea"))).unwrap();
    let before = session.bookmark();
    session.handle(Action::Ring(RingChange::Move(Movable::Node(NodeId(1)), 40))).unwrap();
    let saved = write(&session, &ui, "");
    let mut again = open(&saved).0;
    again.handle(Intent::Undo).unwrap();
    assert_eq!((again.bookmark(), again.status()), (before, "Undone: B at 40."));
    let mut again = open(&saved).0;
    again.handle(Action::StartOver).unwrap();
    assert_eq!(Some(again.recording().file()), scenarios::open("five-nodes").as_ref());
}

/// Reloads a lesson at the URL that the page has for it, and expects the same run, step, choices and picture.
#[track_caller]
fn assert_outlasts_a_reload(session: &Session) {
    let address = lesson_link::of(session).unwrap();
    let (again, ui) = open(&write(session, &Ui::default(), &address));
    let shown = |it: &Session| {
        let caption = it.scene(&ui.selection, |scene| scene.caption().whole());
        let has_controls = it.tuning().is_some();
        (
            share::fragment(&it.bookmark()),
            it.past(UNDONE).actions.len(),
            lesson_link::of(it),
            has_controls,
            caption,
        )
    };
    assert_eq!(shown(&again), shown(session), "{address}");
}

#[test]
fn every_step_of_every_lesson_outlasts_a_reload_with_the_actions_of_its_reader() {
    for name in scenarios::lessons() {
        let mut session = open(&format!("run {}", lesson_link::to(name))).0;
        while session.has_next_in_lesson() {
            session.handle(Intent::NextInLesson).unwrap();
            assert_outlasts_a_reload(&session);
        }
        session.handle(Action::Ask(Request::put("mine", "tea"))).unwrap();
        assert_outlasts_a_reload(&session);
        session.handle(Seek::Stop(scenarios::stops(name) - 1)).unwrap();
        assert_outlasts_a_reload(&session);
    }
}

#[test]
fn the_choices_of_a_lesson_outlast_a_reload_together_with_actions() {
    for stop in [2, 5] {
        let mut session = open(&format!("run #topic=quorum-overlap&tune=r=2+w=1&stop={stop}")).0;
        assert_outlasts_a_reload(&session);
        session.handle(Action::Ask(Request::put("mine", "tea"))).unwrap();
        assert_outlasts_a_reload(&session);
    }
}

#[test]
fn an_address_that_asks_for_something_gets_it_unless_the_page_is_only_loaded_again() {
    let session = Session::open(scenarios::empty(), Vec::new());
    let visit = Visit::read(&write(&session, &Ui::default(), "#s=sandbox"));
    assert!(visit.goes_on("", false) && visit.goes_on("#", false) && visit.goes_on("#s=sandbox", true));
    assert!(!visit.goes_on("#s=sandbox", false) && !visit.goes_on("#s=overlap", true));
    assert!(!Visit::read("").goes_on("", true), "nothing was kept");
}

#[test]
fn what_another_version_kept_is_left_out() {
    let (session, ui) = open(
        "address \nrun #s=sandbox\ntheme purple\nselected-node B\npick 1\nmood good\nundo #v9.x y\n\nkey tea",
    );
    assert_eq!((session.name(), session.key()), (Some("sandbox"), "tea"));
    assert_eq!(ui, Ui::default());
}

#[test]
fn a_visit_that_names_inspector_tabs_opens_whole() {
    let usual = ClusterTab::default();
    for (view, tab, shown, cluster) in [
        ("view cluster\n", "Claims", StageView::DATACENTERS, ClusterTab::Claims),
        ("", "Charts", StageView::CHARTS, usual),
        ("view cluster\n", "Charts", StageView::DATACENTERS, usual),
        ("", "Merkle", StageView::MERKLE, usual),
        ("", "Versions", StageView::VERSIONS, usual),
    ] {
        let (session, ui) = open(&format!(
            "address #s=sandbox\nrun #s=sandbox&at=23ms\nspeed 32\ntheme dark\nletters off\nlecture off\n{view}context off\n\
             step gossip round\ntab Node\ncluster {tab}\nvalue oat milk\nkey tea\nvia any\nselected-node 2\n"
        ));
        let mut wanted = Ui {
            theme: ThemeChoice::Dark,
            letters: false,
            unit: Unit::Round,
            tab: Tab::Node,
            value: "oat milk".into(),
            cluster,
            ..Ui::default()
        };
        wanted.selection.node = Some(NodeId(2));
        assert_eq!(ui, wanted);
        assert_eq!((session.picked_view(), session.speed()), (Some(shown), Some(Speed::new(32))));
        assert_eq!((session.key(), session.sender().via, session.sender().is_blind), ("tea", Via::Any, true));
    }
}

#[test]
fn a_visit_that_5725c8a2_saved_opens_whole() {
    let (session, ui) = open(
        "address #s=five-nodes&view=sequence\n\
         run #v1.d.VY07CsJAFEXfzZtEJotwBzbRDfhdhN2QjBASE0miYCu4BJsoiIidreIG4h7EXqxcgzjaWJ0L58CFOwpnupGkgc4v5ePuEBHsFW-XlSROJ57jx6FOChK-ygpwoRWVvDhV0l0bwNoYfuLWL2YxzXUGVoGiHR9fX9v8swScD1dJFABtF-jUga4H9AZAf8jmzhcW22aJcRhH8lmL9vPbGw&view=sequence\n\
         theme auto\npalette wong\nletters on\nlecture off\nview spacetime\ncontext on\nstep event\ntab Request\n\
         cluster Properties\nvalue ada\nkey user\n",
    );
    let caption = session.scene(&ui.selection, |scene| scene.caption().whole());
    assert_eq!(caption, "The get returned ada. D and A replied, which meets R = 2.");
    assert_eq!((session.key(), ui.value.as_str()), ("user", "ada"));
    assert_eq!(session.picked_view(), Some(StageView::SEQUENCE));
    let requests = session.recording().trace().requests().iter();
    assert_eq!(requests.map(|op| op.key.as_str()).collect::<Vec<_>>(), ["cart", "cart", "user", "user"]);
}
