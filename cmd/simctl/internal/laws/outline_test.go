//go:build linux

package laws

import (
	"slices"
	"strings"
	"testing"

	"distsim/internal/describe/story"
	"distsim/internal/dev/evidencetest"
	"distsim/internal/dev/outlinetest"
	"distsim/internal/dev/testlevel"
	"distsim/internal/explain/outline"
	"distsim/internal/hunt"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/testdata/generators/tracetest"
)

// rerun has the bugs whose faults the gate tests by reruns, with parts of their outlines. They are of Go guests, a native
// server and a Compose project.
var rerun = map[string][]string{
	"twophase/aborts-alone":   {"debit cannot connect to coordinator", "debit writes "},
	"observed-raft/lost-vote": {"starts an election in term ", "it has lost "},
	"journal/no-sync":         {"the crash erased"},
	"tiers/quits":             {"front exited with status 0"},
}

// isOutlined requires the outline of a failed run to be well formed and true, without any rerun.
func isOutlined(t *testing.T, r *run.Result) {
	t.Helper()
	told := outline.Of(reduce.Subject{}, r, r.Headline().Property, outline.Options{})
	if err := (outlinetest.Told{Run: r, Outline: told}).WellFormed(); err != nil {
		t.Errorf("seed %d: %v", r.Plan.Seed, err)
	}
	for _, untrue := range evidencetest.Check(r.Trace, told, r.Headline().Nodes) {
		t.Errorf("seed %d: %s", r.Plan.Seed, untrue)
	}
}

// obeysTheLaws requires the outline of a shrunk run to have tested faults, and checks that claim by further reruns.
func obeysTheLaws(t *testing.T, test hunt.Test, r *run.Result) {
	t.Helper()
	_, name, _ := strings.Cut(t.Name(), "/")
	parts, listed := rerun[name]
	if !listed && !isRelease(t) {
		return
	}
	s, budget := reduce.Subject{Run: test.Run}, testlevel.Pick[uint64](t, 3_000_000, 3_000_000, 20_000_000)
	told := outline.Of(s, r, r.Headline().Property, outline.Options{Budget: budget})
	text := outline.Text(told, r.Headline(), 0)
	t.Log(text)
	if err := (outlinetest.Told{Subject: s, Run: r, Outline: told}).Laws(); err != nil {
		t.Errorf("seed %d: %v", r.Plan.Seed, err)
	}
	if listed && !slices.ContainsFunc(told.Steps, func(s story.Step) bool { return s.Fault }) {
		t.Error("the outline has no tested fault")
	}
	if !isRelease(t) { // its further seeds have other faults
		tracetest.Want(t, strings.Join(strings.Fields(text), " "), parts...)
	}
}
