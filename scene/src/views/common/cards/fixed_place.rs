//! Fixed positions for the clients in a figure with controls. The clients are placed first, around only the parts of the picture that
//! no control changes, so they do not move when the reader changes a setting.

use super::{Client, Form, NO_CARD, Place, anchored};
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Rect, Segment};
use crate::draw::placer::Placer;
use crate::views::common::dial::Dial;

/// The fixed position of a client, with space for its card under any setting of the figure's controls.
#[derive(Clone, Copy)]
pub(crate) struct FixedPlace {
    figure: Rect,
    card: Rect,
    arrow: Segment,
}

impl FixedPlace {
    /// Finds and reserves a position in `plan` for `largest`, a client with the largest cards that it may get. If no position avoids
    /// all obstacles, a client that `is_needed` takes a worse position, and any other gets `None`.
    pub(crate) fn find(dial: &Dial, largest: &Client, is_needed: bool, plan: &mut Placer) -> Option<Self> {
        let place = if is_needed { largest.best_place(dial, plan) } else { largest.roomy_place(dial, plan) }?;
        place.take(plan);
        Some(Self { figure: place.figure, card: place.card, arrow: place.arrow })
    }

    /// Reserves the space that the client needs under the current settings.
    pub(crate) fn take(self, dial: &Dial, client: &Client, placer: &mut Placer) {
        self.place(dial, client).take(placer);
    }

    pub(crate) fn draw(self, dial: &Dial, client: &Client, canvas: &mut Canvas) {
        client.draw(dial, &self.place(dial, client), canvas);
    }

    /// The client's position, with the most detailed card that fits into the space reserved for it.
    fn place<'c>(self, dial: &Dial, client: &'c Client) -> Place<'c> {
        let fits = |form: &&Form| {
            let size = form.size(dial.small);
            size.width <= self.card.size.width + 0.5 && size.height <= self.card.size.height + 0.5
        };
        let form = client.forms.iter().find(fits).unwrap_or(&NO_CARD);
        let card = anchored(self.figure, self.card, form.size(dial.small));
        Place { form, figure: self.figure, card, arrow: self.arrow }
    }
}
