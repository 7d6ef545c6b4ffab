package faults_test

import (
	"slices"
	"testing"
	"time"

	"distsim/faults"
	"distsim/sim"
)

// Cuts without an end last into the core phase if they are partial, leave a core whole, and progress is
// promised under them; all others heal.
func TestCutsThatLast(t *testing.T) {
	n := func(ids ...int) (all []sim.NodeID) {
		for _, i := range ids {
			all = append(all, sim.Server(i))
		}
		return all
	}
	cut := func(a, b []sim.NodeID) faults.Entry {
		return faults.Entry{Fault: faults.Partition{Groups: [][]sim.NodeID{a, b}}}
	}
	short := cut(n(1), n(2))
	short.For = time.Millisecond
	for name, c := range map[string]struct {
		plan     []faults.Entry
		promised bool
		lasts    bool
	}{
		"one link":              {[]faults.Entry{cut(n(1), n(2))}, true, true},
		"nothing promised":      {[]faults.Entry{cut(n(1), n(2))}, false, false},
		"with an end":           {[]faults.Entry{short}, true, false},
		"two sides":             {[]faults.Entry{cut(n(1, 2), n(3, 4, 5))}, true, false},
		"two outside":           {[]faults.Entry{cut(n(1), n(3, 4)), cut(n(2), n(4, 5))}, true, true},
		"no majority is whole":  {[]faults.Entry{{Fault: faults.MajoritiesRing{}}}, true, false},
		"one direction":         {[]faults.Entry{{Fault: faults.PartitionOneWay{Scope: faults.Scope{Target: faults.On(n(1)...), Way: faults.Out, Peers: n(2)}}}}, true, false},
		"the probe is cut off ": {[]faults.Entry{cut(n(1), n(2)), cut([]sim.NodeID{sim.Client(1)}, n(3, 4, 5))}, true, false},
	} {
		w := sim.New(sim.Config{Seed: 1})
		for range 5 {
			w.AddServer(func() sim.Node { return mute{} })
		}
		probe := w.AddClient(func() sim.Node { return mute{} })
		in, err := faults.Install(w, c.plan)
		if err != nil {
			t.Fatal(err)
		}
		w.RunUntil(sim.Time(time.Second))
		p := in.RunCore(faults.Core{Groups: faults.AnyOf(3), Bound: time.Second, Probe: func(*sim.World) sim.NodeID { return probe },
			Cuts: &faults.UnderCuts{Bound: 2 * time.Second, If: func(*sim.World) bool { return c.promised }}}, nil)
		if lasts := p.Bound == 2*time.Second; lasts != c.lasts || len(p.Core) != 3 {
			t.Errorf("%s: the cuts last: %t, want %t; core %v", name, lasts, c.lasts, p.Core)
		}
		for _, a := range p.Core {
			if slices.ContainsFunc(p.Core, func(b sim.NodeID) bool { return !w.Reachable(a, b) }) {
				t.Errorf("%s: %v does not reach all of its core %v", name, a, p.Core)
			}
		}
		w.Close()
	}
}
