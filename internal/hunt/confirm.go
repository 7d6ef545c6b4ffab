package hunt

import (
	"fmt"
	"slices"

	"distsim/internal/run"
	"distsim/sim"
)

// A small map has the same order in seven of eight iterations. A failure that depends on one such iteration survives
// confirmRuns further runs about once in 5,000 reports.
const (
	confirmRuns = 64
	confirmWork = 500_000 // in trace records; a long run is repeated less often, but at least once
)

// UsualSuspects are what makes a run of handlers differ from the next.
const UsualSuspects = "map iteration order, goroutines, the wall clock, global randomness and state shared between runs"

// Confirm runs the plan of a failure again and again before it is reported, because a run that is not deterministic
// can repeat by chance. It says how the first rerun that differs does so, or returns "" if none does.
// It leaves out runs with guests, which are costly, and whose maps and goroutines follow the seed.
func Confirm(failed *run.Result, again func(run.Options) (*run.Result, error)) (difference string, err error) {
	if failed.Cost().Costly {
		return "", nil
	}
	var work uint64
	for i := 0; i < confirmRuns && work < confirmWork; i++ {
		next, err := run.InTime(again)(run.Options{Repeats: failed.Lookahead()})
		if err != nil {
			return "", err
		}
		if difference := differenceOf(failed, next); difference != "" {
			return difference, nil
		}
		work += next.Work()
	}
	return "", nil
}

// differenceOf also compares the violations, since the hash of a trace does not cover the contents of messages.
func differenceOf(failed, next *run.Result) string {
	if failed.Hash != next.Hash {
		return sim.Diverge(failed.Trace, next.Trace).Message
	}
	for _, f := range failed.Findings {
		same := func(other run.Finding) bool { return other.Property == f.Property && other.Verdict.Broken() }
		if f.Verdict.Broken() && !slices.ContainsFunc(next.Findings, same) {
			return fmt.Sprintf("it has the same events, but does not violate %s, so a value in a node, a message or a checker differs", f.Property)
		}
	}
	return ""
}
