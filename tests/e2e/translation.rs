//! The page while a browser translates it.

use super::visit::{Visit, text};
use ringside_sim::share::link::FileLink;
use ringside_sim::{Recording, ScenarioFile};
use ringside_tests::browser::Browser;
use serde_json::json;

/// Defines `translate(manner)`.
pub(crate) const TRANSLATOR: &str = include_str!("translator.js");

/// Translates all that is new. The page answers the first pass by marking its names, so there are two.
pub(crate) fn translate(page: &Browser, manner: &str) {
    for _ in 0..2 {
        page.execute(&format!("{TRANSLATOR} translate(arguments[0])"), &[json!(manner)]);
    }
}

/// What a reader does, without the names of controls, which a translation changes.
const ACTIONS: [&str; 10] = [
    "slide('R', 1)",
    "slide('W', 1)",
    "press('[type=submit]')",
    "press('.experiments button:nth-child(5)')",
    "press('.next-step')",
    "press('.next-step')",
    "press('.places button:nth-of-type(3)')",
    "press('[aria-label=\"Step back\"]')",
    "slide('N', 2)",
    "press('.places button:nth-of-type(1)')",
];

/// Likewise in a lesson, up to its slider and back to the playground.
const IN_A_LESSON: [&str; 4] =
    ["press('.next-step')", "slide('R', 2)", "press('.transport .minor')", "press('.home')"];

const HANDS: &str = "const press = (selector) => document.querySelector(selector).click();
    const slide = (name, value) => {
      const slider = Object.assign(document.querySelector(`input[aria-label=${name}]`), { value });
      for (const kind of ['input', 'change']) slider.dispatchEvent(new Event(kind, { bubbles: true }));
    };";

/// The texts that follow the run, in upper case.
const TEXTS: &str = "return [...document.querySelectorAll('.header, .sentence, .side, .lesson, .log')]
    .map((part) => part.textContent.toUpperCase()).join('\\n')";

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_translated_page_says_what_the_original_says() {
    let own = ringside_tests::own_cluster();
    let manners = ["replace", "insert", "rebuild", "inPlace"].map(|manner| (manner, &*own, &ACTIONS[..]));
    for (manner, start, actions) in
        manners.into_iter().chain([("replace", "#topic=cap&stop=3", &IN_A_LESSON[..])])
    {
        let (original, translated) = (Visit::to(start), Visit::to(start));
        for action in actions {
            translate(&translated.page, manner);
            for Visit { page, .. } in [&original, &translated] {
                page.execute(&format!("{HANDS} {action}"), &[]);
                page.next_frame();
            }
            translated.page.poll(|| {
                original.page.next_frame();
                let [wanted, shown] = [&original, &translated].map(|one| text(&one.page.execute(TEXTS, &[])));
                (wanted == shown).then_some(()).ok_or(format!("{manner}, {action}:\n{shown}\nfor\n{wanted}"))
            });
        }
        translated.page.assert_no_errors();
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn keys_and_values_are_not_translated() {
    let visit = Visit::to("#s=sandbox");
    translate(&visit.page, "replace");
    visit.page.execute(
        "for (const [id, value] of [['key', 'shelf (top)'], ['value', 'quince']]) {
           Object.assign(document.getElementById(id), { value }).dispatchEvent(new Event('input', { bubbles: true }));
         }",
        &[],
    );
    visit.page.next_frame();
    visit.page.execute(&format!("{HANDS} press('.request [type=submit]')"), &[]);
    visit
        .page
        .wait_until("it is in the log", "document.querySelector('.log').textContent.includes('quince')");
    translate(&visit.page, "replace");
    let shown = text(&visit.page.execute("return document.querySelector('main').textContent", &[]));
    assert!(shown.contains("WRITE AND READ"), "{shown}");
    assert!(
        shown.contains("shelf (top)") && !shown.contains("SHELF") && !shown.contains("QUINCE"),
        "{shown}"
    );
    visit.page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn an_authors_texts_have_their_language() {
    let link = |text: &str| {
        let file =
            ScenarioFile::parse(&format!("ringside = 1\ntitle = 'Ein Titel'\nlang = 'de'\n{text}")).unwrap();
        FileLink::to_run(None, &Recording::open(file, Vec::new()), None).to_text()
    };
    let quiz = link(
        "lesson.stop = [{ at = '1ms', name = 'Anfang', question = 'Wirklich?', choices = ['Ja', 'Nein'], answer = 1, because = 'Darum.' }]",
    );
    let visit = Visit::to(&format!("{quiz}&stage=story&stop=1"));
    let page = &visit.page;
    page.button("Ja").click();
    page.region("Lesson").wait_text("Darum.");
    let german = "return [...document.querySelectorAll(arguments[0] + ' [lang=de]')].map((it) => it.textContent).join('')";
    let lesson = text(&page.execute(german, &[json!(".lesson")]));
    for own in ["Ein Titel", "Wirklich?", "Nein", "Darum."] {
        assert!(lesson.contains(own), "{own}: {lesson}");
    }
    assert!(!lesson.contains("Your cluster"), "{lesson}");
    assert_eq!(page.execute(german, &[json!(".sentence")]), "Anfang");
    let story = link("step = [{ at = '1ms', crash = 'A', say = 'Größer **geschrieben**.' }]");
    visit.reload_at(&format!("{story}&stage=story&at=1ms"));
    page.status().wait_text("geschrieben");
    assert_eq!(page.execute(german, &[json!(".sentence")]), "Größer geschrieben.");
}
