//! W1 on madsim, over its endpoints. Every send and every receive there sleeps for a millisecond,
//! so it differs from W1 in two ways:
//!
//! - Links take 0 to 7 ms, which makes 2 to 9 ms in all, with W1's mean.
//! - One task cannot keep up, so a node has several that ping in turn and several that answer.
//!   They last, which saves a spawn for each message.

use crate::w1::{self, Packet, LOSS, NODES, PERIOD, PORT};
use madsim::time::{interval_at, sleep_until, Instant};
use madsim::{net::Endpoint, rand::thread_rng, runtime::Runtime, task::spawn, Config};
use std::{io, net::SocketAddr, sync::Arc, time::Duration};

const PINGERS: u32 = 2;
const ANSWERERS: u32 = 12;
const TAG: u64 = 0;

/// Simulates W1 for a span of virtual time.
pub fn run(length: Duration) {
    let mut config = Config::default();
    config.net.packet_loss_rate = LOSS;
    config.net.send_latency = Duration::ZERO..Duration::from_millis(7);
    let runtime = Runtime::with_seed_and_config(1, config);
    let start = runtime.block_on(async { Instant::now() }) + 10 * PERIOD; // binding sleeps too
    for me in 0..NODES {
        let machine = runtime.create_node().ip(address(me).ip()).build();
        machine.spawn(node(me, start));
    }
    runtime.block_on(async move { sleep_until(start + length + PERIOD / 2).await });
}

/// A node's address on the simulated network.
fn address(node: usize) -> SocketAddr {
    ([192, 0, 2, node as u8 + 1], PORT).into()
}

async fn node(me: usize, start: Instant) -> io::Result<()> {
    let endpoint = Arc::new(Endpoint::bind(address(me)).await?);
    for turn in 1..=PINGERS {
        spawn(ping(endpoint.clone(), me, start, turn));
    }
    for _ in 0..ANSWERERS {
        spawn(answer(endpoint.clone(), start));
    }
    Ok(())
}

async fn ping(endpoint: Arc<Endpoint>, me: usize, start: Instant, turn: u32) -> io::Result<()> {
    let mut timer = interval_at(start + turn * PERIOD, PINGERS * PERIOD);
    loop {
        let ping = w1::on_timer(timer.tick().await - start);
        let to = address(w1::other(me, &mut thread_rng()));
        endpoint.send_to_raw(to, TAG, Box::new(ping)).await?;
    }
}

async fn answer(endpoint: Arc<Endpoint>, start: Instant) -> io::Result<()> {
    loop {
        let (payload, from) = endpoint.recv_from_raw(TAG).await?;
        let packet = *payload.downcast::<Packet>().expect("a packet");
        if let Some(pong) = w1::on_packet(packet, || start.elapsed()) {
            endpoint.send_to_raw(from, TAG, Box::new(pong)).await?;
        }
    }
}
