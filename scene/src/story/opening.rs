//! The introduction that a first-time visitor sees: the scenario's last put, a get, and an invitation to change R. The page plays
//! it, and the page's build renders it in advance.

use super::path::Phase;
use super::{Scene, Waypoint, requests};
use crate::facts::event;
use crate::narration::narrate::Sentence;
use ringside_core::{Span, Time};
use ringside_sim::race::Race;
use ringside_sim::{Act, Operation, OperationKind, Recording, What};

/// The time from the answer to the put until the get.
const PAUSE: Span = Span::from_millis(30);

/// The introduction for a first-time visitor, made from a run that ends with a put.
#[derive(Clone, Debug)]
pub struct Opening {
    put: Vec<Waypoint>,
    get_at: Time,
    get: Act,
}

impl Opening {
    /// The opening of a run; `None` unless the run's last request is a write that has ended. Preloaded data is no request.
    #[must_use]
    pub fn of(recording: &Recording) -> Option<Self> {
        let put = recording.trace().ops.last().filter(|op| op.kind.is_write() && !op.is_preloaded())?;
        let get = Operation {
            id: recording.next_op_id(),
            client: Race::READER.to_owned(),
            via: recording.snapshot(put.start_at).owners(&put.key).pop()?,
            key: put.key.clone(),
            kind: OperationKind::Get,
        };
        Some(Self {
            put: Waypoint::of_path(recording, put),
            get_at: put.end.as_ref()?.at + PAUSE,
            get: Act::Operation(get),
        })
    }

    /// The waypoints of the put, one for each of its phases.
    #[must_use]
    pub fn put(&self) -> &[Waypoint] {
        &self.put
    }

    /// The time at which to send the get. It is a little after the put's answer, so that the put has also ended if the run is
    /// repeated on another ring.
    #[must_use]
    pub const fn get_at(&self) -> Time {
        self.get_at
    }

    /// The get, which is sent as a manual action.
    #[must_use]
    pub const fn get(&self) -> &Act {
        &self.get
    }

    /// The opening's first caption, which says what the picture shows. `None` unless the scene is at the first phase of the
    /// request in the scenario's last step.
    #[must_use]
    pub fn introduction(scene: &Scene<'_>) -> Option<Sentence> {
        let view = &scene.view;
        let (request, _) = scene.phase.filter(|(_, phase)| *phase == Phase::Asks)?;
        let op = view.trace().op(request)?;
        let is_last_step = matches!(
            event(view.trace(), op.start_at)?.what,
            What::Act { step: Some(step), .. } if step as usize + 1 == view.recording.scenario().steps.len()
        );
        let (coordinator, _) = op.coordinator.filter(|_| is_last_step)?;
        Some(Sentence::new(
            format!("{}.", requests::asked(view.trace(), op)),
            format!(
                "The circles are servers, called nodes. {} coordinates this request.",
                view.name(coordinator)
            ),
        ))
    }

    /// The opening's last caption, which invites the visitor to change a setting.
    #[must_use]
    pub fn invitation() -> Sentence {
        Sentence::new("Your turn: move R to 1.", "Can a get then miss the latest put?")
    }
}
