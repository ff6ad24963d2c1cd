//! Each button over the Datacenters view lies in the frame of the nodes that it acts on. The frames are read from the picture.

use super::visit::Visit;
use ringside_sim::Scenario;
use ringside_sim::share::link::FileLink;
use ringside_tests::browser::{Browser, Site, dist};
use serde_json::json;

const WINDOWS: [(u32, u32); 8] =
    [(390, 664), (600, 900), (768, 1024), (1024, 768), (1280, 800), (1366, 641), (1600, 900), (1920, 1080)];

/// The number of nodes in each rack of each datacenter.
const CLUSTERS: [&[&[u32]]; 3] = [&[&[2, 1, 1], &[1, 1, 1]], &[&[2, 2], &[3], &[2, 2]], &[&[3, 3, 3]]];

/// Defines `frameOf` for the page. On its canvas, a rack ends at the colour of its datacenter, and a datacenter where nothing is painted.
const PAINTED_FRAMES: &str =
    "const root = document.querySelector('.stage'), box = root.getBoundingClientRect();
    const copy = new OffscreenCanvas(box.width, box.height).getContext('2d', { willReadFrequently: true });
    copy.drawImage(root.querySelectorAll('canvas')[1], 0, 0, box.width, box.height);
    const colour = (x, y) => copy.getImageData(x - box.left, y - box.top, 1, 1).data;
    const frameOf = (button, isRack) => {
      const [x, y] = [(button.left + button.right) / 2, button.bottom - 3];
      const walk = (from, step, goesOn) => { let at = from; while (goesOn(at)) at += step; return at; };
      const [top, bottom] = [-1, 1].map((step) => walk(y, step, (at) => colour(x, at)[3] > 0));
      const shade = colour(x, bottom - 2).join();
      const isWithin = (at) => colour(at, y)[3] > 0 && !(isRack && colour(at, y).join() === shade);
      const [left, right] = [-1, 1].map((step) => walk(x, step, isWithin));
      return { left, top, right, bottom };
    };";

/// Defines `frameOf` for a player: the smallest plate of its picture beneath the button.
const DRAWN_FRAMES: &str = "const root = document.querySelector('ringside-player').shadowRoot;
    const plates = [...root.querySelectorAll('svg.figure path[fill*=shade], svg.figure path[fill*=ground]')].map((it) => it.getBoundingClientRect());
    const frameOf = (button) => {
      const [x, y] = [(button.left + button.right) / 2, (button.top + button.bottom) / 2];
      const beneath = plates.filter((it) => it.left < x && x < it.right && it.top < y && y < it.bottom);
      return beneath.filter((it) => it.height > 1.5 * button.height || it.width > 1.5 * button.width)
        .sort((one, other) => one.width * one.height - other.width * other.height)[0] ?? {};
    };";

/// The buttons that stick out of their frame, or whose frame has other nodes than their own. A node's name begins with the letter of
/// its datacenter and the number of its rack.
const MISPLACED: &str = "const controls = [...root.querySelectorAll('[aria-label]')].map((it) => [it.ariaLabel, it]);
    const named = (pattern) => controls.map(([label, it]) => [pattern.exec(label), it]).filter(([found]) => found);
    const discs = named(/^(?:Node|Crash) ([a-z]\\d\\d)\\b/).map(([found, it]) => [found[1], it.getBoundingClientRect()]);
    const buttons = named(/^Crash (?:r(\\d)|(?:r(\\d) of )?dc-([a-z]))$/);
    const faults = buttons.filter(([[, onlyRack, rack = onlyRack, letter = 'a'], it]) => {
      const button = it.querySelector('rect').getBoundingClientRect(), frame = frameOf(button, !!rack);
      const has = (x, y) => frame.left - 2 <= x && x <= frame.right + 2 && frame.top - 2 <= y && y <= frame.bottom + 2;
      const fits = ([name, disc]) => has(disc.x + disc.width / 2, disc.y + disc.height / 2) === name.startsWith(letter + (rack ?? ''));
      return !(has(button.left, button.top) && has(button.right, button.bottom) && discs.every(fits));
    });
    const [mayLackRoom] = arguments;
    return discs.length && (buttons.length || mayLackRoom) ? faults.map(([found]) => found[0]) : ['no buttons'];";

