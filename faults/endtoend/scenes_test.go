package faults_test

import (
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"distsim/faults"
	"distsim/internal/plan/rounds"
	"distsim/internal/plan/schedule"
	"distsim/sim"
)

const scenesPhase = 500 * ms

// generated runs the fault phase of a club, and a little more. All of a club's timers and messages
// come at whole milliseconds, so it has as many ties as a protocol can have.
func generated(t rapid.TB, m faults.Model, servers int, seed uint64) (plan []faults.Entry, hash uint64) {
	w := newClub(servers, sim.Config{Seed: seed}).world
	in, err := faults.Generate(m, w, time.Duration(scenesPhase))
	if err != nil {
		t.Fatalf("Generate: %v", err)
	}
	hash = finish(w, in)
	return in.Resolved(), hash
}

func finish(w *sim.World, in *faults.Installed) (hash uint64) {
	defer w.Close()
	in.RunWhile(scenesPhase, nil)
	in.HealAll()
	w.RunUntil(scenesPhase + 50*ms)
	return w.Trace().Hash
}

func TestScenesStayInsideTheModelAndReplay(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m := models().Draw(t, "model")
		m.Builds = []string{"v1", "v2"}
		m.Scenes, m.Servers, m.Clients = true, rapid.IntRange(1, 5).Draw(t, "servers"), 1
		if m.Patterns = rapid.Bool().Draw(t, "patterns"); m.Patterns {
			m.Long = 3 * m.Most
		}
		if m.Most != 0 {
			m.Most = max(m.Most, 100*time.Microsecond)
		}
		m.ClockSkew = rapid.Bool().Draw(t, "skew")
		if m.Allows("partition") && rapid.Bool().Draw(t, "rounds") {
			m.Rounds = rounds.Options{Events: 1, Omission: true, Lasting: true, Peers: true}
		}
		m.Rounds.Table = schedule.Handlers{Applies: rapid.Bool().Draw(t, "table"), PeersTalk: m.Rounds.Peers, Rounds: m.Rounds.Peers, Unbounded: true, Skewed: true}
		seed := rapid.Uint64().Draw(t, "seed")
		plan, hash := generated(t, m, m.Servers, seed)
		if err := m.Check(plan); err != nil {
			t.Errorf("outside its own model: %v", err)
		}
		w := newClub(m.Servers, sim.Config{Seed: seed}).world
		in, err := faults.Install(w, plan)
		if err != nil {
			t.Fatalf("Install: %v", err)
		}
		if again := finish(w, in); again != hash {
			t.Errorf("the run has the hash %x, and its plan of %d faults %x", hash, len(plan), again)
		}
	})
}

func scenesModel() faults.Model {
	return faults.Model{Kinds: []faults.Kind{"partition", "crash", "pause"}, ThoroughKinds: []faults.Kind{"straggler"}, MaxDown: 1, Thorough: true, Scenes: true}
}

func restartsAtOnce(e faults.Entry) bool {
	return e.Fault.Kind() == "crash" && e.For < time.Millisecond
}

func TestTheSeedChoosesThePlanner(t *testing.T) {
	const seeds = 100
	timed, restarts, stragglers := 0, 0, 0
	for seed := range uint64(seeds) {
		m := scenesModel()
		plan, hash := generated(t, m, 3, seed)
		if m.Scenes = false; func() uint64 { _, h := generated(t, m, 3, seed); return h }() == hash {
			timed++
		}
		if slices.ContainsFunc(plan, restartsAtOnce) {
			restarts++
		}
		if slices.ContainsFunc(plan, func(e faults.Entry) bool { f, _ := e.Fault.(faults.Straggler); return f.Type == "faults_test.hello" }) {
			stragglers++
		}
	}
	if timed < 20 || timed > 45 || restarts < 20 || stragglers < 20 {
		t.Errorf("of %d seeds %d are timed, %d restart a server at once and %d hold back a hello; want about 30, 40 and 35", seeds, timed, restarts, stragglers)
	}
}

