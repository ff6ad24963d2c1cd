//! The lessons of the first page, and the visitor's own cluster behind them. `player/tests/stage/next.rs` has their rules.

use super::course::{NAMES, TITLES, go_on_to};
use super::visit::{Visit, assert_in_sight, native};
use ringside_tests::browser::hand::{Hand, middle};
use ringside_tests::browser::{Browser, LAPTOP, PHONE, keys};

fn wait_open(page: &Browser, title: &str) {
    page.region("Lesson").get("heading", title).wait();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn next_alone_leads_through_the_course_on_a_phone_and_the_cluster_is_kept() {
    let visit = Visit::to("");
    let page = &visit.page;
    page.resize_to(PHONE);
    visit.type_request("pear", "green");
    let before = visit.ask("Put");
    let lessons = page.get("list", "Lessons");
    assert_eq!(lessons.all("link").names(), TITLES);
    lessons.eval("this.scrollIntoView()");
    assert_in_sight(&lessons.get("link", TITLES[0]));
    lessons.get("link", TITLES[0]).click();
    for (index, (name, title)) in NAMES.into_iter().zip(TITLES).enumerate() {
        wait_open(page, title);
        let last = native(name).scenario().lesson.as_ref().expect("it is a lesson").stops.len();
        go_on_to(page, last);
        page.status().wait_text("Your turn: ");
        assert!(page.url().ends_with(&format!("#topic={name}&stop={last}")), "{}", page.url());
        [page.get("group", "Your turn"), page.region("Narration")].iter().for_each(assert_in_sight);
        page.button("Next").click();
        page.next_frame();
        assert_in_sight(&page.get("heading", "To remember"));
        if index % 3 == 0 {
            assert_eq!(page.accessibility_violations(), Vec::<String>::new(), "{title}");
        }
        if index + 1 < TITLES.len() {
            page.button("Next lesson").click();
        }
    }
    page.button("Design challenges").wait();
    // The cluster outlasts reloads in the lesson, too.
    for _ in 0..2 {
        page.reload();
        wait_open(page, "Gossip");
        page.status().wait_text("Your turn: ");
    }
    page.get("link", "Your cluster").click();
    page.button("Put").wait();
    visit.wait_moment("the visitor's run", |now| now.event == before.event);
    assert!(!page.url().contains("topic="), "{}", page.url());
    page.back();
    wait_open(page, "Gossip");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn an_answer_that_next_shows_is_not_called_right_and_the_workbench_has_the_same_lesson() {
    let visit = Visit::to("#topic=quorum-overlap&stop=2");
    let page = &visit.page;
    let panel = page.region("Lesson");
    page.button("Next").click();
    panel.wait_text("The answer is “Milk, the old value”.");
    assert!(!panel.text().contains("Right."), "{}", panel.text());
    page.button("Workbench").click();
    page.region("Inspector").wait();
    panel.wait_text("The answer is “Milk, the old value”.");
    page.back();
    page.region("Inspector").wait_gone();
    panel.wait_text("The answer is “Milk, the old value”.");
    page.button("Reset").click();
    panel.wait_text("step 1 of 5");
    go_on_to(page, 2);
    assert!(!panel.text().contains("The answer is"), "{}", panel.text());
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn each_kind_of_control_changes_the_picture_and_reset_takes_it_back() {
    let visit = Visit::to("#topic=cap&stop=9");
    let page = &visit.page;
    let open = |title: &str| {
        page.get("list", "Lessons").get("link", title).click();
        wait_open(page, title);
        page.get("list", "Steps").eval("this.querySelector('li:last-child button').click()");
        page.status().wait_text("Your turn: ");
    };
    page.slider("R").set_value("1");
    page.status().wait_text("Stale read: the get returned milk.");
    page.reload();
    page.slider("R").wait_value("1");
    page.button("Next").click();
    page.button("Next lesson").click();
    wait_open(page, "Vector clocks");
    page.back();
    page.status().wait_text("Stale read: the get returned milk.");
    page.button("Reset").click();
    page.slider("R").wait_value("2");

    open("Replication");
    page.button("Node B, down").click();
    page.status().wait_text("The put succeeded.");
    open("Scaling out");
    page.slider("Nodes").set_value("3");
    page.status().wait_text("Of 4 nodes, the busiest is");
    assert!(visit.link().ends_with("#topic=scaling-out&tune=nodes=4&stop=5"), "{}", page.url());
    page.press(keys::ESCAPE);
    open("Read repair");
    page.button("Off").click();
    page.status().wait_text("leaves C stale");
    open("Virtual nodes");
    let before = visit.picture("Rebalancing").text();
    page.slider("Virtual nodes").press(keys::RIGHT);
    page.poll(|| {
        if visit.picture("Rebalancing").text() == before { Err("it is as before".to_owned()) } else { Ok(()) }
    });

    open("Consistent hashing");
    let [from, to] = ["F", "A"].map(|node| middle(&page.slider(&format!("Position of {node}"))));
    let position = page.slider("Position of F").attribute("aria-valuenow");
    let beyond = to.map(|at| at + 60.0);
    Hand::Mouse.pull(page, from, beyond);
    Hand::Mouse.release(page, beyond);
    page.status().wait_text("F has joined");
    assert_ne!(page.slider("Position of F").attribute("aria-valuenow"), position);
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn embed_gives_the_figure_of_the_last_stop_and_a_wrong_name_a_notice() {
    let visit = Visit::to("#topic=cap&stop=4");
    let page = &visit.page;
    assert!(visit.link().ends_with("#topic=cap&stop=4"));
    page.button("Embed").click();
    let dialog = page.get("dialog", "Embed");
    dialog.wait_text("without your choices");
    let element = dialog.get("textbox", "Element").value();
    assert!(element.contains(r#"scenario="cap" at="300ms" view="ring" tune="r">"#), "{element}");
    page.poll(|| {
        Some(dialog.get("textbox", "Code block").value())
            .filter(|block| block.contains("tune=r"))
            .ok_or_else(String::new)
    });
    assert!(!dialog.get("textbox", "Code block").value().contains("lesson"));
    dialog.get("button", "Close").click();

    page.execute("location.hash = '#topic=paxos'", &[]);
    page.status().wait_text("There is no lesson “paxos”. The course has: scaling-out,");
    page.button("Put").wait();
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_key_is_selected_on_the_ring_and_a_node_lists_what_it_holds() {
    let visit = Visit::to("");
    let page = &visit.page;
    for (key, value) in [("apple", "red"), ("pear", "green")] {
        visit.type_request(key, value);
        visit.ask("Put");
    }
    page.button("Key apple").click();
    page.status().wait_text("The key apple lives on");
    page.textbox("Key").wait_value("apple");
    visit.select_node("B", "up");
    let card = page.get("group", "Actions of B");
    card.wait_text("of 50 keys");
    card.all("list").wait_text("milk");
    assert_eq!(page.accessibility_violations(), Vec::<String>::new());
    visit.ask("Repair B");
    page.status().wait_text("Miss a write");
    page.button("Add a node").click();
    page.status().wait_text("F");
    visit.picture("Ring").wait_text("F has joined");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_phone_shows_the_panel_with_the_controls_a_menu_below_the_ring_and_the_way_to_the_first_lesson() {
    let visit = Visit::to("");
    let page = &visit.page;
    page.resize_to(PHONE);
    visit.ask("Get");
    for control in [page.button("Put"), page.button("Get"), page.slider("N"), page.slider("W")] {
        assert_in_sight(&control);
    }
    let stage = page.execute("const { width, height } = document.querySelector('#app .stage').getBoundingClientRect(); return [width, height]", &[]);
    let [width, height] = [0, 1].map(|side| stage[side].as_f64().unwrap());
    let (_, fit) = ringside_scene::StageView::RING.fit(ringside_scene::Size { width, height });
    assert!(fit.board.name == "tall" && fit.scale >= 0.92, "the ring has no room for its panel: {fit:?}");
    let top = || page.slider("N").eval("return this.getBoundingClientRect().top + scrollY");
    let before = top();
    for tab in ["Sequence", "Ring"] {
        page.get("tab", tab).click();
        visit.picture(tab);
        assert_eq!(top(), before, "{tab} moves the sliders");
    }
    // The path is below the controls.
    assert_eq!(page.get("list", "Read path").all("button").names().len(), 4);
    visit.select_node("B", "up");
    let is_below = "return [...document.querySelectorAll('[data-node] .hit')].every((disc) => disc.getBoundingClientRect().bottom <= this.getBoundingClientRect().top)";
    assert_eq!(page.get("group", "Actions of B").eval(is_below), true);
    page.press(keys::ESCAPE);
    page.get("link", "Start here").click();
    wait_open(page, TITLES[0]);
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_key_of_a_merkle_tree_is_dragged_by_its_word() {
    let visit = Visit::to("#topic=merkle-repair&stop=9");
    let page = &visit.page;
    page.slider("Position of cart").wait();
    let centre =
        "const { x, y, width, height } = document.querySelector('.handles .word').getBoundingClientRect();
                  return [x + width / 2, y + height / 2]";
    let from: [f64; 2] = serde_json::from_value(page.execute(centre, &[])).unwrap();
    let to = [from[0] - 300.0, from[1]];
    Hand::Mouse.pull(page, from, to);
    Hand::Mouse.release(page, to);
    page.status().wait_text("The hashes led to cart");
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_panel_heads_the_column_of_the_path_and_the_answers_give_way() {
    let visit = Visit::to("");
    let page = &visit.page;
    page.resize(1366, 768);
    for _ in 0..5 {
        visit.ask("Get");
    }
    let is_laid_out = "(() => {
        const [canvas, trail] = ['.ring-panel canvas', '.trail'].map((part) => document.querySelector(`#app ${part}`));
        const isPainted = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height).data.some(Boolean);
        return isPainted && canvas.getBoundingClientRect().bottom <= trail.getBoundingClientRect().top
            && trail.querySelector('.answers li') && trail.scrollHeight <= trail.clientHeight })()";
    page.wait_until("the panel is above the path, and the answers fit", is_laid_out);
    for window in [LAPTOP, (1366, 550)] {
        page.resize_to(window);
        page.get("list", "What clients saw").wait_gone();
        assert_in_sight(&page.button("No read repair took place"));
    }
    page.assert_no_errors();
}
