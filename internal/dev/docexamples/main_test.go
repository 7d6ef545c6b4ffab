package docexamples_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"distsim/internal/dev/testlevel"
	"distsim/sim"
	"distsim/sim/history"
)

func TestMain(m *testing.M) {
	testlevel.Smoke(TestStandard, TestAssertions)
	m.Run()
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func newWorld() *sim.World {
	return sim.New(sim.Config{Seed: 1, Net: sim.NetConfig{Latency: sim.Fixed(time.Millisecond)}})
}

// finish runs a world's clients and closes it. It prints any violation, and the clients whose operations all failed.
func finish(w *sim.World) {
	defer w.Close()
	w.RunClients(sim.Time(30 * time.Second))
	for _, v := range w.Violations() {
		fmt.Println(v.Property+":", v.Detail)
	}
	for _, id := range w.Clients() {
		own := slices.DeleteFunc(w.History(), func(op history.Op) bool { return op.ID.Client != id.Ordinal() })
		if len(own) > 0 && history.Count(own).OK == 0 {
			fmt.Println(id, "never succeeds")
		}
	}
	if w.Invoked() > 0 {
		fmt.Println("served")
	}
}
