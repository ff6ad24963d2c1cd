//! `[[callout]]`, `[words]` and `[colours]`.

use super::{section, table};
use crate::model::look::{Callout, Ground, Look, Side, Target};
use crate::model::scenario::{ScenarioFile, When};
use crate::support::spelling::write::{Fields, key, quoted, text, time};

pub(super) fn write(out: &mut String, file: &ScenarioFile) {
    let Look { lang: _, callouts, words, nodes, ground, ink } = file.look();
    for callout in callouts {
        section(out, "[[callout]]", &self::callout(callout, file));
    }
    let mut replaced = Fields::default();
    words.replaced().for_each(|(label, text)| replaced.add(&key(label), quoted(text)));
    section(out, "[words]", &replaced);
    let (mut colours, colour) = (Fields::default(), |code: u32| format!("\"#{code:06x}\""));
    let nodes = table(nodes.iter().map(|(node, code)| (node.as_str(), colour(*code))));
    colours.add_some("nodes", nodes, |nodes| nodes);
    colours.add_some("ground", *ground, |ground| match ground {
        Ground::Transparent => quoted("none"),
        Ground::Colour(code) => colour(code),
    });
    colours.add_some("ink", *ink, colour);
    section(out, "[colours]", &colours);
}

fn callout(Callout { target, text: said, from, until, side }: &Callout, file: &ScenarioFile) -> Fields {
    let mut fields = Fields::default();
    match target {
        Target::Node(name) => fields.add("node", quoted(name)),
        Target::Token(position) => fields.add("token", file.ring_options().number(*position)),
        Target::Key(key) => fields.add("key", quoted(key.as_str())),
        Target::Op(id) => fields.add("op", quoted(id)),
        Target::Client(name) => fields.add("client", quoted(name)),
        Target::Datacenter(name) => fields.add("datacenter", quoted(name)),
    }
    fields.add("text", text(said));
    for (name, when) in [("from", from), ("until", until)] {
        fields.add_some(name, when.as_ref(), |when| match when {
            When::At(at) => time(*at),
            When::After { op, .. } => quoted(op),
            When::AfterPrevious(_) => unreachable!("a file has no such callout"),
        });
    }
    let other = Side::WORDS.into_iter().find(|(_, known)| known == side && *side != Side::Left);
    fields.add_some("side", other, |(word, _)| quoted(word));
    fields
}
