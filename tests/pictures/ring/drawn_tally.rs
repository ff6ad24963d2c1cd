//! The tally on the ring, read back from its marks.

use ringside_core::NodeId;
use ringside_scene::mark::Anchor;
use ringside_scene::{Ink, Mark, Point, Shape};

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Sign {
    Counted,
    Late,
    Hint,
    Cross,
    Awaited,
    /// A thin tick: a response that did not count, or one for whose word there is no room.
    Tick,
    Blank,
}

pub(super) struct Drawn {
    pub(super) nodes: Vec<NodeId>,
    pub(super) requests: Vec<Request>,
    /// What follows each node's signs.
    pub(super) ends: Vec<End>,
    pub(super) shaded: Vec<NodeId>,
}

#[derive(Debug)]
pub(super) struct Request {
    /// Such as `put milk, W = 2`.
    pub(super) heading: String,
    pub(super) at: Point,
    /// One for each node.
    pub(super) signs: Vec<Sign>,
}

/// The end of a node's row.
#[derive(Debug, Default)]
pub(super) struct End {
    pub(super) chips: Vec<Chip>,
    /// A clock or a timestamp.
    pub(super) decider: Option<String>,
    pub(super) remark: Option<String>,
    /// The word after a ✕.
    pub(super) mishap: Option<String>,
    /// The label of the replica that the node stands in for.
    pub(super) owner: Option<String>,
}

#[derive(Debug)]
pub(super) struct Chip {
    pub(super) words: String,
    pub(super) is_pale: bool,
    pub(super) is_dashed: bool,
}

impl Drawn {
    /// The form with a row for each node; `None` if the picture does not have it.
    pub(super) fn with_rows(marks: &[Mark]) -> Option<Self> {
        let heading = |pair: &[Mark]| match (&pair[0].shape, &pair[1].shape) {
            (Shape::Text { text, .. }, Shape::Text { at, text: level, lettering })
                if lettering.anchor == Anchor::Middle && is_level(level) =>
            {
                Some(Request { heading: format!("{text}, {level}"), at: *at, signs: Vec::new() })
            }
            _ => None,
        };
        let mut requests: Vec<Request> = marks.windows(2).filter_map(heading).collect();
        let below = &marks[marks.windows(2).rposition(|pair| heading(pair).is_some())? + 2..];
        let mut drawn_rows = Vec::new();
        // A thin rule divides the rows from the notes.
        let mut rest = below.split(|mark| mark.stroke.is_some_and(|it| it.width == 0.8)).next()?;
        while let Some((node, at)) = rest.first().and_then(head) {
            let is_text = |mark: &Mark| matches!(mark.shape, Shape::Text { .. });
            // A row may go on below its disc, with an indent or with a reply that needs the whole width.
            let is_reply = |mark: &Mark| matches!(&mark.shape, Shape::Text { text, .. } if text == "reply");
            let is_in_row = |mark: &&Mark| {
                head(mark).is_none() && (middle(mark).x > at.x - 2.0 || !is_text(mark) || is_reply(mark))
            };
            let length = 1 + rest[1..].iter().take_while(is_in_row).count();
            let is_name = |mark: &&Mark| is_text(mark) && mark.fill != Some(Ink::Muted);
            let row = &rest[1 + rest[1..length].iter().take_while(is_name).count()..length];
            drawn_rows.push((node, at, row));
            rest = &rest[length..];
        }
        let mut ends = Vec::new();
        for (_, _, row) in &drawn_rows {
            let (signs, end) = read_row(row);
            let column = |x: f64| {
                let off = |index: &usize| ((requests[*index].at.x - x).abs() * 100.0) as u64;
                (0..requests.len()).min_by_key(off)
            };
            let placed: Vec<_> = signs.into_iter().map(|(x, sign)| (column(x), sign)).collect();
            for (index, request) in requests.iter_mut().enumerate() {
                let own = placed.iter().find(|(column, _)| *column == Some(index));
                request.signs.push(own.map_or(Sign::Blank, |(_, sign)| *sign));
            }
            ends.push(end);
        }
        let heads: Vec<(NodeId, Point)> = drawn_rows.iter().map(|(node, at, _)| (*node, *at)).collect();
        Some(Self::new(marks, &heads, requests, ends))
    }