fn link(cluster: &[&[u32]], steps: &str) -> String {
    let [mut nodes, mut zones, mut datacenters, mut copies] = [const { Vec::<String>::new() }; 4];
    for (letter, racks) in ('a'..).zip(cluster) {
        let mut own = Vec::new();
        for (rack, size) in (1..).zip(*racks) {
            let names = (1..=*size).map(|node| format!("{letter}{rack}{node}"));
            zones.extend(names.clone().map(|name| format!("{name} = 'r{rack}'")));
            own.extend(names);
        }
        datacenters.push(format!("dc-{letter} = {own:?}"));
        copies.push(format!("dc-{letter} = 2"));
        nodes.extend(own);
    }
    let [zones, datacenters, copies] = [zones, datacenters, copies].map(|list| list.join(", "));
    let file = format!(
        "ringside = 1\nstep = [{steps}]\n[cluster]\nnodes = {nodes:?}\nzones = {{ {zones} }}\n\
         centres = {{ {datacenters} }}\nn = {{ {copies} }}\nr = 1\nw = 1\n[network.between]\ndelay = '40ms'"
    );
    let file = if cluster.len() == 1 { file.replace("[network.between]", "[network]") } else { file };
    FileLink::to(Scenario::parse(&file).expect("it is valid").into()).to_text()
}

/// If the picture `is_crowded`, a low window may leave a datacenter's box no room for a button with a word.
fn check_all_windows(page: &Browser, frames: &str, is_crowded: bool, what: &str) {
    for (width, height) in WINDOWS {
        page.resize(width, height);
        page.next_frame();
        page.poll(|| {
            match page.execute(&format!("{frames}{MISPLACED}"), &[json!(is_crowded && height < 1000)]) {
                faults if faults == json!([]) => Ok(()),
                faults => Err(format!("{what}, {width} × {height}: {faults}")),
            }
        });
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_buttons_of_the_page_stay_in_their_frames_with_and_without_traffic() {
    for (cluster, stage) in CLUSTERS.into_iter().flat_map(|it| [(it, "story"), (it, "explore")]) {
        let visit = Visit::moving(&format!("{}&stage={stage}&view=datacenters", link(cluster, "")));
        let page = &visit.page;
        check_all_windows(page, PAINTED_FRAMES, false, &format!("{cluster:?} in {stage}"));
        page.button("Run traffic").click();
        visit.wait_moment("the traffic has begun", |now| now.event > 500);
        page.button("Pause").click();
        visit.picture("Datacenters").wait_text("requests");
        check_all_windows(
            page,
            PAINTED_FRAMES,
            cluster.len() > 2,
            &format!("{cluster:?} in {stage}, under traffic"),
        );
        page.assert_no_errors();
    }
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_buttons_of_a_player_stay_in_their_frames_with_and_without_traffic() {
    let (site, page) = (Site::start(&dist(), &[]), Browser::in_real_time());
    let stories = [
        "{ at = '1ms', put = { key = 'cart', value = 'milk' } }",
        "{ at = '1ms', workload = { rate = 50, for = '2s' } }",
    ];
    for (cluster, steps) in CLUSTERS.into_iter().flat_map(|it| stories.map(|steps| (it, steps))) {
        page.open_raw("about:blank");
        page.open_raw(&site.url(&format!("embed.html{}&view=datacenters", link(cluster, steps))));
        page.wait_until(
            "the player is drawn",
            "document.querySelector('ringside-player')?.shadowRoot?.querySelector('svg.figure')",
        );
        check_all_windows(&page, DRAWN_FRAMES, false, &format!("{cluster:?} with {steps}"));
    }
}
