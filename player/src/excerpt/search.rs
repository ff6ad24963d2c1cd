//! Looks for a seed and a moment at which the retold story has the page's picture.
//!
//! Without the playground's opening, messages get other delays. So seeds are tried until the answers, the tally, and each
//! node's values, hints and suspicions are those of the page. Durations, counters and earlier quorums may differ.

use super::Excerpt;
use super::picture::{Picture, show};
use super::retelling::{Retelling, rounded_up};
use crate::actions::seek::Seek;
use crate::session::Session;
use ringside_core::{Note, Span, Time};
use ringside_scene::figure::END;
use ringside_scene::{Selection, StageView, Waypoint};
use ringside_sim::{Act, ScenarioFile, Step, When};

/// The seeds that are tried, for each start of the story.
const SEEDS: u64 = 32;
/// The events that all tries may take together, as a multiple of `Run::at_once`.
const MOST_SLICES: u64 = 30;
/// The units to which a moment is rounded, in µs. The first one that keeps the picture is taken.
const UNITS: [u64; 6] = [1_000_000, 100_000, 10_000, 1_000, 100, 1];
/// How many seconds later than on the page the picture may come. Gossip takes a few rounds more with some seeds.
const SLACK: u64 = 3;
const SECOND: Span = Span::from_secs(1);

/// A file, and a player of it that shows the page's picture.
struct Found {
    player: Session,
    at: Time,
}

/// The excerpt of the visitor's story alone; `None` if no try shows the page's picture.
pub(super) fn retold(page: &Session, picture: &Picture) -> Option<Excerpt> {
    // A comparison quotes durations, which no other run repeats.
    if page.comparison().is_some() || page.position() > picture.most_events {
        return None;
    }
    let retelling = Retelling::of(page, picture)?;
    retelling.as_lookup(page).iter().chain([&retelling]).find_map(|it| with_any_seed(page, picture, it))
}

fn with_any_seed(page: &Session, picture: &Picture, retelling: &Retelling) -> Option<Excerpt> {
    // The tries run what a reader's player would read.
    let file = ScenarioFile::parse(&retelling.file.to_compact_toml()).ok()?;
    let starts =
        (!needs_heartbeats(page, picture)).then_some(None).into_iter().chain([Some(retelling.start)]);
    let mut events_left = page.run().at_once() * MOST_SLICES;
    for start in starts {
        for seed in 1..=SEEDS {
            let file = file.edited(|scenario| {
                scenario.setup.seed = seed;
                if let Some((first, start)) = scenario.steps.first_mut().zip(start) {
                    first.when = When::At(start);
                }
            });
            let mut attempt = Attempt { retelling, file, events: 0 };
            if let Some(found) = attempt.find() {
                return found.excerpt(page, &retelling.picture);
            }
            events_left = events_left.checked_sub(attempt.events)?;
        }
    }
    None
}

/// Whether the story needs failure detectors that have measured the gaps between heartbeats, as they have on the page.
fn needs_heartbeats(page: &Session, picture: &Picture) -> bool {
    let events = page.recording().trace().events().iter().take(page.position() as usize);
    [StageView::GOSSIP, StageView::MEMBERS].contains(&picture.view)
        || page.run().story().at(page.position()).awaits_suspicion(page.recording().trace())
        || events.flat_map(|event| &event.notes).any(|note| matches!(note, Note::Suspects { .. }))
}

/// The try of one seed.
struct Attempt<'a> {
    retelling: &'a Retelling,
    file: ScenarioFile,
    /// The number of events that it has simulated.
    events: u64,
}

