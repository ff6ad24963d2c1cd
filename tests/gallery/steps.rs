//! Screenshots of every step of every lesson: at its start, after the answer, and after its task. Then those of the steps after a
//! task that was skipped.

use super::Gallery;
use ringside_sim::ScenarioFile;
use ringside_sim::scenario::builtins;
use ringside_tests::browser::{Browser, LAPTOP, PHONE, Site, dist};

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask gallery"]
fn every_step_of_every_lesson() {
    let only = super::only();
    let site = Site::start(&dist(), &[]);
    let page = Browser::start();
    let mut gallery = Gallery::new("lessons.html");
    page.emulate_media(&[("prefers-reduced-motion", "reduce")]);
    for (name, file) in builtins() {
        let file = ScenarioFile::parse(file).unwrap_or_else(|error| panic!("{name}: {error}"));
        let Some(lesson) = file.scenario().lesson.as_ref().filter(|_| name.contains(&only)) else { continue };
        page.resize_to(LAPTOP);
        page.open_raw("about:blank");
        page.open(&site.url(&format!("#s={name}&stage=story")));
        let panel = page.region("Lesson");
        panel.wait();
        let mut take = |step: usize, when: &str| {
            // Wait for animations and for the verdicts.
            page.wait_until("judged", "document.querySelector('.lesson[data-judged=true]')");
            (0..10).for_each(|_| page.next_frame());
            for (theme, size) in [("light", LAPTOP), ("dark", PHONE)] {
                page.emulate_media(&[("prefers-color-scheme", theme), ("prefers-reduced-motion", "reduce")]);
                gallery.one(&page, size, &format!("lesson-{name}-{step}{when}-{theme}.png"));
            }
            page.resize_to(LAPTOP);
        };
        take(0, "");
        for (step, stop) in (1..).zip(&lesson.stops) {
            page.button("Next").click();
            panel.wait_text(&format!("step {step} of"));
            take(step, "");
            if let Some(question) = &stop.question {
                panel.get("button", &question.choices[question.answer as usize - 1]).click();
                panel.wait_text(&ringside_scene::markdown::plain(&question.because));
                take(step, "-answered");
            }
            if stop.task.is_some() {
                page.button("Next").click();
                page.next_frame();
                take(step, "-done");
            }
        }
        let Some(first_task) = lesson.stops.iter().position(|stop| stop.task.is_some()) else { continue };
        page.open_raw("about:blank");
        page.open(&site.url(&format!("#s={name}&stage=story")));
        for number in 0..lesson.stops.len() {
            // Next would do the task.
            panel.eval(&format!("this.querySelectorAll('.lesson-steps button')[{number}].click()"));
            if number > first_task {
                take(number + 1, "-skipped");
            }
        }
    }
    page.assert_no_errors();
    gallery.finish();
}
