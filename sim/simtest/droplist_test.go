package simtest

import (
	"bytes"
	"testing"

	"pgregory.net/rapid"

	"distsim/sim"
)

func TestRapidShrinksNoListThatASeedReplaces(t *testing.T) {
	const seed = 553_999_275
	s := systems["counter"]
	h := newSearch(t, s.cfg, func(w *sim.World) { s.build(t, w) })
	plans := h.plans(t)
	for _, failing := range []*failure{nil, {plan: seedPlan(seed), generated: true}} {
		h.failing = failing
		dropped := false
		rapid.MakeFuzz(func(t *rapid.T) {
			dropped = plans.Draw(t, "plan").Seed == seed && len(bitsLeft(t)) == 0
		})(t, bytes.Repeat([]byte{0}, 1000))
		if want := failing != nil; dropped != want {
			t.Errorf("the input is the shortest one of the failing seed: got %t, want %t", dropped, want)
		}
	}
}
