package run

import (
	"strings"
	"testing"

	"distsim/faults"
)

func TestDemands(t *testing.T) {
	seen := Coverage{Runs: 1, Overlapped: 2, Faults: []faults.Tally{{Kind: "crash", Planned: 1, Struck: 1}, {Kind: "pause", Planned: 2, NoEffect: 1}},
		Marks: []Mark{{"here", 1}, {"there", 0}}}
	for d, met := range map[Demand]bool{
		{Strikes: "crash"}: true, {Strikes: "pause"}: false, {During: "crash"}: false,
		{Overlap: true}: true, {Mark: "here"}: true, {Mark: "there"}: false, {Mark: "elsewhere"}: false,
	} {
		if got := d.met(&seen); got != met || d.Check() != nil {
			t.Errorf("%v: met is %t, want %t (%v)", d, got, met, d.Check())
		}
	}
	for d, want := range map[Demand]string{
		{}: "one of", {Overlap: true, Mark: "x"}: "one of", {During: "crsh"}: `"crsh"`, {Mark: "x", Runs: -1}: "Runs -1",
	} {
		if err := d.Check(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%+v: got %v, want %q", d, err, want)
		}
	}
}

// A demand that no run has met is judged only once there were enough.
func TestDemandsTakeEnoughRuns(t *testing.T) {
	var all Coverage
	for n := range enoughRuns {
		if got := len(all.Missing()); got != 0 {
			t.Fatalf("%d demands are missing after %d runs", got, n)
		}
		one := Coverage{Runs: 1}
		one.demands([]Demand{{Mark: "x"}, {Mark: "y", Runs: 1000}})
		all.Add(&one)
	}
	if missing, open := all.Missing(), all.Open(); len(missing) != 1 || len(open) != 1 ||
		missing[0].String() != `required coverage not reached: coverage point "x" (100 runs)` ||
		open[0].String() != `required coverage not reached yet: coverage point "y" (100 runs; it is judged after 1000)` {
		t.Errorf("missing %v, open %v", missing, open)
	}
}