func TestPlannersKeepToProtectedServersAndDowntime(t *testing.T) {
	crashes := 0
	for seed := range uint64(100) {
		m := scenesModel()
		m.Protected, m.MinDowntime = []sim.NodeID{n(1)}, 400*time.Millisecond
		plan, _ := generated(t, m, 3, seed)
		for _, e := range plan {
			crash, _ := e.Fault.(faults.Crash)
			pause, _ := e.Fault.(faults.Pause)
			if slices.Contains(slices.Concat(crash.Target.Known(), pause.Target.Known()), n(1)) {
				t.Errorf("seed %d stops the protected server: %v", seed, e)
			}
			if !crash.Target.None() {
				if crashes++; e.For < m.MinDowntime {
					t.Errorf("seed %d restarts a server too soon: %v", seed, e)
				}
			}
		}
	}
	if crashes == 0 {
		t.Error("no seed crashes a server")
	}
	m := faults.Model{Kinds: []faults.Kind{"crash"}, MaxDown: 1, Protected: []sim.NodeID{n(1)}, MinDowntime: time.Second}
	for _, e := range []faults.Entry{from1s(faults.Crash{Target: faults.On(n(1))}), from1s(faults.Crash{Target: faults.Aim(faults.Leader)}),
		between(0, 10*ms, faults.Crash{Target: faults.On(n(2))})} {
		if m.Check([]faults.Entry{e}) == nil {
			t.Errorf("the model allows %v", e)
		}
	}
}

type answerer struct{}

func (answerer) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if m, ok := m.(hello); ok {
		env.Reply(env.ReplyTo(), m)
	}
}

// A partition between servers that never talk to each other would have no effect.
func TestScenesCutServersOffFromTheClientsThatCoordinateThem(t *testing.T) {
	between, withClient := 0, 0
	for seed := range uint64(20) {
		w := sim.New(sim.Config{Seed: seed, Net: sim.NetConfig{Latency: sim.Fixed(time.Millisecond)}})
		for range 3 {
			w.AddServer(func() sim.Node { return answerer{} })
		}
		w.AddClient(sim.Go(func(p *sim.Proc) {
			for i := 0; ; i++ {
				op := p.Invoke(p.NextOp(), i)
				sim.Call[hello](p, n(1+i%3), hello{}, 5*time.Millisecond)
				op.OK(i)
			}
		}))
		in, err := faults.Generate(scenesModel(), w, time.Duration(scenesPhase))
		if err != nil {
			t.Fatal(err)
		}
		finish(w, in)
		for _, e := range in.Resolved() {
			if f, ok := e.Fault.(faults.Partition); ok && in.Scenes() != nil && e.At > 10*ms {
				if between++; slices.Equal(f.Groups[1], []sim.NodeID{sim.Client(1)}) {
					withClient++
				}
			}
		}
	}
	if between == 0 || withClient != between {
		t.Errorf("%d of %d partitions separate servers from the client, want all", withClient, between)
	}
}

func TestAnExcerptPlaysTheScenesOfItsSeed(t *testing.T) {
	compared := 0
	for seed := range uint64(20) {
		play := func(x *faults.Excerpt) ([]faults.Entry, []sim.Time) {
			w := newClub(3, sim.Config{Seed: seed}).world
			in, err := x.Generate(scenesModel(), w, time.Duration(scenesPhase))
			if err != nil {
				t.Fatal(err)
			}
			finish(w, in)
			return in.Resolved(), in.Scenes()
		}
		whole, _ := generated(t, scenesModel(), 3, seed)
		part, begun := play(&faults.Excerpt{Seed: seed, Scenes: []int{1, 2, 3}})
		if len(begun) < 4 {
			continue // the seed uses the timed planner, or its scenes outlast the fault phase
		}
		if len(begun) != 4 || len(part) > len(whole) {
			t.Fatalf("seed %d: %d of %d faults, in scenes that begin at %v; want three scenes and their end", seed, len(part), len(whole), begun)
		}
		for i, e := range part {
			if compared++; e.At != whole[i].At || e.Fault.String() != whole[i].Fault.String() {
				t.Errorf("seed %d: got %v, want %v", seed, e, whole[i])
			}
		}
	}
	if compared == 0 {
		t.Error("no excerpt has a fault")
	}
}

func TestThoroughKindsKeepTheFaultsOfSeeds(t *testing.T) {
	more := 0
	for seed := range uint64(20) {
		m := scenesModel()
		thorough := drawn(m, 3, seed)
		m.Thorough = false
		with := drawn(m, 3, seed)
		m.ThoroughKinds = nil
		if without := drawn(m, 3, seed); !slices.EqualFunc(with, without, func(a, b faults.Entry) bool { return a.String() == b.String() }) {
			t.Errorf("seed %d: got %v, want %v", seed, with, without)
		}
		more += len(thorough) - len(with)
	}
	if more == 0 {
		t.Error("Thorough generates no further faults")
	}
}
