//! What several joins have moved together. The rest of the view is about the last of them.

use super::movement;
use crate::draw::label::Label;
use crate::draw::mark::{Ink, Lettering};
use crate::draw::parts::SMALLEST_TEXT;
use crate::facts::movement::growth::Growth;
use crate::story::Scene;
use crate::views::common::dial::Dial;

fn of(scene: &Scene<'_>) -> Option<Growth> {
    let last = movement(scene).filter(|last| last.switched_at(&scene.view).is_some())?;
    *scene.story.growth.get(last.begun, || Growth::until(scene.view.recording, &last))
}

/// The sentence for the caption.
pub(super) fn sentence(scene: &Scene<'_>) -> Option<String> {
    let Growth { moved, joins, .. } = of(scene)?;
    Some(format!("After {joins} joins, {moved} % of the copies are on other nodes."))
}

/// The same as a line in the picture.
pub(super) fn label(scene: &Scene<'_>, dial: &Dial) -> Option<Label> {
    let Growth { moved, members: [before, after], .. } = of(scene).filter(|_| !dial.bare)?;
    let words = format!("{before} → {after} nodes: {moved} % moved");
    Some(
        Label::new(words, Lettering::plain(dial.small + 1.0).bold().halo(), Ink::Text).down_to(SMALLEST_TEXT),
    )
}
