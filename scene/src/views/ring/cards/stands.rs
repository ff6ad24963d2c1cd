//! Clients that keep their places whatever a reader chooses. They are placed first, by what no choice changes.

use super::{Client, Effort, Form, NO_CARD, Place, Side};
use crate::draw::canvas::Canvas;
use crate::draw::geometry::{Rect, Segment};
use crate::draw::placer::Placer;
use crate::views::ring::dial::Dial;

/// The place of a client, with room for its card under any choice.
#[derive(Clone, Copy)]
pub(crate) struct Stand {
    figure: Rect,
    card: Rect,
    side: Side,
    arrow: Segment,
}

impl Stand {
    /// Finds and takes a place in `plan` for a client with the largest cards that it may get. It keeps off `kept_free` if it can,
    /// and unless it `is_needed`, it has no place otherwise.
    pub(crate) fn find(
        dial: &Dial,
        largest: &Client,
        kept_free: &[Rect],
        is_needed: bool,
        plan: &mut Placer,
    ) -> Option<Self> {
        let tidy = plan.trying(|plan| {
            kept_free.iter().for_each(|rect| plan.take(*rect));
            largest.roomy_place(dial, plan)
        });
        let anyhow = || Effort::ALL.into_iter().find_map(|effort| largest.place(dial, plan, effort));
        let place = if is_needed { tidy.or_else(anyhow) } else { tidy }?;
        place.take(plan);
        Some(Self { figure: place.figure, card: place.card, side: place.side, arrow: place.arrow })
    }

    /// Takes the room that the client needs under the present choices.
    pub(crate) fn take(self, dial: &Dial, client: &Client, placer: &mut Placer) {
        self.place(dial, client).take(placer);
    }

    pub(crate) fn draw(self, dial: &Dial, client: &Client, canvas: &mut Canvas) {
        client.draw(dial, &self.place(dial, client), canvas);
    }

    /// The client's place, with the fullest card that fits.
    fn place<'c>(self, dial: &Dial, client: &'c Client) -> Place<'c> {
        let fits = |form: &&Form| {
            let size = form.size(dial.small);
            size.width <= self.card.size.width + 0.5 && size.height <= self.card.size.height + 0.5
        };
        let form = client.forms.iter().find(fits).unwrap_or(&NO_CARD);
        let card = self.side.anchored(self.card, form.size(dial.small));
        Place { form, figure: self.figure, card, side: self.side, arrow: self.arrow }
    }
}
