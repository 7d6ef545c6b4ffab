// Package timescale measures how fast a protocol lives, by watching its timers in runs without faults.
//
// These are the parameters of a [Scale], before they are rounded:
//
//	latency      1% of the shortest timeout; messages take 1 to 5 times as long
//	timeout      the longest timeout, but at most 30 times the shortest; 100ms if there are no timers
//	fault_phase  3 times the clients' busy time, plus 8 timeouts; at most 48 timeouts
//	long_fault   twice the longest timer, if that is more than 2 timeouts; at most 40 timeouts
//	client_work  the clients' busy time, if they outlast the fault phase, or are handlers with 500 operations or more
//
// The timers of guests are hidden. Their latency is 300µs, and their timeout is the time until the first operation
// succeeds, from 1s to 10s, without the setup. Their long_fault is a minute, or less if idle time is expensive.
// Their recovery_phase is the fault phase, 10 timeouts and a minute.
//
// A seed also writes these parameters, if it uses them. Most are fields of settings.Settings, which describes them.
//
//	late_work      how long the fault phase goes on after the clients; it is a part of fault_phase
//	clients        unfinished: the clients did not end in a long run without faults, so they get no extra time
//	awaited        the servers and jobs for which test commands wait, such as "n1 n3", or none
//	age            how long the servers run before the clients begin; the start of a plan with faults must include it
//	length         short: the run does not wait for late effects, and its seed generates only a few faults
//	episodes       how long the load of each episode runs before its fault
//	liveness       last_partition: the liveness phase stops the first group of the latest partition
//	sync           how long each sync takes, in a seed with rounds
//	boot_seed      the seed of the first boot
//	warm_up        how long the clients run before the fault phase
//	boots          the limit of restarts: "n1=20 n2=4" allows 20 restarts of n1, or 4 of n2, or 10 and 2
//	late_timers    only in plans of earlier releases; a run that fails is repeated without it
//	fast_restarts  likewise
//
// If a service recovers only after the next episode is due, all later faults move. A fault that names a request is an
// episode of its own. The limit of restarts applies to generated faults and to supervisors, but not to listed faults.
package timescale
