package reduce

import (
	"slices"
	"testing"
	"time"

	"distsim/internal/run"
	"distsim/internal/shrink"
	"distsim/sim"
)

type hello struct{}

// greeter greets n2 as it boots.
type greeter struct{}

func (greeter) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if _, boots := m.(sim.Boot); boots {
		env.Send(sim.Server(2), hello{})
	}
}

func TestOccasionsAreTheMessagesOfTheFaultPhase(t *testing.T) {
	system, plan := restarts(), restarted()
	system.Build = func(s *run.Setup) {
		s.World.AddServer(func() sim.Node { return greeter{} })
		s.World.AddServer(func() sim.Node { return idle{} })
	}
	plan.Faults = plan.Faults[:1]
	j := &judge{Subject: Subject{Run: system.Run}}
	greeting := func(at time.Duration) shrink.Occasion {
		return shrink.Occasion{At: sim.Time(at), Node: sim.Server(1), Peer: sim.Server(2), What: "reduce.hello"}
	}
	want := []shrink.Occasion{greeting(0), greeting(150 * time.Millisecond)}
	if got, took := j.occasions(plan, 0); !slices.Equal(got, want) || took == 0 {
		t.Errorf("got %v at a cost of %d, want %v", got, took, want)
	}
}

// careless writes two files as it boots, and syncs only one.
type careless struct{}

func (careless) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if _, boots := m.(sim.Boot); boots {
		_ = env.File("log").Append([]byte("entry"))
		_ = env.File("log").Sync()
		_ = env.SyncDir()
		_ = env.File("config").Append([]byte("members"))
	}
}

func TestWriteThatACrashHasDamagedIsMarked(t *testing.T) {
	system, plan := restarts(), restarted()
	system.Build = func(s *run.Setup) { s.World.AddServer(func() sim.Node { return careless{} }) }
	plan.Faults = plan.Faults[:1]
	j := &judge{Subject: Subject{Run: system.Run}}
	all, _ := j.occasions(plan, 0)
	lost := slices.DeleteFunc(slices.Clone(all), func(o shrink.Occasion) bool { return o.Lost == 0 })
	if len(lost) != 1 || lost[0].What != "write config" || lost[0].Lost != plan.Faults[0].At || lost[0].At >= lost[0].Lost {
		t.Errorf("got %v of %v, want the write to config before the crash", lost, all)
	}
}

func TestRequestsOfOneSortHaveTheSameWords(t *testing.T) {
	for text, want := range map[string]string{
		`POST /orders/o17 {"ID":"c1.4","Amount":12}`: "POST orders ID",
		"data/wal-000012.log":                        "data wal log",
		"17 bytes":                                   "bytes",
	} {
		if got := firstWords(text); got != want {
			t.Errorf("the words of %q are %q, want %q", text, got, want)
		}
	}
}
