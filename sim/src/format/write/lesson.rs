//! `[lesson]` and its stops.

use super::{Writer, moment, section, texts};
use crate::model::act::Act;
use crate::model::lesson::{Deed, Lesson, Question, Stop, Task, Way};
use crate::support::spelling::write::{Fields, list, quoted, span, text};
use ringside_core::Span;

/// The lesson, at the end of the file.
pub(super) fn write(
    out: &mut String,
    writer: &mut Writer<'_>,
    Lesson { number, stops, takeaways, tune }: &Lesson,
) {
    let mut head = Fields::default();
    head.add("number", number.to_string());
    head.add_unless(takeaways.is_empty(), "takeaways", || texts(takeaways));
    head.add_unless(tune.is_empty(), "tune", || list(tune.knobs().map(|knob| quoted(knob.name()))));
    section(out, "[lesson]", &head);
    // Operations of a lesson are written with their names, so that nothing depends on what comes before.
    writer.next_op = None;
    for stop in stops {
        let mut fields = self::stop(writer, stop);
        fields.add_some("view", stop.view, quoted);
        fields.add_some("versus", stop.versus.as_deref(), quoted);
        section(out, "[[lesson.stop]]", &fields);
    }
}

fn stop(
    writer: &mut Writer<'_>,
    Stop { when, name, say, view: _, versus: _, question, task }: &Stop,
) -> Fields {
    let mut fields = moment(when);
    fields.add("name", quoted(name));
    fields.add_unless(say.is_empty(), "say", || text(say));
    if let Some(Question { ask, choices, answer, because }) = question {
        fields.add("question", text(ask));
        fields.add("choices", texts(choices));
        fields.add("answer", answer.to_string());
        fields.add("because", text(because));
    }
    let Some(Task { ask, way, done, then }) = task else { return fields };
    fields.add("act", text(ask));
    match way {
        Way::Deeds(deeds) => fields.add("do", list(deeds.iter().map(|deed| self::deed(writer, deed)))),
        Way::Select(nodes) => fields.add("select", writer.names(nodes)),
        Way::Vnodes(vnodes) => fields.add("vnodes", vnodes.to_string()),
    }
    fields.add_some("done", done.as_ref(), |what| writer.expected(what).inline());
    fields.add_unless(then.is_empty(), "then", || text(then));
    fields
}

fn deed(writer: &mut Writer<'_>, Deed { plus, act }: &Deed) -> String {
    let mut fields = Fields::default();
    fields.add_unless(*plus == Span::ZERO, "plus", || span(*plus));
    let act: &Act = act;
    let (name, value) = writer.act(act);
    fields.add(name, value);
    fields.inline()
}
