// Package hunt has the rules of every run of many seeds. A [Session] is a state machine without a loop: go test, rapid,
// the fuzzer, simctl and simfleet each drive it, and keep only their own text and JSON.
//
// session.go orders the jobs · result.go decides what becomes of a run · causes.go groups failures and counts known ones
// undecided.go bounds the runs without a verdict · repeat.go runs the first seeds again
// saved.go and nearby.go are about regression tests · limits.go and budget.go end a hunt early
// totals.go sums up · verdict.go judges · doubts.go decides the reasons to distrust a pass
// loop.go runs seeds in parallel for a driver, and enters them in order
// test.go is a test that simctl runs · baseline.go and cost.go are its run without faults
//
// This folder is the stage of many seeds. It also has:
//
//   - engine: scenarios, with their parameters, hunts, experiments and enumerations
//   - remote: the protocol by which simctl runs plans in the process of a go test
//   - survey: what planners learn about a system from its runs
//   - weaken: whether a test would notice that a guarantee is missing
package hunt
