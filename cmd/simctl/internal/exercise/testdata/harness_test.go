package NAME

import (
	"fmt"
	"os"
	"sync"
	"testing"
	"time"

	"distsim/sim"
	"distsim/sim/simtest"
)

// This file is the same in all exercises. It runs the tests of exercise_test.go.

// earlierTestFailed keeps the output to one failure at a time.
var earlierTestFailed bool

// runAllSeeds runs a test with the seeds of its Config, or with those that simctl exercise check asks for.
func runAllSeeds(t *testing.T, cfg simtest.Config, build func(w *sim.World)) {
	t.Helper()
	if earlierTestFailed {
		t.Skip("an earlier test has failed")
	}
	defer func() { earlierTestFailed = t.Failed() }()
	cfg.Hang = 10 * time.Second
	cfg.Accept = append(cfg.Accept, "exact-clocks") // an exercise about clocks has its own tests for them
	simtest.Run(t, cfg, func(_ *testing.T, w *sim.World) { build(w) })
}

// runFewSeeds runs a test that never needs more seeds than its Config has.
func runFewSeeds(t *testing.T, cfg simtest.Config, build func(w *sim.World)) {
	t.Helper()
	if os.Getenv("SIM_SEEDS") != "" {
		t.Setenv("SIM_SEEDS", fmt.Sprint(cfg.Seeds))
	}
	runAllSeeds(t, cfg, build)
}

// runWithFrozenMessages repeats the first seeds of a test, and fails if a message changes after it was sent.
func runWithFrozenMessages(t *testing.T, cfg simtest.Config, build func(w *sim.World)) {
	t.Helper()
	cfg.Seeds = 30
	cfg.FreezeCheck = true
	runFewSeeds(t, cfg, build)
}

// situationConfig is for a test that stages one situation on a fast network, and has no random faults.
func situationConfig(length time.Duration) simtest.Config {
	return simtest.Config{
		Seeds: 12,
		Net:   sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 3*time.Millisecond)},
		Chaos: length,
		Quiet: time.Millisecond,

		Accept: []string{"no-checker"}, // the test of a situation checks the results itself
	}
}

// serverOfSeed lets the seeds take each server in turn.
func serverOfSeed(w *sim.World) sim.NodeID {
	return sim.Server(1 + int(w.Seed()%uint64(w.ServerCount())))
}

// addIdleClient keeps a run going for some time.
func addIdleClient(w *sim.World, length time.Duration) {
	w.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(length) }))
}

// stageCrash crashes a server, which stays down.
func stageCrash(w *sim.World, id sim.NodeID) {
	w.FaultBegins(fmt.Sprintf("crash: %v, which stays down", id))
	w.Crash(id, sim.LoseAll)
}

// stagePartition cuts the links between groups of nodes for some time, or until heal is called.
func stagePartition(w *sim.World, length time.Duration, groups ...[]sim.NodeID) (heal func()) {
	text := fmt.Sprintf("partition: %v", groups)
	begin := w.FaultBegins(text)
	undo := w.Disturb(sim.LinkRule{Groups: groups, Cut: true})
	heal = sync.OnceFunc(func() {
		undo()
		w.FaultEnds(begin, text)
	})
	w.After(sim.Time(length), func(*sim.World) { heal() })
	return heal
}

// serversExcept lists all servers but one.
func serversExcept(w *sim.World, except sim.NodeID) (others []sim.NodeID) {
	for _, id := range w.Servers() {
		if id != except {
			others = append(others, id)
		}
	}
	return others
}

// senderOfEvent is the other node whose message a node has just handled, or 0.
func senderOfEvent(w *sim.World, node sim.NodeID) sim.NodeID {
	event, _ := w.Trigger()
	if event.Kind != sim.KindDeliver || event.Node != node || event.Peer == node {
		return 0
	}
	return event.Peer
}

// reportViolation fails the run.
func reportViolation(w *sim.World, property, format string, args ...any) {
	w.Report(sim.Violation{Property: property, Detail: fmt.Sprintf(format, args...)})
}

// reportSharedMemory fails a run in which a node knows what no message has told it.
func reportSharedMemory(w *sim.World, format string, args ...any) {
	reportViolation(w, "no-shared-memory", format+"; a node may learn only from messages", args...)
}
