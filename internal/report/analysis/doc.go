// Package analysis is the one way from a failed run to its report, for go test, simctl and the lessons. So they make the
// same plan from the same run and budget.
//
//	f, err := analysis.Run(subject, failed, analysis.Options{Property: "linearizable", Explain: true, Certify: true})
//	// f.Plan replays the shrunk run, f.Why explains it, and f.Page(name) is its HTML report
//
// [Run] takes four steps, in the same order for handlers and for guests: it shrinks the run, explains the result, ranks its
// steps, and measures the baseline for simctl fixed. The callers choose the [Budget], file names and text. Results are
// deterministic unless time or Budget.Stop ends a step early, and [Failure.Unfinished] then says so.
//
//   - analysis.go has the steps, and options.go what a caller can ask of them.
//   - budget.go divides work and time among the steps, and guard.go ends a step that its work fails to bound.
//   - attempt.go is the part of a search that another process can take over.
//   - reruns.go has the shortcuts of each step's reruns.
//   - baseline.go measures how many similar runs fail.
//   - costly.go estimates the time of costly reruns, and avoids repeating them.
//   - failure.go has the result.
package analysis
