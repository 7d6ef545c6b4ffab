// Package resilience decides whether a service has recovered from faults, by comparing it with a run without any: the baseline.
//
// One success proves little. Of two replicas, one may answer 500 for ever, and a job that runs every five minutes may be
// dead while all requests succeed. So a healed service gets the schedule of the baseline, which is idle time and then
// paced load. It must do again what it did there.
//
//	checks.go    the order of the checks
//	learn.go     the baseline's schedule
//	load.go      rounds of the probe or the clients
//	promise.go   the time that a check gets, and the faults that it blames
//	service.go   passes in a row, and calls that never end
//	health.go    health checks
//	routines.go  the requests that the baseline repeats
//	compare.go   those requests after the healing; variants.go has what may differ
//	doubled.go   requests that each round sends twice
//	capacity.go  pools of connections
//	control.go   failures that need no fault
//	watch.go     the requests of a run; kinds.go groups them
//	provoke.go   the load for a fault that waits for one request
//	released.go  the rules of semantics 3
//
// # Details of the checks
//
// The baseline run leaves the servers idle, runs the probe several times with pauses, and then does both again. A seed's
// idle time can end after 65 s if no request is missing. The probe must pass six times in a row, or as few as three if it
// is expensive.
//
// Periodic work may move to another server or port, but must not lose a sender or a receiver together with its share of the
// requests. A new request that idle servers keep sending, without an error, to the port of one that has stopped is a
// warning. A failed check ends the faults, but the audit still runs, and lost data is reported first.
//
// The checks that need much idle time follow the last episode. With a probe they also precede a restart of a server that
// calls others, since that could repair it.
//
// A baseline run that breaks off excuses nothing. If a server fails in the first baseline run, each seed waits for as long,
// to show that failure with a plan.
//
// With a probe, the run that measures the service goes on to become the baseline. Without one, the baseline is a second
// run, since the clients must pass the checker when they run twice.
//
// A plan never stores the baseline, since an edit of a poll's query would then make the plan fail. An episode's faults are
// scheduled only when it begins, for a seed and for its plan alike, so the load can depend on them. Growth of connections
// and the rate of retries are not checked: correct services have both.
package resilience
