//! W1 on turmoil, over UDP, in its default ticks of a millisecond. It differs from W1 in two ways:
//!
//! - Latencies are whole milliseconds on a clipped exponential curve, with W1's range and mean.
//! - The sender draws the losses, because `fail_rate` drops everything in flight on a link.

use crate::w1::{self, Packet, LOSS, NODES, PERIOD, PORT};
use rand::{rngs::SmallRng, Rng, SeedableRng};
use std::net::{Ipv4Addr, SocketAddr};
use std::{rc::Rc, time::Duration};
use tokio::time::{interval_at, Instant};
use turmoil::net::UdpSocket;

/// The rate of an exponential X for which 1 + min(9, ⌊9X⌋) has the mean 5.5.
const CURVE: f64 = 1.388;

/// Simulates W1 for a span of virtual time.
pub fn run(length: Duration) -> turmoil::Result {
    let mut sim = turmoil::Builder::new()
        .rng_seed(1)
        .simulation_duration(2 * length)
        .min_message_latency(Duration::from_millis(1))
        .max_message_latency(Duration::from_millis(10))
        .build();
    sim.set_message_latency_curve(CURVE);
    let nodes = std::array::from_fn(|i| SocketAddr::new(sim.lookup(format!("n{i}")), PORT));
    for me in 0..NODES {
        sim.host(format!("n{me}"), move || node(me, nodes));
    }
    while sim.elapsed() <= length {
        sim.step()?;
    }
    Ok(())
}

async fn node(me: usize, nodes: [SocketAddr; NODES]) -> turmoil::Result {
    let socket = Rc::new(UdpSocket::bind((Ipv4Addr::UNSPECIFIED, PORT)).await?);
    let mut rng = SmallRng::seed_from_u64(me as u64);
    let start = Instant::now();
    tokio::task::spawn_local(answer(socket.clone(), SmallRng::from_rng(&mut rng)?, start));
    let mut timer = interval_at(start + PERIOD, PERIOD);
    loop {
        let ping = w1::on_timer(timer.tick().await - start);
        let to = nodes[w1::other(me, &mut rng)];
        if !rng.gen_bool(LOSS) {
            socket.send_to(&ping, to).await?;
        }
    }
}

async fn answer(socket: Rc<UdpSocket>, mut rng: SmallRng, start: Instant) -> turmoil::Result {
    let mut packet = Packet::default();
    loop {
        let (_, from) = socket.recv_from(&mut packet).await?;
        if let Some(pong) = w1::on_packet(packet, || start.elapsed()) {
            if !rng.gen_bool(LOSS) {
                socket.send_to(&pong, from).await?;
            }
        }
    }
}
