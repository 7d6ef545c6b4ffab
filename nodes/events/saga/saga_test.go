package saga

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/nodes/events"
	"distsim/nodes/raft"
	"distsim/sim"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

// crashing isolates servers, and crashes clients: the manager is the first.
var crashing = simtest.Config{
	Seeds: 40,
	Net:   sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 5*time.Millisecond), Loss: 20_000, Duplicate: 20_000},
	Disk:  sim.DiskConfig{Sync: sim.Fixed(2 * time.Millisecond)},
	Faults: faults.Model{Kinds: []faults.Kind{"isolate", "crash"}, Least: 100 * time.Millisecond, Most: 500 * time.Millisecond,
		ClientKinds: []faults.Kind{"crash"}, Each: 8},
	Chaos: 3 * time.Second,
}

var steps = []Step{Payment(9), Stock(5)}

// ordering has two customers place orders. The check is the audit of the longest log of a server.
func ordering(forgetful bool, seen func(w *sim.World, all []ops.Event, orders int)) (simtest.Config, func(*sim.World)) {
	cfg := crashing
	cfg.Check = func(w *sim.World) error {
		var all []ops.Event
		for _, id := range w.Servers() {
			if s, ok := w.Node(id).(*events.Server); ok {
				if log := s.Store().Read(ops.EventOp{Kind: ops.ReadAll}).Events; len(log) > len(all) {
					all = log
				}
			}
		}
		r := Audit(all, steps)
		if seen != nil {
			seen(w, all, r.Orders)
		}
		if r.Open != "" {
			return errors.New("audit: " + r.Detail)
		}
		return simtest.ClientsDone(w)
	}
	return cfg, func(w *sim.World) {
		for range 3 {
			w.AddServer(events.New(raft.Config{}))
		}
		w.AddClient(Manager{Steps: steps, Until: 8 * time.Second, Forgetful: forgetful}.Node)
		for range 2 {
			w.AddClient(Customer{Orders: 6, Think: sim.Uniform(0, 500*time.Millisecond)}.Node)
		}
	}
}

func TestOrdersAreCompleteOrUndone(t *testing.T) {
	crashes, placed, count := 0, 0, map[string]int{}
	cfg, build := ordering(false, func(w *sim.World, all []ops.Event, orders int) {
		crashes += int(w.Incarnation(sim.Client(1))) - 1
		placed += orders
		for _, e := range all {
			word, _, _ := strings.Cut(e.Data, " ")
			count[word]++
		}
	})
	simtest.Run(t, cfg, func(_ *testing.T, w *sim.World) { build(w) })
	t.Logf("%d orders, %d crashes of the manager: %v", placed, crashes, count)
	for _, word := range []string{confirmed, cancelled, "charged", "refunded", "declined", "reserved", "released", "unavailable"} {
		if count[word] == 0 {
			t.Errorf("no order was ever %s", word)
		}
	}
	if crashes == 0 {
		t.Error("the manager never crashed")
	}
}

func TestAForgetfulManagerLeavesOrdersHalfDone(t *testing.T) {
	cfg, build := ordering(true, nil)
	found := 0
	for seed := uint64(1); seed <= 40; seed++ {
		if o := simtest.Try(cfg, seed, build); o.Failed() && strings.Contains(o.Findings[0].Detail, "audit") {
			found++
		}
	}
	t.Logf("%d of 40 seeds leave an order half done", found)
	if found == 0 {
		t.Error("no seed leaves an order half done")
	}
}

func TestAudit(t *testing.T) {
	for told, want := range map[string]string{
		"": "",
		"order-1:placed payment:charged order-1 stock:reserved order-1 order-1:confirmed":                             "",
		"order-1:placed payment:charged order-1 stock:unavailable order-1 order-1:cancelled payment:refunded order-1": "",
		"order-1:placed":                                                          "order-1 is neither confirmed nor cancelled",
		"order-1:placed payment:charged order-1":                                  "order-1 is placed, but is still charged",
		"order-1:placed payment:charged order-1 order-1:cancelled":                "order-1 is cancelled, but is still charged",
		"order-1:placed payment:charged order-1 order-1:confirmed":                "order-1 is confirmed, but not reserved",
		"order-1:placed order-1:cancelled order-2:placed payment:charged order-2": "order-2 is placed, but is still charged",
	} {
		var all []ops.Event
		for _, field := range strings.Fields(told) {
			if stream, data, begins := strings.Cut(field, ":"); begins {
				all = append(all, ops.Event{Position: int64(len(all) + 1), Stream: stream, Data: data})
			} else {
				all[len(all)-1].Data += " " + field
			}
		}
		if got := Audit(all, steps).Detail; got != want {
			t.Errorf("%s: %q, want %q", fmt.Sprint(all), got, want)
		}
	}
}

// A step is taken, undone and refused once. One that is undone before it was taken never will be.
func TestCommandsOfAStep(t *testing.T) {
	s := Stock(1)
	for _, c := range []struct{ told, take, undo string }{
		{"", "[reserved o1]", "[unavailable o1]"},
		{"reserved o1", "[]", "[released o1]"},
		{"reserved o1, released o1", "[]", "[]"},
		{"unavailable o1", "[]", "[]"},
		{"reserved o2", "[unavailable o1]", "[unavailable o1]"},
		{"reserved o2, released o2", "[reserved o1]", "[unavailable o1]"},
	} {
		var l ledger
		for data := range strings.SplitSeq(c.told, ", ") {
			l = s.fold(l, data)
		}
		if take, undo := fmt.Sprint(s.take("o1")(l)), fmt.Sprint(s.undo("o1")(l)); take != c.take || undo != c.undo {
			t.Errorf("after %q: take %s, want %s; undo %s, want %s", c.told, take, c.take, undo, c.undo)
		}
	}
}
