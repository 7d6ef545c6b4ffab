// Package hunts has tests that start their workers at once, and note which process builds each world.
package hunts

import (
	"fmt"
	"log"
	"os"
	"sync"
	"testing"
	"time"

	"pgregory.net/rapid"

	"distsim/checker/spec"
	"distsim/faults"
	"distsim/internal/hunt/remote"
	"distsim/internal/report/analysis"
	"distsim/scenarios"
	"distsim/sim"
	"distsim/sim/simtest"
	"distsim/sim/simtest/internal/withworkers/testdata/notes"
)

var total int

func TestMain(m *testing.M) {
	remote.Patience = 0
	log.SetFlags(0)
	m.Run()
	if remote.IsCopy() {
		notes.Add("teardown")
	}
	if remote.IsCopy() && os.Getenv("LEAKS") != "" {
		fmt.Println("found a leak")
		os.Exit(1)
	}
	if total > 0 {
		fmt.Println("worlds in all:", total)
	}
}

func run(t *testing.T, cfg simtest.Config, build func(*sim.World)) {
	simtest.Run(t, cfg, func(_ *testing.T, w *sim.World) { build(w) })
}

func raft(reads string, seeds int) simtest.Config {
	return simtest.Config{Seeds: seeds, System: scenarios.Protocol{
		Name: "raft", Params: scenarios.Choices{"nodes": {3, 5}, "reads": {reads}}, Faults: []faults.Kind{"partition", "isolate"},
	}}
}

func TestPasses(t *testing.T) { run(t, raft("index", 100), notes.Seeds(2)) }

func TestDrawn(t *testing.T) { simtest.Check(t, raft("index", 200), notes.Seeds(2)) }

func TestFails(t *testing.T) { run(t, raft("local", 300), notes.Seeds(2)) }

// The first search of this test is too short for a small plan. Its worlds print, as a library may.
func TestIsHardToShrink(t *testing.T) {
	analysis.LongestSearch = 100 * time.Millisecond
	reads := "local"
	if remote.IsCopy() && os.Getenv("DIFFERS") != "" {
		reads = "index"
	}
	note := sync.OnceFunc(func() {
		notes.Add("shrinker")
		if os.Getenv("INTERRUPTS") != "" {
			notes.InterruptTest()
		}
	})
	simtest.Run(t, raft(reads, 300), func(t *testing.T, _ *sim.World) {
		if remote.IsCopy() {
			note()
		}
		log.Print("a world is built")
		fmt.Println("a world is built")
		t.Log("a world is built")
	})
}

// Shrinking tries other seeds, and this test ends in one of those.
func TestEndsInARerun(t *testing.T) {
	simtest.Run(t, raft("local", 300), func(t *testing.T, w *sim.World) {
		if os.Getenv("PRINTS") != "" {
			log.Print("a world is built")
		}
		if w.Seed() == 21 {
			map[string]func(...any){"error": t.Error, "skip": t.Skip, "exit": log.Fatal}[os.Getenv("END")]("last words")
		}
	})
}

func TestOnTwoGoroutines(t *testing.T) {
	var wg sync.WaitGroup
	for _, name := range []string{"a", "b"} {
		wg.Go(func() {
			t.Run(name, func(t *testing.T) { run(t, raft("local", 300), func(*sim.World) { log.Print("a world is built") }) })
		})
	}
	wg.Wait()
}

func TestSecondHunt(t *testing.T) {
	build := notes.Seeds(2)
	simtest.Run(t, raft("index", 3), nil)
	simtest.Run(t, raft("local", 300), func(_ *testing.T, w *sim.World) { build(w) })
}

func TestPrints(t *testing.T) {
	build := notes.Seeds(2)
	run(t, raft("index", 60), func(w *sim.World) {
		build(w)
		fmt.Println("world of seed", w.Seed())
	})
}

func TestLogs(t *testing.T) {
	build := notes.Seeds(2)
	simtest.Run(t, raft("index", 60), func(t *testing.T, w *sim.World) {
		if build(w); w.Seed()%10 == 9 {
			t.Log("world of seed", w.Seed())
		}
	})
}

func TestWorkerDies(t *testing.T) {
	build := notes.Seeds(2)
	run(t, raft("index", 60), func(w *sim.World) {
		if build(w); remote.IsCopy() && w.Seed() > 20 {
			os.Exit(3)
		}
	})
}

func TestSetUpFailsInWorker(t *testing.T) {
	if remote.IsCopy() {
		notes.Meet()
		t.Fatal("the port is taken")
	}
	run(t, raft("index", 60), notes.Seeds(2))
}

