package faults_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/guests"
	"distsim/internal/plan/planfile"
	"distsim/sim"
	"distsim/sim/simtest"
)

// standIn is a guest without a process. Every 10ms it visits one line, where each stall delays it. The tests of
// sim/guest run real ones.
type standIn struct{ world *sim.World }

const standInLine = "example.com/kvd/store.go:41"

func guestIn(w *sim.World) func() sim.Node {
	return guests.Mark(func() sim.Node { return standIn{w} })
}

func (standIn) Program() guests.Program { return guests.Program{Name: "kvd"} }

func (g standIn) Step(env *sim.Env, _ sim.NodeID, _ sim.Message) {
	env.Arm(tick{}, 10*time.Millisecond)
	for _, s := range g.world.Internals().Guest(uint32(env.ID())).Stalls {
		if s.OneIn == 1 || slices.Contains(s.Lines, standInLine) || slices.Contains(s.Lines, "store.go:41") {
			s.Delayed(standInLine)
			env.Logf("goroutine 7 stalls at store.go:41 for %v", s.By)
		}
	}
}

// mixedWorld has the guests n1, n2 and c1, and n3, which is none.
func mixedWorld(t *testing.T, seed uint64) *sim.World {
	w := sim.New(sim.Config{Seed: seed, Records: true})
	t.Cleanup(w.Close)
	w.AddServer(guestIn(w))
	w.AddServer(guestIn(w))
	w.AddServer(func() sim.Node { return &shout{} })
	w.AddClient(guestIn(w))
	return w
}

func TestStoriesOfStalls(t *testing.T) {
	w := sim.New(sim.Config{Records: true})
	w.AddServer(guestIn(w))
	install(t, w, between(5*ms, 25*ms, faults.Stall{Target: faults.On(n(1)), Lines: []string{"store.go:41"}, By: 2 * time.Millisecond}))
	w.RunUntil(35 * ms)
	wantStory(t, w, "stall")
}

func TestStoriesOfTerminate(t *testing.T) {
	w := mixedWorld(t, 1)
	install(t, w, between(5*ms, 25*ms, faults.Terminate{Target: faults.On(n(3)), Grace: 10 * time.Millisecond}))
	w.RunUntil(30 * ms)
	wantStory(t, w, "terminate")
}

func TestStallCountsOnlyWithADelay(t *testing.T) {
	w := mixedWorld(t, 1)
	in := install(t, w,
		between(0, 5*ms, faults.Stall{Target: faults.On(n(1)), OneIn: 1}), // the boot
		between(1*ms, 5*ms, faults.Stall{Target: faults.On(n(2)), OneIn: 1}),
		between(0, 50*ms, faults.Stall{Target: faults.On(c1(), n(3)), Lines: []string{"store.go:41", "store.go:4"}}),
		between(0, 50*ms, faults.Stall{Target: faults.On(n(3)), OneIn: 1}))
	w.RunUntil(100 * ms)
	if got, want := in.Tally(faults.Model{}, func(sim.Time) bool { return false }), (faults.Tally{Kind: "stall", Planned: 4, Struck: 2, NoEffect: 1}); got[0] != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
	plan := in.Resolved()
	for i, want := range []string{"stall: {target: n1, lines: [example.com/kvd/store.go:41], atomics: true}", "stall: {target: n2, one_in: 1, atomics: true}"} {
		if got := plan[i].Fault.String(); got != want {
			t.Errorf("recorded %s, want %s", got, want)
		}
	}
	got := in.Unapplied()
	if len(got) != 2 || !strings.HasPrefix(got[0].Why, "no goroutine was delayed at store.go:4;") || !strings.HasPrefix(got[1].Why, "n3 is not a guest") {
		t.Errorf("not applied: %v", got)
	}
}

func TestStallInAPlanFile(t *testing.T) {
	decode := func(fields string) (faults.Plan, error) {
		return planfile.Decode("plan", []byte("version: 1\nscenario: x\nseed: 1\nfaults:\n  - stall: {target: n1, "+fields+"}\n    at: 0s\n"))
	}
	for _, fields := range []string{
		`lines: [store.go:41], by: 20ms, always: true`, `one_in: 8`, `one_in: 8, atomics: true`, `lines: [a.go:1], atomics: true`, `lines: ["store.go:41@atomic", "main.f+2@go"]`,
		"lines: [" + strings.Repeat("example.com/kvd/store.go:41, ", 999) + "main.go:1]",
		`lines: [go.etcd.io/etcd/server/v3@v3.5.2/mvcc/kvstore_txn.go:69, "./my app/a,b.go:7"]`,
	} {
		if p, err := decode(fields); err != nil || p.Faults[0].Fault.String() != "stall: {target: n1, "+fields+"}" {
			t.Errorf("%s: got %v, %v", fields, p.Faults, err)
		}
	}
	for fields, want := range map[string]string{
		`by: 1ms`:                         "lines is missing",
		`lines: [store.go]`:               "write a file and a line number",
		`lines: [/home/me/store.go:41]`:   "write a file and a line number",
		`lines: [store.go:41], one_in: 2`: "keep one",
		`one_in: -1`:                      "one_in is -1",
	} {
		if _, err := decode(fields); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", fields, err, want)
		}
	}
}

