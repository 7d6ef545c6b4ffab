package near

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"distsim/faults"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

func source() *Source {
	call := faults.Call{ID: history.ID{Client: 1, N: 1}, Op: ops.Op{Kind: ops.Get, Key: "k1"}}
	return &Source{
		Plan: faults.Plan{Version: faults.Version, Scenario: "raft", Seed: 3,
			Faults:   []faults.Entry{{Fault: faults.Crash{Target: faults.On(sim.Server(1))}, At: sim.Time(time.Second), For: time.Second}},
			Workload: &faults.Workload{Calls: []faults.Call{call}}},
		Sent:  []sim.Identity{{Subject: sim.OfMessage, Node: sim.Server(1), Peer: sim.Server(2), Name: "raft.Append", K: 1}},
		More:  []faults.Entry{{Fault: faults.Pause{Target: faults.On(sim.Server(2))}, At: sim.Time(time.Second), For: time.Second}},
		Chaos: 5 * time.Second, Delay: 50 * time.Millisecond,
	}
}

// Edits are valid plans, the same ones each time, of all kinds; the source stays as it is.
func TestEdits(t *testing.T) {
	s := source()
	before := fmt.Sprint(s.Plan.Faults, s.Plan.Workload.Calls)
	removed, added, decided, moved := 0, 0, 0, 0
	for n := range uint64(200) {
		p := s.Edit(n)
		if err := p.Check(); err != nil {
			t.Fatalf("edit %d: %v", n, err)
		}
		if again := s.Edit(n); fmt.Sprint(again.Faults, again.Overrides) != fmt.Sprint(p.Faults, p.Overrides) {
			t.Fatalf("edit %d differs the second time", n)
		}
		switch {
		case len(p.Faults) == 0:
			removed++
		case len(p.Faults) > 1:
			added++
		case p.Faults[0].At != s.Plan.Faults[0].At:
			moved++
		}
		decided += len(p.Overrides)
	}
	if removed == 0 || added == 0 || decided == 0 || moved == 0 {
		t.Errorf("of 200 plans %d lost their fault, %d got more, %d have it at another time, and %d messages are decided", removed, added, moved, decided)
	}
	if after := fmt.Sprint(s.Plan.Faults, s.Plan.Workload.Calls); after != before {
		t.Errorf("the source has changed: %s, not %s", after, before)
	}
}

// A call that is asked once more gets a number of its own.
func TestCallsAreNumberedOn(t *testing.T) {
	s := source()
	for n := range uint64(200) {
		calls := s.Edit(n).Workload.Calls
		if len(calls) < 2 {
			continue
		}
		numbers := []int{}
		for _, c := range calls {
			numbers = append(numbers, c.ID.N)
		}
		if want := []int{1, 2, 3, 4, 5}[:len(calls)]; !slices.Equal(numbers, want) {
			t.Fatalf("edit %d has the operations %v, want %v", n, numbers, want)
		}
		return
	}
	t.Error("no edit asks an operation again")
}