func TestSetUpReportsInWorker(t *testing.T) {
	if remote.IsCopy() {
		notes.Meet()
		t.Error("the port is taken")
	}
	run(t, raft("index", 60), notes.Seeds(2))
}

// The limit ends this test while its workers are in the middle of their seeds.
func TestEndsEarly(t *testing.T) { run(t, raft("index", 1<<30), notes.Seeds(2)) }

// A worker would hide the bug of this test.
func TestSetUpDiffersInWorker(t *testing.T) {
	reads := "local"
	if remote.IsCopy() {
		reads = "index"
	}
	run(t, raft(reads, 300), notes.Seeds(1))
}

func TestCountsLocally(t *testing.T) {
	worlds, build := 0, notes.Seeds(2)
	run(t, raft("index", 60), func(w *sim.World) {
		build(w)
		worlds++
	})
	fmt.Println("worlds:", worlds)
}

func TestCountsForCleanup(t *testing.T) {
	worlds, build := 0, notes.Seeds(2)
	t.Cleanup(func() { fmt.Println("worlds:", worlds) })
	t.Run("inner", func(t *testing.T) {
		run(t, raft("index", 60), func(w *sim.World) {
			build(w)
			worlds++
		})
	})
}

func TestCountsForParent(t *testing.T) {
	worlds, build := 0, notes.Seeds(2)
	t.Run("inner", counting(&worlds, build))
	fmt.Println("worlds:", worlds)
}

func counting(worlds *int, build func(*sim.World)) func(*testing.T) {
	return func(t *testing.T) {
		run(t, raft("index", 60), func(w *sim.World) {
			build(w)
			*worlds++
		})
	}
}

func TestCountsForTestMain(t *testing.T) {
	build := notes.Seeds(2)
	run(t, raft("index", 60), func(w *sim.World) {
		build(w)
		total++
	})
}

func TestInTable(t *testing.T) {
	t.TempDir()
	for _, reads := range []string{"index"} {
		t.Run(reads, func(t *testing.T) { run(t, raft(reads, 60), notes.Seeds(2)) })
	}
}

func TestNeverEnds(t *testing.T) {
	run(t, raft("index", 1<<30), func(*sim.World) {
		if remote.IsCopy() {
			notes.Add("worker")
			notes.Meet()
		}
	})
}

// The summary of this test has lines about its workload, and about the faults that it lacks.
func TestStandard(t *testing.T) {
	cfg := simtest.Standard().Without("crash")
	cfg.Seeds, cfg.Judge = 600, simtest.Linearizable(spec.Register(0))
	build := notes.Seeds(4) // one worker gets that many, however slow the seeds are
	run(t, cfg, func(w *sim.World) {
		build(w)
		w.AddServer(func() sim.Node { return new(register) })
		w.AddServer(func() sim.Node { return new(register) })
		w.AddClient(sim.Go(client))
	})
}

func TestInputs(t *testing.T) {
	cfg := simtest.Standard().Without("crash")
	cfg.Seeds, cfg.Judge = 300, simtest.Linearizable(spec.Register(0))
	build := notes.SeedsAfter(10, 4)
	simtest.CheckWith(t, cfg, rapid.IntRange(1, 3), func(w *sim.World, clients int) {
		build(w)
		w.AddServer(func() sim.Node { return new(clockedRegister) })
		for range clients {
			w.AddClient(sim.Go(client))
		}
	})
}

// A clockedRegister gives the summary a line that needs the run without faults.
type clockedRegister struct{ register }

func (r *clockedRegister) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	env.Elapsed()
	r.register.Step(env, from, m)
}

type register struct{ value int }

func (r *register) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if op, ok := m.(spec.RegisterOp[int]); ok {
		r.value = max(r.value, op.Value)
		env.Reply(env.ReplyTo(), r.value)
	}
}

func client(p *sim.Proc) {
	for range 5 {
		for _, input := range []spec.RegisterOp[int]{{Access: spec.Write, Value: 1}, {Access: spec.Read}} {
			op := p.Invoke(p.NextOp(), input)
			if value, ok := sim.Call[int](p, sim.Server(1), input, 50*time.Millisecond); ok {
				op.OK(spec.RegisterResult[int]{OK: input.Access == spec.Write, Value: value - input.Value})
			} else {
				op.Unknown("timeout")
			}
			p.Sleep(10 * time.Millisecond)
		}
	}
}
