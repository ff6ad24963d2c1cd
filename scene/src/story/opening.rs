//! What a first visit shows: the scenario's last put, a get, and an invitation. The page plays it, and its build draws it in advance.

use super::path::Phase;
use super::{Scene, Waypoint, requests};
use crate::facts::event;
use crate::narration::narrate::Sentence;
use ringside_core::{Span, Time};
use ringside_sim::race::Race;
use ringside_sim::{Act, Operation, OperationKind, Recording, What};

/// The time from the answer to the put until the get.
const PAUSE: Span = Span::from_millis(30);

/// The opening of a run that ends with a put.
#[derive(Clone, Debug)]
pub struct Opening {
    put: Vec<Waypoint>,
    get_at: Time,
    get: Act,
}

impl Opening {
    /// `None` unless the run's last request is a write that has ended.
    #[must_use]
    pub fn of(recording: &Recording) -> Option<Self> {
        let put = recording.trace().ops.last().filter(|op| op.kind.is_write())?;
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

    /// The steps of the put.
    #[must_use]
    pub fn put(&self) -> &[Waypoint] {
        &self.put
    }

    /// The time of the get. It leaves the put room to end on another ring, too.
    #[must_use]
    pub const fn get_at(&self) -> Time {
        self.get_at
    }

    /// The get, which is sent as a manual action.
    #[must_use]
    pub const fn get(&self) -> &Act {
        &self.get
    }

    /// The caption of the first step, which says what the picture is. `None` unless the scene shows that step of the scenario's last request.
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

    /// The caption of the last step.
    #[must_use]
    pub fn invitation() -> Sentence {
        Sentence::new("Your turn: move R to 1.", "Can a get then miss the latest put?")
    }
}
