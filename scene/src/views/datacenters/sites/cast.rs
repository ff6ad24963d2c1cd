//! The clients that the Datacenters view has: each client of the story at each datacenter that it asks. They come from the
//! scenario's steps, so that playback adds none and moves none.

use super::floor::Site;
use crate::View;
use crate::facts::actions;
use crate::facts::client::{has_failed, recent_requests};
use crate::narration::label;
use ringside_core::NodeId;
use ringside_core::order::by_number;
use ringside_sim::{Act, Op};

/// The most steps that are searched for clients. A picture has room for far fewer.
const SEARCHED: usize = 256;
/// Placeholder client names, by datacenter, for datacenters in which no client makes a request.
const USUAL: [&str; 4] = ["client", "client 2", "client 3", "client 4"];

/// A client at one datacenter.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Member<'a> {
    pub(super) name: &'a str,
    /// Its name in the author's words. It is empty for a placeholder in a story with requests, which has only buttons.
    pub(super) label: String,
    /// The index of its datacenter.
    pub(super) site: usize,
    /// Its latest request there, or the one that is selected.
    pub(super) op: Option<&'a Op>,
}

impl Member<'_> {
    pub(super) const fn is_named(&self) -> bool {
        self.op.is_some() || !self.label.is_empty()
    }
}

/// The clients, by datacenter and then in the order of their first request.
pub(super) fn members<'a>(view: &View<'a>, sites: &[Site<'a>]) -> Vec<Member<'a>> {
    let site_of = |via: NodeId| sites.iter().position(|site| site.nodes.contains(&via));
    let selected = view.op().filter(|op| !op.is_of_workload() && !op.is_preloaded());
    let requests: Vec<&Op> = selected.into_iter().chain(recent_requests(view)).collect();
    let planned = actions(view.recording).take(SEARCHED).filter_map(|act| {
        if let Act::Operation(operation) = act {
            Some((operation.client.as_str(), operation.via))
        } else {
            None
        }
    });
    let mut members: Vec<Member<'a>> = Vec::new();
    for (name, via) in planned.chain(requests.iter().map(|op| (op.client.as_str(), op.via))) {
        let Some(site) = site_of(via) else { continue };
        if members.iter().all(|member| (member.name, member.site) != (name, site)) {
            let op = requests.iter().copied().find(|op| op.client == name && site_of(op.via) == Some(site));
            members.push(Member { name, label: label::client(view, name), site, op });
        }
    }
    let vacant = (0..sites.len()).filter(|site| members.iter().all(|member| member.site != *site));
    let placeholders: Vec<Member<'a>> = vacant.map(|site| placeholder(view, site)).collect();
    members.extend(placeholders);
    by_number(&mut members, |member| member.site as u64);
    members
}

/// The client that a visitor can be in a datacenter without any.
fn placeholder<'a>(view: &View<'a>, site: usize) -> Member<'a> {
    let number = site.min(USUAL.len() - 1);
    let label = match number {
        _ if view.recording.has_scripted_requests() => String::new(),
        0 => label::client(view, USUAL[0]),
        _ => view.say_number("client {n}", number + 1),
    };
    Member { name: USUAL[number], label, site, op: None }
}

/// Keeps at most `most` of the clients that `competes` accepts: that of the view's request, those that have failed, and then
/// those that asked last. Returns how many of those that go have made a request.
pub(super) fn keep<'a>(
    view: &View<'a>,
    members: &mut Vec<Member<'a>>,
    most: usize,
    competes: impl Fn(&Member<'a>) -> bool,
) -> usize {
    let rank = |member: &Member<'a>| match member.op {
        Some(op) if view.op().is_some_and(|own| own.request == op.request) => 0,
        Some(op) if has_failed(view, op) => 1,
        Some(op) => 2 + view.position - op.start_at,
        None => u64::MAX,
    };
    let mut indices: Vec<usize> = (0..members.len()).filter(|index| competes(&members[*index])).collect();
    by_number(&mut indices, |index| rank(&members[*index]));
    let dropped = indices.split_off(most.min(indices.len()));
    let with_request = dropped.iter().filter(|index| members[**index].op.is_some()).count();
    let kept = std::mem::take(members).into_iter().enumerate().filter(|(index, _)| !dropped.contains(index));
    members.extend(kept.map(|(_, member)| member));
    with_request
}
