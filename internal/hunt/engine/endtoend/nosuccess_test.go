package engine_test

import (
	"testing"

	"distsim/internal/hunt/engine"
	"distsim/internal/run"
)

// The only write of figure-8-own-term is never acknowledged, which the scenario declares.
func TestHuntNeedsASuccessfulOperation(t *testing.T) {
	for _, c := range []struct {
		allowed bool
		seeds   uint64
		exit    int
	}{{true, 3, 0}, {false, 3, 3}, {false, 1, 0}} {
		s := named("figure-8-own-term")
		declare := s.Declare
		s.Declare = func(v engine.Values) engine.Declaration {
			d := declare(v)
			d.AllowNoSuccess = d.AllowNoSuccess && c.allowed
			return d
		}
		for _, crew := range []bool{false, true} {
			h := engine.Hunt{Scenario: s, From: 1, To: c.seeds}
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
