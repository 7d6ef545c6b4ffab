package faults_test

import (
	"slices"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/sim"
)

func patternsModel() faults.Model {
	return faults.Model{
		Kinds:       []faults.Kind{"crash", "pause", "isolate", "straggler", "disk_stall", "clock_offset", "clock_drift"},
		ClientKinds: []faults.Kind{"pause"}, MaxDown: 3, Most: 40 * time.Millisecond, Long: 400 * time.Millisecond,
		Offset: time.Second, DriftPPM: 1000, Scenes: true, Patterns: true,
	}
}

// follows reports whether a fault of one kind is followed at once by one of another, or for a stall, before it ends.
func follows(plan []faults.Entry, first, second faults.Kind) bool {
	for i, a := range plan[:max(len(plan)-1, 0)] {
		b, soon := plan[i+1], 10*sim.Time(time.Microsecond)
		if first == "disk_stall" {
			soon = sim.Time(a.For)
		}
		if a.Fault.Kind() == first && b.Fault.Kind() == second && b.At-a.At < soon {
			return true
		}
	}
	return false
}

func TestSeedsPlayEveryPattern(t *testing.T) {
	testlevel.Costly(t)
	has := func(is func(faults.Entry) bool) func([]faults.Entry) bool {
		return func(plan []faults.Entry) bool { return slices.ContainsFunc(plan, is) }
	}
	signs := map[string]func(plan []faults.Entry) bool{
		"a restart when a sync ends": has(func(e faults.Entry) bool { return e.Fault.Kind() == "crash" && e.Moment.Of == sim.Synced }),
		"a restart in a disk stall":  func(plan []faults.Entry) bool { return follows(plan, "disk_stall", "crash") },
		"a restart on another clock": func(plan []faults.Entry) bool { return follows(plan, "clock_offset", "crash") },
		"drift during a partition":   func(plan []faults.Entry) bool { return follows(plan, "clock_drift", "isolate") },
		"a long outage":              has(func(e faults.Entry) bool { return e.Fault.Kind() == "isolate" && e.For > 200*time.Millisecond }),
		"a long pause of a client": has(func(e faults.Entry) bool {
			f, _ := e.Fault.(faults.Pause)
			return e.For > 200*time.Millisecond && f.Target.Known() != nil && f.Target.Known()[0].IsClient()
		}),
		"a message late by a timeout": has(func(e faults.Entry) bool {
			f, _ := e.Fault.(faults.Straggler)
			return f.Type != "" && e.For > 35*time.Millisecond
		}),
	}
	seen := map[string]int{}
	for seed := range uint64(400) {
		plan, _ := generated(t, patternsModel(), 3, seed)
		for name, in := range signs {
			if in(plan) {
				seen[name]++
			}
		}
	}
	for name := range signs {
		if seen[name] == 0 {
			t.Errorf("no seed has %s", name)
		}
	}
}

// Pauses that wait for a failover spare protected clients, and end although the fault phase waits for a long fault.
func TestFailoverPausesStayInsideTheModelAndReplay(t *testing.T) {
	m := patternsModel()
	m.Kinds, m.OnlyPatterns = []faults.Kind{"partition", "pause", "clock_drift"}, true
	m.Servers, m.Clients, m.Protected = 3, 3, []sim.NodeID{sim.Client(1)}
	world := func(seed uint64) *sim.World {
		c := newClub(3, sim.Config{Seed: seed})
		c.add(c.world.AddClient)
		c.add(c.world.AddClient)
		return c.world
	}
	run := func(w *sim.World, in *faults.Installed) uint64 {
		defer w.Close()
		in.RunWhile(100*ms, nil)
		in.RunLongFaults(m)
		in.HealAll()
		w.RunUntil(w.Now() + 10*ms)
		return w.Trace().Hash
	}
	failovers := 0
	for seed := range uint64(300) {
		w := world(seed)
		in, err := faults.Generate(m, w, 100*time.Millisecond)
		if err != nil {
			t.Fatal(err)
		}
		hash, plan := run(w, in), in.Resolved()
		if err := m.Check(plan); err != nil {
			t.Fatalf("seed %d is outside its own model: %v", seed, err)
		}
		if follows(plan, "partition", "pause") {
			failovers++
		}
		w = world(seed)
		if in, err = faults.Install(w, plan); err != nil {
			t.Fatal(err)
		}
		if again := run(w, in); again != hash {
			t.Fatalf("seed %d has the hash %x, and its plan %x", seed, hash, again)
		}
	}
	if failovers == 0 {
		t.Error("no seed pauses clients after a partition")
	}
}

// hoarder has a file of some size, and takes a step every millisecond.
type hoarder struct{ bytes int }

func (h hoarder) Step(env *sim.Env, _ sim.NodeID, _ sim.Message) {
	if f := env.File("log"); !f.Exists() {
		f.Append(make([]byte, h.bytes))
		f.Sync()
		env.SyncDir()
	}
	env.Arm(hello{}, time.Millisecond)
	env.Send(n(3-env.ID().Ordinal()), hello{})
}

func TestLargeLogsLimitTheCrashes(t *testing.T) {
	crashes := func(bytes int) (n, seeds int) {
		for seed := range uint64(20) {
			w := sim.New(sim.Config{Seed: seed, Net: sim.NetConfig{Latency: sim.Fixed(time.Hour)}})
			w.AddServer(func() sim.Node { return hoarder{bytes} })
			w.AddServer(func() sim.Node { return hoarder{bytes} })
			in, err := faults.Generate(faults.Model{Kinds: []faults.Kind{"crash"}, MaxDown: 1, Most: 20 * time.Millisecond, Scenes: true, Patterns: true}, w, time.Duration(scenesPhase))
			if err != nil {
				t.Fatal(err)
			}
			finish(w, in)
			restarts := int(w.Incarnation(sim.Server(1))+w.Incarnation(sim.Server(2))) - 2
			n, seeds = n+restarts, seeds+min(restarts, 1)
		}
		return n, seeds
	}
	small, want := crashes(1)
	large, seeds := crashes(1 << 20)
	if seeds != want || 2*large >= small { // a run can always afford its first crash
		t.Errorf("a tiny log has %d crashes in %d seeds, and one of 1 MB %d in %d; want less than half as many, in as many seeds", small, want, large, seeds)
	}
}

func TestTimedFaultsFallWhereClientsAreBusy(t *testing.T) {
	early := 0
	for seed := range uint64(40) {
		plan, _ := generated(t, faults.Model{Kinds: []faults.Kind{"isolate", "pause", "crash"}, MaxDown: 1, Busy: 50 * time.Millisecond}, 3, seed)
		if !slices.ContainsFunc(plan, func(e faults.Entry) bool { return e.At > 50*ms }) {
			early++
		}
	}
	if early < 25 || early == 40 {
		t.Errorf("%d of 40 seeds have all their faults in the first tenth of the phase, want most but not all", early)
	}
}

func TestProtectedClientLeavesSymbolsOfServersAlone(t *testing.T) {
	m := faults.Model{Kinds: []faults.Kind{"crash"}, MaxDown: 1, Servers: 3, Clients: 1, Protected: []sim.NodeID{sim.Client(1)}}
	crash := []faults.Entry{{Fault: faults.Crash{Target: faults.Target{Who: faults.Leader}}, For: time.Millisecond}}
	if err := m.Check(crash); err != nil {
		t.Errorf("with a protected client: %v", err)
	}
	if m.Protected = []sim.NodeID{n(1)}; m.Check(crash) == nil {
		t.Error("the leader may crash, although it may be a protected server")
	}
}
