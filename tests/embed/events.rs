//! The markers and violations that a player reports as its clock moves.

use super::Host;
use serde_json::json;

/// Two stale reads, which violate different properties, and a text at time 0.
const STORY: &str = "<ringside-player at='0ms'><script type='application/toml'>
ringside = 2
data = { cart = 'milk' }
cluster = { r = 1, quorum = 'strict', hinted_handoff = false, read_repair = 'off' }
ring = { tokens = { A = 10, B = 40, C = 70 }, keys = { cart = 99 } }
step = [
  { at = '0ms', drop = { kind = 'write', to = 'C' }, say = 'First' },
  { put = { key = 'cart', value = 'eggs', client = 'Alice' }, say = 'Second' },
  { get = { key = 'cart', via = 'C', client = 'Bob' } },
  { get = { key = 'cart', via = 'A', client = 'Alice' } },
  { get = { key = 'cart', via = 'C', client = 'Alice' } },
]
</script></ringside-player>";

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn the_violations_are_those_of_the_stretches_that_were_passed_forwards() {
    const PLAYERS: usize = 12;
    // All moves are made before the search for violations has had a turn, except where `breathes` lets it.
    let moves = "async (of) => {
        let seed = of * 7919 + 1;
        const below = (bound) => (seed = (seed * 48271) % 0x7fffffff) % bound;
        const [player, breathes] = [players[of], of % 2];
        const stretches = [];
        for (let move = 0; move < 12; move += 1) {
          const from = (await player.state()).position;
          const [name, ...given] = [['seek', below(30)], ['seek', '0ms'], ['seek', 'end'], ['step', 1 + below(2), 'request'], ['back', 1 + below(9)]][below(5)];
          await player[name](...given);
          stretches.push([from, (await player.state()).position]);
          if (breathes) await new Promise(requestAnimationFrame);
        }
        return stretches.flatMap(([from, to]) => all.filter((at) => from < at && at <= to));
      }";
    let host = Host::with_script(&STORY.repeat(PLAYERS + 1));
    let positions = |of: usize| format!("heard({of}, 'violation').map(({{ detail }}) => detail.position)");
    host.value(&format!("players[{PLAYERS}].seek('end')"));
    host.page.wait_until("one pass has them all", &format!("new Set({}).size > 1", positions(PLAYERS)));
    host.value(&format!("window.all = {}", positions(PLAYERS)));
    let mut reported = 0;
    for of in 0..PLAYERS {
        let expected = host.value(&format!("({moves})({of})"));
        let count = expected.as_array().unwrap_or_else(|| panic!("{expected}")).len();
        host.page.wait_until("they are reported", &format!("{}.length >= {count}", positions(of)));
        assert_eq!(host.value(&positions(of)), expected, "player {of}");
        reported += count;
    }
    assert!(reported > PLAYERS, "{reported}");
    host.page.assert_no_errors();
}

#[test]
#[ignore = "needs dist/ and Chromium: cargo xtask test"]
fn a_marker_at_time_0_is_reported_once_for_each_start() {
    let host = Host::with_script(STORY);
    let texts = "heard(0, 'marker').map(({ detail }) => detail.text)";
    for call in ["step()", "seek('end')", "seek('0ms')", "seek('end')"] {
        host.value(&format!("players[0].{call}"));
    }
    host.page.wait_until(
        "the last one is reported",
        &format!("{texts}.filter((text) => text === 'Second').length === 2"),
    );
    assert_eq!(host.value(texts), json!(["First", "Second", "First", "Second"]));
}
