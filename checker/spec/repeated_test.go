package spec_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/internal/dev/testlevel"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/testdata/generators/histories"
)

// Histories that zones do not decide: registers that hold 0 to 4, as Jepsen's do, and refusals that
// do not say what they saw. Nearly all must be decided all the same.
func TestSweepSearchDecides(t *testing.T) {
	from, to := 1, testlevel.Pick(t, 6, 150, 150) // some must be violated, so they are not sampled
	for name, change := range map[string]func(*history.Op) bool{"five values": fewValues, "silent refusals": silentRefusals} {
		t.Run(name, func(t *testing.T) {
			count := map[checker.Verdict]int{}
			for seed := from; seed <= to; seed++ {
				shape := histories.Shape{Clients: []int{5, 10, 20, 30}[seed%4], Keys: 1, Ops: []int{420, 1000, 5000}[seed%3], Doubt: seed % 3,
					Kinds: []ops.Kind{ops.Get, ops.Put, ops.CAS, ops.Get}}
				count[judged(t, changed(seeded(shape, uint64(seed)), change, uint64(seed)), spec.KV(), 0).Verdict]++
			}
			t.Logf("%v", count)
			if n := to - from + 1; count[checker.Unknown] > 1+n/25 || count[checker.Holds] < n/4 || count[checker.Violated] < n/12 {
				t.Errorf("of %d histories %v", n, count)
			}
		})
	}
}

// changed keeps what change accepts, and lets one get of every other history see what another saw.
func changed(h []history.Op, change func(*history.Op) bool, seed uint64) (out []history.Op) {
	var gets []int
	for _, o := range h {
		if !change(&o) {
			continue
		}
		if o.Input.(ops.Op).Kind == ops.Get && o.Outcome == history.OK {
			gets = append(gets, len(out))
		}
		out = append(out, o)
	}
	if draw := rand.New(rand.NewPCG(seed, 9)); seed%2 == 0 {
		out[gets[draw.IntN(len(gets))]].Output = out[gets[draw.IntN(len(gets))]].Output
	}
	return out
}

func refused(o *history.Op) bool {
	out, known := o.Output.(ops.Result)
	return known && o.Input.(ops.Op).Kind == ops.CAS && !out.OK
}

// fewValues gives every value one of five names. Refusals are dropped, as what was refused might
// now be what was expected.
func fewValues(o *history.Op) bool {
	name := func(value string) string {
		if value == "" {
			return ""
		}
		sum := 0
		for _, c := range value {
			sum = 31*sum + int(c)
		}
		return fmt.Sprint(sum % 5)
	}
	if refused(o) {
		return false
	}
	in := o.Input.(ops.Op)
	in.Value, in.Expect = name(in.Value), name(in.Expect)
	o.Input = in
	if out, known := o.Output.(ops.Result); known {
		out.Value = name(out.Value)
		o.Output = out
	}
	return true
}

// silentRefusals lets no refusal say what it saw.
func silentRefusals(o *history.Op) bool {
	if refused(o) {
		o.Output = ops.Refused()
	}
	return true
}
