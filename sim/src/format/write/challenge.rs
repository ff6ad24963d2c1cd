//! `[challenge]` and its needs.

use super::{Writer, section};
use crate::model::challenge::{Challenge, Need};
use crate::model::scenario::Expected;
use crate::support::spelling::write::{Fields, list, quoted, text};

pub(super) fn write(
    out: &mut String,
    writer: &Writer<'_>,
    Challenge { tune, solution, because, needs }: &Challenge,
) {
    let mut fields = Fields::default();
    fields.add("tune", list(tune.iter().map(|tunable| quoted(tunable.name()))));
    fields.add("solution", quoted(&solution.as_ref().map_or_else(|| "none".to_owned(), ToString::to_string)));
    fields.add("because", text(because));
    section(out, "[challenge]", &fields);
    for Need { text: said, expectations } in needs {
        let ids = expectations.iter().filter_map(|expectation| {
            if let Expected::Operation { id, .. } = &expectation.what { Some(quoted(id)) } else { None }
        });
        let mut fields = Fields::default();
        fields.add("text", text(said));
        // The expectations of a need differ only in their request.
        for (key, value) in
            expectations.iter().take(1).flat_map(|first| writer.expectation(first).into_list())
        {
            fields.add(&key, if key == "op" && expectations.len() > 1 { list(ids.clone()) } else { value });
        }
        section(out, "[[challenge.need]]", &fields);
    }
}
