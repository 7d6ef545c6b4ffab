// Package hunt drives every run of many seeds, counts what they show, and sums it up. go test, rapid, simctl and simfleet
// are its front ends: each says how it executes a job, and keeps only its own headline and JSON.
//
//   - driver.go orders the jobs of a hunt, and runs the sample that decides its doubts.
//   - session.go has the settings and the state of one hunt.
//   - result.go decides what becomes of a run.
//   - causes.go groups failures, and counts the known ones.
//   - undecided.go bounds the runs without a verdict.
//   - repeat.go runs the first seeds again.
//   - saved.go and nearby.go judge regression tests.
//   - limits.go and budget.go end a hunt early.
//   - tally.go adds up the runs.
//   - verdict.go judges their sum, and doubts.go decides the reasons to distrust a pass.
//   - summary.go has the rows that every front end prints below its verdict.
//   - loop.go runs seeds in parallel for a front end, and enters them in order.
//   - ahead.go lets other processes run the next seeds of a front end that takes them one by one.
//   - test.go describes a test that simctl runs; baseline.go and cost.go make its run without faults.
//
// This folder is the stage of many seeds. It also has:
//
//   - engine: scenarios, with their parameters, hunts, experiments and enumerations
//   - remote: the protocol by which simctl runs plans in the process of a go test
//   - survey: what planners learn about a system from its runs
//   - weaken: whether a test would notice that a guarantee is missing
package hunt