impl Attempt<'_> {
    fn find(&mut self) -> Option<Found> {
        let picture = &self.retelling.picture;
        let mut player = self.play(self.file.clone())?;
        let shows_it_at_end = picture.is_shown_at(&mut player, END);
        if !player.view(&Selection::default(), |end| picture.gist.may_precede(end)) {
            return None;
        }
        if picture.step.is_some() {
            return at_step(player, picture);
        }
        if shows_it_at_end {
            return Some(Found { player, at: END });
        }
        let last = *player.recording().trace().act_positions().last()?;
        let wanted = player.recording().trace().time_of(last) + self.retelling.offset;
        if let Some(at) = moment(&mut player, picture, last, wanted, Time::ZERO) {
            return Some(Found { player, at });
        }
        self.past_the_end(&player, last, wanted)
    }

    /// Prolongs the story of `ended`, whose last step is at position `last`, up to a moment that has the picture.
    fn past_the_end(&mut self, ended: &Session, last: u64, wanted: Time) -> Option<Found> {
        let picture = &self.retelling.picture;
        let recording = ended.recording();
        let rested = recording.trace().time_of(recording.end_of_action(last, u64::MAX)?);
        let mut longer =
            self.play(with_wait(&self.file, wanted.max(rested).since(rested) + SECOND.times(SLACK + 1)))?;
        let at = moment(&mut longer, picture, last, wanted, rested)?;
        let mut player = self.play(with_wait(&self.file, at.since(rested)))?;
        picture.is_shown_at(&mut player, END).then_some(Found { player, at: END })
    }

    fn play(&mut self, file: ScenarioFile) -> Option<Session> {
        let picture = &self.retelling.picture;
        let player = picture.player(file, Vec::new(), None);
        self.events += player.as_ref().map_or(picture.most_events, |player| player.recording().len());
        player
    }
}

/// A file that goes on for a while after its last step. With `until` instead, it would cut off the steps that an author adds.
fn with_wait(file: &ScenarioFile, wait: Span) -> ScenarioFile {
    file.edited(|scenario| {
        scenario.steps.push(Step { when: When::AfterPrevious(wait), act: Act::Note, say: None });
    })
}

/// Moves a player to the page's step within the last request.
fn at_step(mut player: Session, picture: &Picture) -> Option<Found> {
    let recording = player.recording();
    for step in Waypoint::of_path(recording, recording.trace().requests().last()?) {
        show(&mut player, Seek::Waypoint(step));
        if player.scene(&Selection::default(), |scene| scene.step()) == picture.step
            && picture.is_shown_by(&player)
        {
            return Some(Found { at: player.time(), player });
        }
    }
    None
}

/// Moves a player to a moment that has the picture, and lies a round time after `origin`. The candidates are `wanted`, the beats and
/// the messages of the step at position `last`, and the next whole seconds.
fn moment(player: &mut Session, picture: &Picture, last: u64, wanted: Time, origin: Time) -> Option<Time> {
    let trace = player.recording().trace();
    let end = player.recording().ended();
    let mut times = vec![wanted];
    times.extend(player.run().story().around(last - 1).1.iter().map(|beat| trace.time_of(beat.position())));
    let request = trace.requests().last().filter(|op| op.start_at == last);
    times.extend(request.iter().flat_map(|op| &op.sent).filter_map(|id| Some(trace.message(*id).fate?.at)));
    let second = origin + rounded_up(wanted.max(origin).since(origin), SECOND);
    times.extend((0..=SLACK).map(|later| second + SECOND.times(later)));
    times.retain(|at| (origin..=end).contains(at));
    let found = times.into_iter().find(|at| picture.is_shown_at(player, *at))?;
    let rounded = UNITS.map(|unit| origin + rounded_up(found.since(origin), Span::from_micros(unit)));
    rounded.into_iter().find(|at| *at <= end && picture.is_shown_at(player, *at))
}

impl Found {
    fn excerpt(self, page: &Session, picture: &Picture) -> Option<Excerpt> {
        let Self { player, at } = self;
        let mut bookmark = player.bookmark();
        bookmark.looks_up = page.looks_up() || picture.has_other_key_than(&player);
        bookmark.key = picture.key.as_ref().filter(|_| bookmark.looks_up).map(ToString::to_string);
        let text = bookmark.link.file.to_compact_toml();
        let remarks = picture.lacking_at(&mut picture.player_of_text(&text, None)?, at).into_iter().collect();
        Some(Excerpt { bookmark, text, at, is_default_moment: false, remarks })
    }
}
