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
// docs/reference/plans.md#parameters-of-a-test lists the other parameters that a seed writes.
package timescale
