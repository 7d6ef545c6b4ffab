//go:build explaineval

package simtest

import (
	"testing"

	"distsim/checker/spec"
	"distsim/internal/report/triage"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
	"distsim/testdata/protocols/abd"
	"distsim/testdata/protocols/primarybackup"
	"distsim/testdata/protocols/vr"
)

// Fixture returns a protocol of testdata/protocols as a go test with the Standard configuration runs it,
// and that test's budgets. It exists only in the worker of .ci/explaineval.
func Fixture(name string) (s reduce.Subject, o triage.Options, ok bool) {
	cfg := Standard()
	cfg.Judge = Linearizable(spec.KV())
	var build func(w *sim.World)
	switch name {
	case "abd":
		build, cfg.Judge = abd.Cluster(abd.Correct), Linearizable(spec.Register(0))
	case "vr":
		build = vr.Cluster(vr.Correct)
	case "primarybackup":
		build, cfg = primarybackup.Cluster(primarybackup.Correct), cfg.Protect(primarybackup.ViewServer).WithClockSkew(primarybackup.DriftPPM, 0)
		cfg.Faults.ClockSkew = false
	default:
		return s, o, false
	}
	r := &runner{cfg: cfg.complete(), build: func(_ testing.TB, w *sim.World) { build(w) }}
	budget := uint64(defaultShrink.Seconds() * recordsPerSecond)
	return r.subject(nil), triage.Options{Search: reduce.Options{Budget: budget, Width: 1}, ExplainBudget: budget}, true
}
