//! The list "What can happen next": delivering, dropping, holding and duplicating single messages manually.

use super::visit::{Visit, native};
use ringside_sim::{Act, Deed, MessageId, Placed, Recording};
use ringside_tests::browser::{PHONE, keys};

/// The page's run after these actions at `position`. Each delivery is a separate event.
fn with_actions(name: &str, position: u64, actions: &[(u32, Deed)]) -> Recording {
    let opened = native(name);
    let (mut after, mut acts) = (position, Vec::new());
    for (message, deed) in actions {
        let act = Act::ToMessage { message: MessageId(*message), deed: *deed };
        acts.push(Placed { after, at: opened.trace().time_of(position), act });
        after += if *deed == Deed::Deliver { 2 } else { 1 };
    }
    let mut run = Recording::open(opened.file().clone(), acts);
    run.run_to_end();
    run
}

/// A position at which two writes to one node are in flight, and the numbers of the earlier and the later one.
fn racing(run: &Recording) -> (u64, u32, u32, String) {
    let in_flight = |position: u64, id: usize| {
        let message = &run.trace().messages()[id];
        message.envelope.message.kind().name() == "write"
            && message.way(position).is_some()
            && message.fate.is_none_or(|fate| fate.position > position)
    };
    for position in 1..run.len() {
        let writes: Vec<usize> =
            (0..run.trace().messages().len()).filter(|id| in_flight(position, *id)).collect();
        for (at, one) in writes.iter().enumerate() {
            let to = |id: usize| run.trace().messages()[id].envelope.to;
            let due = |id: usize| run.trace().messages()[id].way(position).map(|way| way.due);
            if let Some(other) =
                writes[at + 1..].iter().find(|other| to(**other) == to(*one) && due(**other) > due(*one))
            {
                let from = run.trace().messages()[*other].envelope.from;
                let label = format!("write {} → {}", run.setup().name(from), run.setup().name(to(*one)));
                return (position, *one as u32, *other as u32, label);
            }
        }
    }
    panic!("two writes race");
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_later_of_two_writes_is_delivered_first_in_one_click_each() {
    let name = "siblings";
    let (position, earlier, later, label) = racing(&native(name));
    let visit = Visit::moving(&format!("#s={name}"));
    let page = &visit.page;
    visit.scrub(position);
    visit.wait_moment("there", |now| now.event == position);
    let list = visit.what_next();
    list.get("button", &format!("Deliver {label}, message {later}")).click();
    visit.wait_moment("the later one has arrived", |now| now.event == position + 2);
    list.get("button", &format!("Deliver {label}, message {later}")).wait_gone();
    let first = page.region("What can happen next").all("button").names();
    assert!(first.iter().any(|name| name.ends_with(&format!("message {earlier}"))), "{first:?}");
    visit.to_end();
    visit.wait_checked();
    let replay = with_actions(name, position, &[(later, Deed::Deliver)]);
    for judgement in replay.judge(replay.len()) {
        let shown = judgement.verdict.name().replace("broken", "violated");
        assert_eq!(visit.verdict(judgement.claim.name()), shown, "{:?}", judgement.claim);
    }
    assert_eq!(visit.moment().of, replay.len());
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn one_message_is_held_released_dropped_by_button_and_by_letter() {
    let visit = Visit::moving("#s=one-put-three-copies");
    let page = &visit.page;
    visit.scrub(2);
    visit.wait_moment("there", |now| now.event == 2);
    // So slowly that what is released does not arrive before it is dropped.
    visit.slow_down();
    let ring = page.region("Ring");
    ring.press(keys::DOWN);
    let tab = visit.tab("Message");
    tab.get("button", "Hold").click();
    tab.wait_text("held back at its sender");
    page.status().wait_text("is held manually");
    visit.what_next().wait_text("held");
    ring.press("h");
    tab.wait_text("in flight");
    ring.press("d");
    tab.wait_text("lost at");
    page.status().wait_text("is dropped manually");
    ring.press("d");
    page.status().wait_text("Select a message that is in flight first");
    for _ in 0..3 {
        page.button("Undo").click();
    }
    visit.wait_moment("as it was", |now| now.event == 2);
    tab.wait_text("in flight");
    assert_eq!(page.accessibility_violations(), Vec::<String>::new());
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_list_is_one_tab_stop_and_keeps_the_focus() {
    let visit = Visit::moving("#s=one-put-three-copies");
    let page = &visit.page;
    visit.scrub(2);
    visit.wait_moment("there", |now| now.event == 2);
    visit.what_next();
    page.execute("document.querySelector('.next [tabindex=\"0\"]').focus()", &[]);
    page.press(keys::DOWN);
    page.press(keys::UP);
    page.press(keys::RIGHT);
    let (_, deliver) = page.focused();
    assert!(deliver.starts_with("Deliver "), "{deliver}");
    page.press(keys::ENTER);
    visit.wait_moment("delivered", |now| now.event == 4);
    page.wait_until("the focus is in the list", "document.activeElement.closest('.next') !== null");
    page.press(keys::TAB);
    page.wait_until("and then out of it", "document.activeElement.closest('.next') === null");
    page.resize_to(PHONE);
    page.get("navigation", "Panels").get("button", "Inspector").click();
    page.next_frame();
    let lowest =
        "return Math.min(...[...document.querySelectorAll('.next button')].map((b) => b.offsetHeight))";
    assert!(page.execute(lowest, &[]).as_f64().is_some_and(|height| height >= 44.0));
    page.assert_no_errors();
}
