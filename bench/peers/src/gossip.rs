//! Fifty hosts that gossip ten times a second. Ringside's nodes exchange membership state. In the other simulators, a
//! host sends an empty message to a random host, which replies with another.

use crate::table::{Row, Unit, seconds};
use ringside_sim::{Recording, Scenario};
use std::cmp::Reverse;
use std::collections::BinaryHeap;
use std::hash::{DefaultHasher, Hasher};
use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::time::Duration;

const HOSTS: u64 = 50;
const EVERY: Duration = Duration::from_millis(100);

/// The next pseudo-random number of a linear congruential generator.
pub(crate) fn next(random: &mut u64) -> u64 {
    *random = random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
    *random >> 33
}

/// The number of messages in `long` seconds of gossip.
const fn messages(long: u64) -> f64 {
    (HOSTS * long * 10 * 2) as f64
}

fn ours(long: u64) -> Recording {
    let text = format!(
        "ringside = 1\ntitle = \"Gossip\"\nuntil = \"{long}s\"\n\
         [cluster]\nnodes = {HOSTS}\ngossip = \"100ms\"\nanti_entropy = \"off\"\n[network]\nloss = \"1/1000\"\n"
    );
    Recording::new(Scenario::parse(&text).unwrap_or_else(|error| panic!("the scenario: {error}")))
}

fn madsim(long: u64) {
    use madsim::net::Endpoint;
    use madsim::runtime::{Handle, Runtime};
    let at = |node: u64| SocketAddr::from(([10, 0, 0, node as u8 + 1], 1));
    Runtime::with_seed_and_config(1, madsim::Config::default()).block_on(async move {
        for host in 0..HOSTS {
            Handle::current().create_node().ip(at(host).ip()).build().spawn(async move {
                let here = std::sync::Arc::new(Endpoint::bind(at(host)).await.expect("the address is free"));
                let receiver = here.clone();
                madsim::task::spawn(async move {
                    loop {
                        let (_, from) = receiver.recv_from(1, &mut []).await.expect("it goes on for ever");
                        receiver.send_to(from, 2, &[]).await.expect("nothing is cut");
                    }
                });
                let mut random = host;
                loop {
                    madsim::time::sleep(EVERY).await;
                    here.send_to(at(next(&mut random) % HOSTS), 1, &[]).await.expect("nothing is cut");
                }
            });
        }
        madsim::time::sleep(Duration::from_secs(long)).await;
    });
}

fn turmoil(long: u64) {
    use turmoil::net::UdpSocket;
    let mut sim =
        turmoil::Builder::new().simulation_duration(Duration::from_secs(2 * long)).rng_seed(1).build();
    for host in 0..HOSTS {
        sim.host(format!("host{host}"), move || async move {
            let here = std::rc::Rc::new(UdpSocket::bind((IpAddr::from(Ipv4Addr::UNSPECIFIED), 1)).await?);
            let mut random = host;
            let mut round = tokio::time::interval(EVERY);
            let mut received = [0; 1];
            loop {
                tokio::select! {
                    _ = round.tick() => {
                        let to = turmoil::lookup(format!("host{}", next(&mut random) % HOSTS));
                        here.send_to(&[0], (to, 1)).await?;
                    }
                    got = here.recv_from(&mut received) => {
                        let (_, from) = got?;
                        if received == [0] {
                            here.send_to(&[1], from).await?;
                        }
                    }
                }
            }
        });
    }
    sim.client("clock", async move {
        tokio::time::sleep(Duration::from_secs(long)).await;
        Ok(())
    });
    sim.run().expect("nothing fails");
}

/// The baseline: a heap of messages, a check of the link and of loss for each, and a hash of all. Returns how many arrived.
fn baseline(long: u64) -> u64 {
    let (mut heap, mut hash, mut random, mut arrived) = (BinaryHeap::new(), DefaultHasher::new(), 1, 0);
    let cut = vec![false; (HOSTS * HOSTS) as usize];
    // A message to oneself is the next round.
    heap.extend((0..HOSTS).map(|host| Reverse((host, host, host, true))));
    while let Some(Reverse((now, from, to, asks))) = heap.pop() {
        if now > long * 1_000_000 {
            break;
        }
        let round = from == to;
        let next_to = if round { next(&mut random) % HOSTS } else { from };
        if round {
            heap.push(Reverse((now + EVERY.as_micros() as u64, to, to, true)));
        } else {
            hash.write_u64(now ^ from << 40 ^ to << 50);
            arrived += 1;
        }
        let lost = cut[(to * HOSTS + next_to) as usize] || next(&mut random) % 1_000 == 0;
        if asks && next_to != to && !lost {
            heap.push(Reverse((now + 5_000, to, next_to, round)));
        }
    }
    std::hint::black_box(hash.finish());
    arrived
}

pub(crate) fn measure(rows: &mut Vec<Row>) {
    const LONG: u64 = 20;
    let mut count = 0;
    let took = seconds(
        || ours(LONG),
        |mut run| {
            run.run_to_end();
            count = run.trace().messages().len();
            run
        },
    );
    let ours = count as f64 / took;
    rows.push(Row {
        what: "gossip among 50 hosts, messages per second".to_owned(),
        unit: Unit::Rate,
        ours,
        peer: Some(("madsim, empty", messages(LONG) / seconds(|| (), |()| madsim(LONG)))),
        baseline: Some(baseline(LONG) as f64 / seconds(|| (), |()| baseline(LONG))),
    });
    rows.push(Row {
        what: "gossip among 50 hosts, against turmoil".to_owned(),
        unit: Unit::Rate,
        ours,
        peer: Some(("turmoil, empty", messages(1) / seconds(|| (), |()| turmoil(1)))),
        baseline: None,
    });
}
