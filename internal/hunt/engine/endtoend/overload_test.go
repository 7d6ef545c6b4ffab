package engine_test

import (
	"context"
	"strings"
	"testing"

	"distsim/internal/dev/testlevel"
	"distsim/internal/hunt/engine"
)

// With batch=1, the retries of 30 clients arrive faster than Raft commits them.
func TestOverloadedRaftIsOutsideTheModel(t *testing.T) {
	testlevel.Costly(t)
	params := []engine.Value{{Name: "nodes", Text: "3"}, {Name: "clients", Text: "30"}, {Name: "ops", Text: "4000"}, {Name: "batch", Text: "1"}, {Name: "handover", Text: "500ms"}, {Name: "checkquorum", Text: "true"}}
	h := engine.Hunt{Scenario: named("raft"), Params: params, From: 21, To: 21, Workers: 1}
	rep, err := h.Run(context.Background())
	if err != nil {
		t.Fatal(err)
	}
	if len(rep.Failures) > 0 || rep.Undecided != 1 || !strings.HasPrefix(rep.Reason, "progress: overload") {
		t.Errorf("got %d failures and %d undecided runs (%s), want one run undecided by overload", len(rep.Failures), rep.Undecided, rep.Reason)
	}
	values, err := h.Scenario.Resolve(params)
	if err != nil {
		t.Fatal(err)
	}
	plan := seeded(21)
	plan.Params = planParams(values)
	if r := mustRun(t, h.Scenario, plan, engine.Options{}).Report; !strings.HasPrefix(r.OutsideOf, "overload") || r.Exit() != 3 {
		t.Errorf("got exit %d, outside the model by %q; want exit 3 and overload", r.Exit(), r.OutsideOf)
	}
}
