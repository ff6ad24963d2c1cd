//! Lists the clients of the Datacenters view. A client appears once at each datacenter to which it sends requests. The list is read
//! from the scenario's steps, or from a close-up's requests, so no client appears or moves during playback.

use super::floor::Site;
use crate::View;
use crate::facts::actions;
use crate::facts::client::{has_failed, recent_requests};
use crate::facts::close_up::CloseUp;
use crate::narration::label;
use ringside_core::NodeId;
use ringside_core::order::by_number;
use ringside_sim::{Act, Op};

/// The most scenario steps that are searched for clients. A picture has space for far fewer clients.
const SEARCHED: usize = 256;
/// Placeholder client names, by datacenter, for datacenters in which no client makes a request.
const PLACEHOLDERS: [&str; 4] = ["client", "client 2", "client 3", "client 4"];

/// A client at one datacenter.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct SiteClient<'a> {
    pub(super) name: &'a str,
    /// The displayed name, as the figure's author words it. Empty for a placeholder client in a scenario that has requests of its
    /// own; such a placeholder is drawn as buttons only.
    pub(super) label: String,
    /// The index of the client's datacenter in the setup.
    pub(super) site: usize,
    /// The client's request to this datacenter that is shown: the selected one, or else the latest.
    pub(super) op: Option<&'a Op>,
}

impl SiteClient<'_> {
    /// Whether the client is drawn with a name, rather than as buttons only.
    pub(super) const fn is_named(&self) -> bool {
        self.op.is_some() || !self.label.is_empty()
    }
}

/// The clients, by datacenter and then in the order of their first request.
pub(super) fn clients<'a>(view: &View<'a>, sites: &[Site<'a>]) -> Vec<SiteClient<'a>> {
    let site_of = |via: NodeId| sites.iter().position(|site| site.nodes.contains(&via));
    let selected = view.op().filter(|op| view.shows(op) && !op.is_preloaded());
    // Under a workload the nodes show one of its keys, and an earlier answer would seem to be about that.
    let is_workload = view.op().is_some_and(|op| !view.shows(op));
    let requests: Vec<&Op> =
        selected.into_iter().chain(recent_requests(view)).filter(|_| !is_workload).collect();
    let close_up = view.close_up();
    let followed = close_up.into_iter().flat_map(CloseUp::requests);
    let followed =
        followed.filter_map(|request| view.trace().op(request)).map(|op| (op.client.as_str(), op.via));
    let planned = actions(view.recording).take(SEARCHED).filter(|_| close_up.is_none()).filter_map(|act| {
        if let Act::Operation(operation) = act {
            Some((operation.client.as_str(), operation.via))
        } else {
            None
        }
    });
    let mut clients: Vec<SiteClient<'a>> = Vec::new();
    for (name, via) in planned.chain(followed).chain(requests.iter().map(|op| (op.client.as_str(), op.via))) {
        let Some(site) = site_of(via) else { continue };
        if clients.iter().all(|client| (client.name, client.site) != (name, site)) {
            let op = requests.iter().copied().find(|op| op.client == name && site_of(op.via) == Some(site));
            clients.push(SiteClient { name, label: label::client(view, name), site, op });
        }
    }
    let vacant = (0..sites.len()).filter(|site| clients.iter().all(|client| client.site != *site));
    let placeholders: Vec<SiteClient<'a>> = vacant.map(|site| placeholder(view, site)).collect();
    clients.extend(placeholders);
    by_number(&mut clients, |client| client.site as u64);
    if is_workload {
        // A workload asks the nodes of every datacenter. Its failures would otherwise seem to be those of one local client.
        for of_site in clients.chunk_by_mut(|one, other| one.site == other.site) {
            of_site[0].label = view.word("workload");
        }
    }
    clients
}

/// A placeholder client for a datacenter that has no client, so that the user can still send requests to it.
fn placeholder<'a>(view: &View<'a>, site: usize) -> SiteClient<'a> {
    let number = site.min(PLACEHOLDERS.len() - 1);
    let label = match number {
        _ if view.recording.has_scripted_requests() || view.close_up().is_some() => String::new(),
        0 => label::client(view, PLACEHOLDERS[0]),
        _ => view.say_number("client {n}", number + 1),
    };
    SiteClient { name: PLACEHOLDERS[number], label, site, op: None }
}

/// Reduces the clients that `competes` accepts to at most `most`; other clients stay. It keeps the client of the view's request
/// first, then those whose request failed, then the most recent. Returns how many removed clients have made a request.
pub(super) fn keep<'a>(
    view: &View<'a>,
    clients: &mut Vec<SiteClient<'a>>,
    most: usize,
    competes: impl Fn(&SiteClient<'a>) -> bool,
) -> usize {
    let rank = |client: &SiteClient<'a>| match client.op {
        Some(op) if view.op().is_some_and(|own| own.request == op.request) => 0,
        Some(op) if has_failed(view, op) => 1,
        Some(op) => 2 + view.position - op.start_at,
        None => u64::MAX,
    };
    let mut indices: Vec<usize> = (0..clients.len()).filter(|index| competes(&clients[*index])).collect();
    by_number(&mut indices, |index| rank(&clients[*index]));
    let dropped = indices.split_off(most.min(indices.len()));
    let with_request = dropped.iter().filter(|index| clients[**index].op.is_some()).count();
    let kept = std::mem::take(clients).into_iter().enumerate().filter(|(index, _)| !dropped.contains(index));
    clients.extend(kept.map(|(_, client)| client));
    with_request
}
