//! The help for keyboard shortcuts and terms.

use super::visit::Visit;
use ringside_tests::browser::keys;
use serde_json::json;

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn keys_and_terms_are_a_question_mark_away() {
    let visit = Visit::to("#s=sandbox");
    let page = &visit.page;
    page.region("Ring").press("?");
    let dialog = page.get("dialog", "Keys and terms");
    dialog.wait();
    for part in ["Space", "starts a partition", "coordinator", "hinted handoff", "tombstone"] {
        dialog.wait_text(part);
    }
    assert_eq!(page.accessibility_violations(), Vec::<String>::new());
    page.press(keys::ESCAPE);
    dialog.wait_gone();
    assert_eq!(page.focused(), ("region".to_owned(), "Ring".to_owned()), "where it was");
    page.button("More").click();
    page.button("Keys and terms").click();
    dialog.get("button", "Close").click();
    dialog.wait_gone();
    assert_eq!(page.focused(), ("button".to_owned(), "More".to_owned()));
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_term_explains_itself_where_it_stands_first_and_sentences_follow_the_quorum() {
    let visit = Visit::to("#s=sandbox");
    let page = &visit.page;
    visit.pick("Quorum");
    let panel = page.get("group", "Trade-offs");
    visit.pop_up("When nodes fail");
    panel.wait_text("coordinator");
    let terms = "return [...document.querySelectorAll('.trade-offs dfn')].map((d) => d.textContent)";
    assert_eq!(page.execute(terms, &[]), json!(["coordinator", "fallback", "replica"]));
    let means = "return document.querySelector('.trade-offs dfn').title";
    assert!(page.execute(means, &[]).as_str().is_some_and(|said| said.contains("serves a client")));
    panel.wait_text("Once failures are detected, puts and gets succeed while the coordinator");
    panel.wait_text("With a fallback among them, a get may miss newer writes");
    visit.unfold();
    page.combobox("Quorum").choose("strict");
    page.status().wait_text("Quorum: strict");
    panel.wait_text("Any 1 of a key’s 3 replicas can fail");
    assert!(!panel.text().contains("fallback"), "{}", panel.text());
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_legend_and_the_table_of_quorums_are_a_click_away_in_a_lesson() {
    let visit = Visit::to("#s=stale-read&at=25ms");
    let page = &visit.page;
    page.region("Ring").get("button", "Legend").click();
    let legend = page.get("group", "Marks of the ring");
    for part in ["Ranges of keys", "preference list", "Stale: an older value", "D:1 is the first write"] {
        legend.wait_text(part);
    }
    assert_eq!(page.accessibility_violations(), Vec::<String>::new());
    page.press(keys::ESCAPE);
    legend.wait_gone();

    visit.pick("Quorum");
    page.wait_until(
        "all of the table is in sight",
        "document.querySelector('.quorum-table table').getBoundingClientRect().bottom
            <= document.querySelector('.ring').getBoundingClientRect().bottom + 1",
    );
    page.assert_no_errors();
}
