//! The protocol and its counts. Each node pings a random other one every millisecond.

use rand::Rng;
use std::{cell::RefCell, time::Duration};

pub const NODES: usize = 5;
pub const PORT: u16 = 7;
pub const PERIOD: Duration = Duration::from_millis(1);
pub const LOSS: f64 = 0.01;

/// A kind, an id, and the nanosecond at which the ping was sent.
pub type Packet = [u8; 17];

const PING: u8 = 0;
const PONG: u8 = 1;

#[derive(Default)]
struct Counts {
    fires: u64,
    pings: u64,
    pongs: u64,
    trips: u64,
}

thread_local! {
    // Both simulators run all nodes on the calling thread.
    static COUNTS: RefCell<Counts> = RefCell::default();
}

/// Picks any node but `me`.
pub fn other(me: usize, rng: &mut impl Rng) -> usize {
    (me + rng.gen_range(1..NODES)) % NODES
}

/// Counts a timer and returns the ping to send.
pub fn on_timer(now: Duration) -> Packet {
    COUNTS.with_borrow_mut(|c| {
        c.fires += 1;
        let mut packet = [PING; 17];
        packet[1..9].copy_from_slice(&c.fires.to_le_bytes());
        packet[9..].copy_from_slice(&(now.as_nanos() as u64).to_le_bytes());
        packet
    })
}

/// Counts a packet and returns the reply, if it needs one. Only a pong reads the clock.
pub fn on_packet(mut packet: Packet, now: impl FnOnce() -> Duration) -> Option<Packet> {
    COUNTS.with_borrow_mut(|c| {
        if packet[0] == PING {
            c.pings += 1;
            packet[0] = PONG;
            return Some(packet);
        }
        c.pongs += 1;
        c.trips += now().as_nanos() as u64 - u64::from_le_bytes(packet[9..].try_into().unwrap());
        None
    })
}

/// Prints the counts on one line.
pub fn print_counts() {
    COUNTS.with_borrow(|c| println!("{} {} {} {}", c.fires, c.pings, c.pongs, c.trips));
}
