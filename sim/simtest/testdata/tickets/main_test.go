package main

import (
	"fmt"
	"testing"
	"time"

	"distsim/faults"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/history"
	"distsim/sim/simtest"
)

var buyer = guest.Func(func() {
	for pause := range map[time.Duration]bool{100: true, 110: true, 120: true, 130: true} {
		time.Sleep(pause * time.Millisecond)
		guest.Do("buy", buy)
	}
})

func world(t *testing.T, w *sim.World, args ...string) {
	w.AddServer(guest.Build(t, ".").Node(args...))
	w.AddClient(buyer.Node())
}

func config() simtest.Config {
	cfg := simtest.Standard()
	cfg.Check = func(w *sim.World) error {
		sold := map[any]bool{}
		for _, op := range w.History() {
			if sold[op.Output] {
				return fmt.Errorf("ticket %v was sold twice", op.Output)
			}
			sold[op.Output] = op.Outcome == history.OK
		}
		return nil
	}
	return cfg
}

func TestTickets(t *testing.T) {
	simtest.Run(t, config(), func(t *testing.T, w *sim.World) { world(t, w) })
}

func TestSoldOut(t *testing.T) {
	simtest.Run(t, config(), func(t *testing.T, w *sim.World) { world(t, w, "few") })
}

// TestRuns prints runs with stalls. The first has a crash and four purchases. The second panics at the third, so
// Replay runs it twice.
func TestRuns(t *testing.T) {
	n1 := faults.On(sim.Server(1))
	stall := faults.Entry{Fault: faults.Stall{Target: n1, OneIn: 1, SkipAtomics: true, By: time.Millisecond}}
	for _, args := range [][]string{nil, {"few"}} {
		o, err := simtest.Replay(simtest.Config{}, faults.Plan{Version: faults.Version, Seed: 1, Faults: []faults.Entry{stall}}, func(w *sim.World) {
			if world(t, w, args...); args == nil {
				w.After(sim.Time(170*time.Millisecond), func(w *sim.World) {
					w.Crash(sim.Server(1), sim.KeepAll)
					w.Restart(sim.Server(1))
				})
			}
		})
		if err != nil {
			t.Fatal(err)
		}
		fmt.Printf("run: %x %v\n", o.Result.Hash, o.Plan.Faults)
	}
}
