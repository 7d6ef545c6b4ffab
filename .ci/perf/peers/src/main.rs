//! The echo workload W1 on other deterministic simulators. `go run ./.ci/perf peers` builds this
//! program, times it and checks its counts.
//!
//! `peers turmoil|madsim SECONDS` simulates that long and prints the timers fired, the pings and
//! pongs received, and the sum of the round trips in nanoseconds.

mod on_madsim;
mod on_turmoil;
mod w1;

use std::time::Duration;

const USAGE: &str = "usage: peers turmoil|madsim SECONDS";

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let args: Vec<String> = std::env::args().collect();
    let [_, simulator, seconds] = &args[..] else {
        return Err(USAGE.into());
    };
    let length = Duration::from_secs(seconds.parse()?);
    match simulator.as_str() {
        "turmoil" => on_turmoil::run(length)?,
        "madsim" => on_madsim::run(length),
        _ => return Err(USAGE.into()),
    }
    w1::print_counts();
    Ok(())
}
