// Package timescale measures how fast a protocol lives, by watching its timers in runs without faults.
//
// These are the parameters of a [Scale], before they are rounded:
//
//	latency      1% of the shortest timeout; messages take 1 to 5 times as long
//	timeout      the longest timeout, but at most 30 times the shortest; 100ms if there are no timers
//	fault_phase  3 times the clients' busy time, plus 8 timeouts; at most 48 timeouts
//	long_fault   twice the longest timer, if that is more than 2 timeouts; at most 40 timeouts
//
// The timers of guests are hidden. Their latency is 300µs, and their timeout is the time until the first operation
// succeeds, from 1s to 10s, without the setup. Their long_fault is a minute, or less if idle time is expensive.
// Their recovery_phase is the fault phase, 10 timeouts and a minute.
//
// # Generated parameters of a plan
//
//   - late_work: for how long the fault phase goes on after the clients; a part of fault_phase. Without it: no such time
//   - `awaited`: the servers and jobs for which test commands wait, such as `n1 n3`, or `none`. Without it: the run finds
//     them
//   - `age`: for how long the servers run before the clients and faults begin, such as 1m5s. A plan that lists faults needs
//     a `start` that includes it; there it only informs reports and shrinking. Without it: no such time
//   - `episodes`: how long the load of each episode runs before its fault. Faults that are further apart
//     belong to different ones. If the service recovers later than the next is due, all later faults move. A fault with
//     `request` is an episode of its own: the probe runs until it has struck, and if it is due at once, no checks precede
//     it. Without it: no episodes
//   - `sync`: how long each sync takes, in a seed with rounds. Without it: it follows from `latency`
//   - late_timers: after how much of an outage of over two minutes the timers of servers may fire late. Only earlier
//     releases write it, and a run that fails is made again without it. Without it: exact timers
//   - boot_seed: the seed of the first boot. Without it: the plan's seed
//   - warm_up: for how long after `start` the clients run with the boot seed, unless a fault comes earlier. Without it: no
//     such time
//   - fast_restarts: `all` or `clients`: whose restarts begin with the clocks of the run's start. Only earlier releases
//     write it, and a run that fails is made again without it. Without it: the current time
//   - `boots`: the budget for restarts: `"n1=20 n2=4"` pays for 20 restarts of n1, or 4 of n2, or 10 and 2. It limits
//     generated faults, and never listed ones; it slows supervisors down in both cases, unless their policy has a limit.
//     Without it: no limit
package timescale
