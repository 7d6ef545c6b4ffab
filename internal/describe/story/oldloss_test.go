package story

import (
	"testing"

	"distsim/sim"
)

func TestALossThatNeedsOldSemanticsIsNotLeftOut(t *testing.T) {
	trace := &sim.Trace{}
	trace.Add(sim.Record{Core: sim.Core{Kind: sim.KindCrash, Inc: 1}})
	for _, loss := range []string{"a", "b", "c [`semantics: 4` does so]"} {
		trace.Erased = append(trace.Erased, sim.Erased{Crash: 1, Words: loss})
	}
	teller := Teller{trace: trace}
	got := teller.erased(&sim.Record{Core: sim.Core{Kind: sim.KindBoot, Inc: 2}})
	if want := "the crash erased a, and c [`semantics: 4` does so], and 1 more"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