    /// The node and the sign of each pair in a panel of one line, which follows the picture's last rule.
    pub(super) fn in_line(marks: &[Mark]) -> Vec<(NodeId, Sign)> {
        let is_rule = |mark: &Mark| mark.stroke.is_some_and(|stroke| stroke.ink == Ink::Hair);
        let line = &marks[marks.iter().rposition(is_rule).unwrap_or(0)..];
        line.windows(3).filter_map(|three| Some((head(&three[0])?.0, sign(&three[2])?))).collect()
    }

    fn new(marks: &[Mark], heads: &[(NodeId, Point)], requests: Vec<Request>, ends: Vec<End>) -> Self {
        let is_shaded = |head: Point| {
            marks.iter().any(|mark| match &mark.shape {
                Shape::Path { points, .. } if mark.opacity == 0.16 => {
                    let [low, high] = bounds(points);
                    (low.x..high.x).contains(&head.x) && (low.y..high.y).contains(&head.y)
                }
                _ => false,
            })
        };
        let shaded = heads.iter().filter(|(_, head)| is_shaded(*head)).map(|(node, _)| *node).collect();
        Self { nodes: heads.iter().map(|(node, _)| *node).collect(), requests, ends, shaded }
    }
}

fn is_level(text: &str) -> bool {
    text.starts_with("W = ") || text.starts_with("R = ")
}

/// The node and the centre of a small disc or a name tag.
fn head(mark: &Mark) -> Option<(NodeId, Point)> {
    let Ink::Node(node) = mark.fill? else { return None };
    (mark.stroke?.width == 1.0).then(|| (node, middle(mark)))
}

/// The signs of a row, each with its x coordinate, and what follows them.
fn read_row(marks: &[Mark]) -> (Vec<(f64, Sign)>, End) {
    let mut signs = Vec::new();
    let mut end = End::default();
    let mut plate: Option<&Mark> = None;
    for mark in marks {
        match (&mark.shape, plate) {
            (Shape::Path { closed: true, .. }, _) => plate = Some(mark),
            // A tombstone's chip has a cross before its word.
            (Shape::Path { .. }, Some(_)) => {}
            (Shape::Text { text, .. }, Some(behind)) => {
                end.chips.push(Chip {
                    words: text.clone(),
                    is_pale: behind.fill == Some(Ink::Shade) || behind.opacity < 1.0,
                    is_dashed: behind.stroke.is_some_and(|stroke| stroke.dashed),
                });
                plate = None;
            }
            (Shape::Text { text, .. }, None) if text == "reply" => {}
            (Shape::Text { text, .. }, None) if let Some(owner) = text.strip_prefix("for ") => {
                end.owner = Some(owner.to_owned());
            }
            (Shape::Text { text, .. }, None)
                if ["down", "was down", "cut off", "lost", "ack lost", "reply lost"].contains(&&**text) =>
            {
                end.mishap = Some(text.clone());
            }
            _ if let Some(sign) = sign(mark) => signs.push((middle(mark).x, sign)),
            (Shape::Text { text, .. }, None) if end.chips.is_empty() => end.remark = Some(text.clone()),
            (Shape::Text { text, .. }, None) => end.decider = Some(text.clone()),
            _ => {}
        }
    }
    (signs, end)
}

fn sign(mark: &Mark) -> Option<Sign> {
    match &mark.shape {
        Shape::Circle { .. } => Some(if mark.fill.is_some() { Sign::Counted } else { Sign::Awaited }),
        Shape::Text { text, .. } if text == "hint" => Some(Sign::Hint),
        Shape::Text { text, .. } if text == "late" => Some(Sign::Late),
        Shape::Path { points, .. } if points.len() == 2 => Some(Sign::Cross),
        Shape::Path { points, .. } if points.len() == 3 && mark.stroke?.ink == Ink::Muted => Some(Sign::Tick),
        _ => None,
    }
}

fn middle(mark: &Mark) -> Point {
    match &mark.shape {
        Shape::Circle { centre, .. } | Shape::Arc { centre, .. } => *centre,
        Shape::Text { at, .. } => *at,
        Shape::Curve { control, .. } => *control,
        Shape::Path { points, .. } => {
            let [low, high] = bounds(points);
            low.towards(high, 0.5)
        }
    }
}

/// The top left and the bottom right corner of the box around some points.
fn bounds(points: &[Point]) -> [Point; 2] {
    [f64::min, f64::max].map(|pick| {
        let corner = points
            .iter()
            .copied()
            .reduce(|one, other| Point::new(pick(one.x, other.x), pick(one.y, other.y)));
        corner.unwrap_or_default()
    })
}
