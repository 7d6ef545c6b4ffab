package engine

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"distsim/sim/run"
)

// The only write of figure-8-own-term is never acknowledged, which the scenario declares.
func TestHuntNeedsASuccessfulOperation(t *testing.T) {
	for _, c := range []struct {
		allowed bool
		seeds   uint64
		exit    int
	}{{true, 3, 0}, {false, 3, 1}, {false, 1, 0}} {
		s := named("figure-8-own-term")
		declare := s.Declare
		s.Declare = func(v Values) Declaration {
			d := declare(v)
			d.AllowNoSuccess = d.AllowNoSuccess && c.allowed
			return d
		}
		for _, crew := range []bool{false, true} {
			h := Hunt{Scenario: s, From: 1, To: c.seeds}
			if crew {
				h.Crew = inBatches(h)
			}
			r, err := h.Run(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			if want := (run.Outcomes{Unknown: int(c.seeds)}); r.Exit() != c.exit || *r.Coverage.Outcomes != want {
				t.Errorf("%+v, crew %t: exit %d with %v, want %v", c, crew, r.Exit(), r.Coverage.Outcomes, want)
			}
		}
	}
}

// Earlier versions stored no outcomes. A sum that includes such runs shows none, in either order.
func TestStoredCoverageWithoutOutcomes(t *testing.T) {
	var old HuntReport
	if err := json.Unmarshal([]byte(`{"ran":5,"coverage":{"runs":5,"faults":[],"operations":40,"overlapped":7,"marks":[]}}`), &old); err != nil {
		t.Fatal(err)
	}
	fresh := HuntReport{Ran: 2, Coverage: run.Coverage{Runs: 2, Operations: 2, NeedsSuccess: true, Outcomes: &run.Outcomes{Unknown: 2}}}
	for _, parts := range [][]*HuntReport{{&old, &fresh}, {&fresh, &old}} {
		var sum HuntReport
		for _, part := range parts {
			sum.merge(part)
		}
		text, err := json.Marshal(sum)
		lines := sum.Coverage.Lines()
		if err != nil || strings.Contains(string(text), "outcomes") || sum.Exit() != 0 || !slices.Contains(lines, "operations  42, 16% concurrent with another on the same data") {
			t.Errorf("got exit %d, %q, %s, %v; want a pass without outcomes", sum.Exit(), lines, text, err)
		}
	}
}
