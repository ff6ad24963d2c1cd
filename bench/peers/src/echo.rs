//! madsim's part: one node sends an empty message to five others and waits for their five empty answers.

use madsim::net::Endpoint;
use madsim::runtime::{Handle, Runtime};
use std::net::SocketAddr;

/// Delivers `count` messages, rounded up to whole rounds of ten.
pub(crate) fn messages(count: u64) -> u64 {
    let rounds = count.div_ceil(10);
    Runtime::with_seed_and_config(1, madsim::Config::default()).block_on(async move {
        let at = |node: u8| SocketAddr::from(([10, 0, 0, node], 1));
        let node = |number: u8| Handle::current().create_node().ip(at(number).ip()).build();
        for number in 2..7 {
            node(number).spawn(async move {
                let here = Endpoint::bind(at(number)).await.expect("the address is free");
                loop {
                    let (_, from) = here.recv_from(1, &mut []).await.expect("it goes on for ever");
                    here.send_to(from, 2, &[]).await.expect("nothing is cut");
                }
            });
        }
        let asks = node(1).spawn(async move {
            let here = Endpoint::bind(at(1)).await.expect("the address is free");
            madsim::time::sleep(std::time::Duration::from_secs(1)).await;
            for _ in 0..rounds {
                for number in 2..7 {
                    here.send_to(at(number), 1, &[]).await.expect("nothing is cut");
                }
                for _ in 2..7 {
                    here.recv_from(2, &mut []).await.expect("each answers");
                }
            }
        });
        asks.await.expect("it ends");
    });
    rounds * 10
}
