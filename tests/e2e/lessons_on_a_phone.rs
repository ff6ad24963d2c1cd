//! The course on a small phone. A finger taps by coordinates, since the driver's click would scroll to what a student cannot see.

use super::course::{NAMES, TITLES, cards};
use super::visit::{Visit, native};
use ringside_sim::lesson::{Question, Way};
use ringside_tests::browser::hand::{Hand, Place};
use ringside_tests::browser::{Browser, keys};
use serde_json::json;

const PICTURE: &str = ".ring > .stage";
const NEXT: &str = ".transport [data-leads-on]";

/// The middle of each element with a selector, or `null` for one that is cut or covered.
const MIDDLES: &str = "return [...document.querySelectorAll(arguments[0])].map((it) => {
      const { left, right, top, bottom } = it.getBoundingClientRect();
      const across = it.matches('.stage') ? [(left + right) / 2] : [left + 6, right - 6];
      const isSeen = across.every((x) => [top + 3, bottom - 3].every((y) => it.contains(document.elementFromPoint(x, y))));
      return isSeen ? [(left + right) / 2, (top + bottom) / 2] : null;
    });";

/// The settings and percentages in the lesson's text that a line break splits.
const SPLIT: &str = "const isOfLesson = (text) => text.parentElement.closest('.sentence, .lesson-body') !== null;
    const walker = document.createTreeWalker(document.querySelector('main'), NodeFilter.SHOW_TEXT, isOfLesson), split = [];
    while (walker.nextNode()) for (const { 0: text, index } of walker.currentNode.data.matchAll(/[NRW] = \\d|\\d %/g)) {
      const range = new Range();
      range.setStart(walker.currentNode, index);
      range.setEnd(walker.currentNode, index + text.length);
      if (new Set([...range.getClientRects()].map(({ top }) => top)).size > 1) split.push(text);
    }
    return split;";

struct Student<'a> {
    page: &'a Browser,
    /// The lesson and its step, for a failure's message.
    place: String,
}

impl Student<'_> {
    /// Waits until all elements with this selector are wholly in view, and returns the middle of the first.
    #[track_caller]
    fn sees(&self, selector: &str) -> Place {
        self.page.poll(|| {
            let middles = self.page.execute(MIDDLES, &[json!(selector)]);
            let seen = serde_json::from_value::<Vec<Place>>(middles.clone())
                .ok()
                .and_then(|all| all.first().copied());
            seen.ok_or(format!("{}: {selector} is missing, cut or covered: {middles}", self.place))
        })
    }

    #[track_caller]
    fn taps(&self, selector: &str) {
        self.taps_at(self.sees(selector));
    }

    fn taps_at(&self, place: Place) {
        Hand::Finger.tap_at(self.page, place);
        self.page.next_frame();
        self.page.next_frame();
    }

    fn reads_step(&self, step: usize, count: usize) {
        self.page.region("Lesson").wait_text(&format!("step {step} of {count}"));
        self.sees(PICTURE);
        self.sees(".narration");
        assert_eq!(self.page.execute(SPLIT, &[]), json!([]), "{}", self.place);
    }

    fn answers(&self, question: &Question) {
        self.sees(".choice:first-child");
        let wrong = if question.answer == 1 { 2 } else { 1 };
        for (choice, verdict) in [(wrong, "Not quite."), (question.answer, "Right.")] {
            // Only the first answer has to be in view without a scroll.
            let button = format!(".choice:nth-child({choice})");
            self.page.execute(
                "document.querySelector(arguments[0]).scrollIntoView({ block: 'nearest' })",
                &[json!(button)],
            );
            self.page.next_frame();
            self.taps(&button);
            self.reads_feedback(verdict);
        }
    }

    fn selects(&self, wanted: &[&str]) {
        let other = ["E", "D", "C", "B", "A"]
            .into_iter()
            .find(|node| !wanted.contains(node))
            .expect("a node is wrong");
        for (nodes, verdict) in [(&[&[other], &wanted[1..]].concat()[..], "Not quite"), (wanted, "Done.")] {
            for node in nodes {
                let script = "const { x, y, width, height } = document.querySelector(arguments[0]).getBoundingClientRect();
                    return [x + width / 2, y + height / 2];";
                let middle =
                    self.page.execute(script, &[json!(format!(".nodes [aria-label^='Node {node},']"))]);
                self.taps_at(serde_json::from_value(middle).expect("it is a place"));
            }
            self.reads_feedback(verdict);
        }
    }

    fn reads_feedback(&self, verdict: &str) {
        self.page.region("Lesson").wait_text(verdict);
        self.sees(".lesson-because, .lesson-note");
        // A comparison is too high to stay in view with its answers and their feedback.
        if !self.page.region("Comparison").exists() {
            self.sees(PICTURE);
        }
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_student_sees_each_text_first_answer_and_feedback_of_the_course() {
    let visit = Visit::to("#lessons");
    let page = &visit.page;
    Hand::Finger.prepare(page);
    page.resize(360, 640);
    assert!(cards(&visit).iter().zip(TITLES).all(|(card, title)| card.starts_with(title)));
    page.wait_until("the first still is there", "document.querySelector('.essentials img').naturalWidth > 0");
    assert_eq!(page.accessibility_violations(), Vec::<String>::new());
    page.get("link", "Start: Scaling out").press(keys::ENTER);
    page.wait_until("the heading has the focus", "document.activeElement.matches('.lesson h2')");
    for (number, (name, title)) in (1..).zip(NAMES.into_iter().zip(TITLES)) {
        let panel = page.region("Lesson");
        panel.wait_text(&format!("Lesson {number} of 12"));
        panel.get("heading", title).wait();
        let run = native(name);
        let stops = &run.scenario().lesson.as_ref().expect("it is a lesson").stops;
        let mut student = Student { page, place: title.to_owned() };
        for (step, stop) in (1..).zip(stops) {
            if step > 1 {
                student.taps(NEXT);
            }
            student.place = format!("{title}, step {step}");
            student.reads_step(step, stops.len());
            if let Some(question) = &stop.question {
                student.answers(question);
            }
            match stop.task.as_ref().map(|task| &task.way) {
                Some(Way::Select(nodes)) => {
                    student.selects(&nodes.iter().map(|node| run.setup().name(*node)).collect::<Vec<_>>());
                }
                Some(Way::Deeds(_) | Way::Vnodes(_)) => {
                    student.taps(".by-hand button");
                    student.sees(".lesson-note");
                }
                None => {}
            }
            student.sees(".transport .lesson-place");
        }
        student.taps(NEXT);
        student.sees(".takeaways h3");
        page.button(if number < 12 { "Next lesson" } else { "Design challenges" }).wait();
        student.taps(NEXT);
    }
    page.region("Challenge").get("heading", "A shopping cart").wait();
    page.button("Lessons").click();
    assert_eq!(cards(&visit), TITLES.map(|title| format!("{title} ✓ done")));
    page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn back_shows_an_answered_step_from_its_top() {
    let visit = Visit::to("#s=write-path&stage=story&stop=2");
    let page = &visit.page;
    Hand::Finger.prepare(page);
    // A step scrolls to its answers when it opens, and not when the window changes.
    page.reload();
    let student = Student { page, place: "Replication".to_owned() };
    student.taps(".choice:first-child");
    student.reads_feedback("Not quite.");
    student.taps(NEXT);
    student.reads_step(3, 6);
    assert_eq!(page.accessibility_violations(), Vec::<String>::new());
    student.taps(".transport > [aria-label=Back]");
    student.reads_step(2, 6);
}