// faultPhase runs the faults that a seed generates.
func faultPhase(t *testing.T, m faults.Model, w *sim.World) *faults.Installed {
	m.Most, m.Delay, m.Window, m.Slow = 200*time.Millisecond, time.Millisecond, time.Millisecond, time.Millisecond
	in, err := faults.Generate(m, w, time.Second)
	if err != nil {
		t.Fatal(err)
	}
	in.RunWhile(1000*ms, nil)
	in.HealAll()
	if err := m.Check(in.Resolved()); err != nil {
		t.Errorf("seed %d: %v", w.Seed(), err)
	}
	return in
}

func TestBothPlannersStallOnlyGuests(t *testing.T) {
	byScenes, m := map[bool]int{}, simtest.Standard().Faults
	m.Patterns = false // which take most seeds from the two planners, and have no stalls
	for seed := range uint64(60) {
		in := faultPhase(t, m, mixedWorld(t, seed))
		for _, e := range in.Resolved() {
			if f, ok := e.Fault.(faults.Stall); ok {
				byScenes[len(in.Scenes()) > 0]++
				if nodes := f.Target.Known(); slices.Contains(nodes, n(3)) || slices.Contains(nodes, c1()) {
					t.Errorf("seed %d: %v", seed, e)
				}
			}
		}
		for _, e := range faultPhase(t, simtest.Standard().Without("stall").Faults, mixedWorld(t, seed)).Resolved() {
			if e.Fault.Kind() == "stall" {
				t.Errorf("seed %d, without stalls: %v", seed, e)
			}
		}
	}
	if byScenes[false] < 5 || byScenes[true] < 15 {
		t.Errorf("the timed planner has generated %d stalls, and scenes %d", byScenes[false], byScenes[true])
	}
}

func TestPlannersStallClientsIfTheModelAllows(t *testing.T) {
	m := faults.Model{Kinds: []faults.Kind{"stall"}, ClientKinds: []faults.Kind{"stall"}, Stall: time.Millisecond, Scenes: true}
	var all []faults.Entry
	for seed := range uint64(10) {
		w := sim.New(sim.Config{Seed: seed})
		w.AddClient(guestIn(w))
		all = append(all, faultPhase(t, m, w).Resolved()...)
	}
	if len(all) == 0 || slices.ContainsFunc(all, func(e faults.Entry) bool { return aimOf(e) != "c1" }) {
		t.Errorf("got %v, want stalls of c1", all)
	}
}

func TestStallsChangeNothingWithoutGuests(t *testing.T) {
	run := func(seed uint64, cfg simtest.Config) (uint64, []faults.Tally) {
		w := sim.New(sim.Config{Seed: seed})
		defer w.Close()
		for range 3 {
			w.AddServer(func() sim.Node { return &shout{} })
		}
		in := faultPhase(t, cfg.Faults, w)
		return w.Hash(), in.Tally(cfg.Faults, func(sim.Time) bool { return true })
	}
	for seed := range uint64(60) {
		hash, tally := run(seed, simtest.Standard())
		wantHash, wantTally := run(seed, simtest.Standard().Without("stall", "terminate"))
		if hash != wantHash || !reflect.DeepEqual(tally, wantTally) {
			t.Errorf("seed %d: allowing stalls changes the run or its coverage", seed)
		}
	}
}

func TestBothPlannersTerminateOnlyAmongGuests(t *testing.T) {
	generated := func(m faults.Model, w *sim.World) (terminates, byScenes bool) {
		in := faultPhase(t, m, w)
		return slices.ContainsFunc(in.Resolved(), func(e faults.Entry) bool { return e.Fault.Kind() == "terminate" }), len(in.Scenes()) > 0
	}
	slow, planners := simtest.Standard().Faults, map[bool]bool{}
	slow.MinDowntime = 10 * time.Millisecond
	for seed := range uint64(60) {
		if terminates, byScenes := generated(simtest.Standard().Faults, mixedWorld(t, seed)); terminates {
			planners[byScenes] = true
		}
		for _, m := range []faults.Model{simtest.Standard().Without("crash").Faults, slow} {
			if terminates, _ := generated(m, mixedWorld(t, seed)); terminates {
				t.Errorf("seed %d terminates a node, although the model has no crashes, or a least downtime", seed)
			}
		}
	}
	if len(planners) != 2 {
		t.Errorf("by whether they use scenes, the planners that terminate a node are %v", planners)
	}
}
