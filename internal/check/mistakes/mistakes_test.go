package mistakes_test

import (
	"fmt"
	"log/slog"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/internal/run"
	"distsim/sim"
)

// runner runs a world for 10ms, and restarts n1 halfway.
func runner(build func(*sim.World)) func(run.Options) (*run.Result, error) {
	s := &run.System{MinChaos: 10 * time.Millisecond, Chaos: 10 * time.Millisecond, Build: func(s *run.Setup) {
		build(s.World)
		s.World.At(sim.Time(5*time.Millisecond), func(w *sim.World) {
			w.Crash(sim.Server(1), sim.LoseAll)
			w.Restart(sim.Server(1))
		})
	}}
	return func(opt run.Options) (*run.Result, error) {
		return s.Run(faults.Plan{Version: faults.Version, Seed: 1}, opt)
	}
}

func mustRun(t *testing.T, build func(*sim.World)) *run.Result {
	t.Helper()
	r, err := runner(build)(run.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// doubtsOf includes the suspicions that no experiment has confirmed.
func doubtsOf(r *run.Result) (text string) {
	for _, d := range slices.Concat(r.Coverage.Doubts, run.Suspected(r)) {
		text += d.String() + "\n"
	}
	return text
}

func findingsOf(r *run.Result) (text string) {
	for _, f := range r.Findings {
		text += f.Property + ": " + f.Detail + "\n" + f.Stack
	}
	return text
}

// matches wants no text for an empty pattern. In a pattern, @ is a place in these tests.
func matches(t *testing.T, name, got, pattern string) {
	t.Helper()
	want := regexp.MustCompile("(?s)" + strings.ReplaceAll(pattern, "@", `\(\w+_test.go:\d+\)`))
	if !want.MatchString(got) || pattern == "" && got != "" {
		t.Errorf("%s: got %q, want %q", name, got, pattern)
	}
}

type example struct {
	name  string
	build func(*sim.World)
	want  string
}

func TestDoubts(t *testing.T) {
	same, byKey, slots, shared := &counter{}, map[string]int{"a": 1}, []int{1}, newLedger()
	peers, captured := []sim.NodeID{1, 2}, 0
	capturing := func(*sim.Env) { captured++ }
	for _, x := range []example{
		{"same node", servers(1, func() sim.Node { return same }), "counter.n outlives a crash.*constructor @"},
		{"same node in the next run", servers(1, func() sim.Node { return same }), "counter.n is state shared between runs"},
		{"same map", servers(1, func() sim.Node { return &counter{byKey: byKey} }), "counter.byKey outlives"},
		{"same slice", servers(1, func() sim.Node { return &counter{slots: slots} }), "counter.slots outlives"},
		{"same pointer in two nodes", servers(2, func() sim.Node { return &counter{ledger: shared} }), "servers share mistakes_test.ledger.total"},
		{"shared on purpose", servers(2, func() sim.Node { return &recorded{same} }), ""},
		{"own memory", servers(2, func() sim.Node { return &counter{slots: []int{1}, ledger: newLedger()} }), ""},
		{"shared configuration", servers(2, func() sim.Node { return &counter{peers: peers} }), ""},
		{"package variable", ticking(keepsInPackage), "variable saved @"},
		{"changed by a method", ticking(keepsByMethod), "variable books @"},
		{"changed by an alias", ticking(keepsByAlias), "variable counters @"},
		{"read by the constructor", servers(1, func() sim.Node { _ = captured; return &ticker{capturing} }), "variable captured @"},
		{"only written", ticking(countsCalls), ""},
		{"value receiver", servers(1, func() sim.Node { return byValue{} }), "field n of a value receiver @"},
		{"real clock", withClock(nil), "time.Now @.*env.Now"},
		{"injected clock", withClock(envClock{}), ""},
		{"allowed line", ticking(logsRealTime), ""},
		{"real sleep", servers(1, sim.Go(sleeps)), "time.Sleep @"},
		{"real file", ticking(readsFile), "os.ReadFile @.*env.File"},
		{"global randomness", ticking(drawsGlobally), "rand.IntN @"},
		{"seeded randomness", ticking(drawsFromSeed), ""},
		{"joined goroutine", ticking(sendsAndWaits), "starts a goroutine @"},
	} {
		r := mustRun(t, x.build)
		matches(t, x.name, doubtsOf(r), x.want)
		matches(t, x.name, findingsOf(r), "")
	}
}

func TestRepeatNamesStateOfTheFirstRun(t *testing.T) {
	same := &counter{}
	build := servers(1, func() sim.Node { return same })
	first := mustRun(t, build)
	mustRun(t, replicas(replica{})) // is now the latest run
	second, _, err := run.Repeat(first, runner(build))
	if err != nil {
		t.Fatal(err)
	}
	matches(t, "second run", doubtsOf(second), "counter.n is state shared between runs")
}

func TestSharedMessages(t *testing.T) {
	for _, x := range []example{
		{"kept by the receiver", replicas(replica{}), "^frozen.*table.Rows @, and n1 changed it while n2 kept it in mistakes_test.replica.rows"},
		{"kept by the sender", replicas(replica{receiverEdits: true}), "^frozen.*n2 changed it while n1 kept it"},
		{"in flight", replicas(replica{keepsCopy: true, editsAtOnce: true}), "^frozen.*changed before n2 received it"},
		{"tagged as harmless", servers(2, sim.Go(func(p *sim.Proc) {
			entries := make([]struct {
				acks int `sim:"shared"`
			}, 1)
			p.Send(sim.Server(2), entries)
			entries[0].acks++
			p.Sleep(time.Millisecond)
		})), ""},
		{"handed over", replicas(replica{sendsCopy: true, receiverEdits: true, editsAtOnce: true}), ""},
		{"reused after its delivery", replicas(replica{keepsCopy: true}), ""},
	} {
		u, err := run.Retrace(mustRun(t, x.build), runner(x.build), true)
		if err != nil {
			t.Fatal(err)
		}
		got := ""
		if u != nil {
			got = u.Property + ": " + u.String()
		}
		matches(t, x.name, got, x.want)
	}
}

func TestGoroutineNeverRacesWithTheRun(t *testing.T) {
	const want = "^deterministic: a goroutine uses the Env of a node @"
	for range 10 {
		matches(t, "handler", findingsOf(mustRun(t, ticking(sendsAside))), want)
		matches(t, "Proc", findingsOf(mustRun(t, servers(1, sim.Go(callsInParallel)))), want)
	}
}

func TestJoinedGoroutineKeepsTheHash(t *testing.T) {
	direct := mustRun(t, ticking(func(env *sim.Env) { env.Send(sim.Server(2), "hello") }))
	if got := mustRun(t, ticking(sendsAndWaits)).Hash; got != direct.Hash {
		t.Errorf("hash: got %x, want %x", got, direct.Hash)
	}
}

func repeating(times int, do func(*sim.Env)) func(*sim.World) {
	return servers(1, sim.Go(func(p *sim.Proc) {
		for i := 0; i != times; i++ {
			do(p.Env)
		}
	}))
}

func TestEndlessStep(t *testing.T) {
	testlevel.Costly(t)
	const forever, want = -1, "^hang: a step of n1 does not end @.*TestEndlessStep"
	block := make([]byte, 1<<20)
	for _, x := range []example{
		{"sends", repeating(forever, func(env *sim.Env) { env.Send(env.ID(), make([]byte, 1<<15)) }), want},
		{"arms", repeating(forever, func(env *sim.Env) { env.Arm(tick{}, time.Second) }), want},
		{"logs", repeating(forever, func(env *sim.Env) { env.Logf("again") }), want},
		{"writes", repeating(forever, func(env *sim.Env) { _ = env.File("log").WriteAt(0, block) }), want},
		{"long", repeating(1<<20, func(env *sim.Env) { env.Logf("again") }), ""},
	} {
		matches(t, x.name, findingsOf(mustRun(t, x.build)), x.want)
	}
}

// Reading the map while another run writes it would end the process.
func TestParallelRunsMayShareALockedRecorder(t *testing.T) {
	for range 20 {
		shared := newLedger()
		again := runner(servers(2, func() sim.Node { return &counter{ledger: shared} }))
		var wg sync.WaitGroup
		for range 32 {
			wg.Go(func() {
				if r, err := again(run.Options{}); err != nil || len(r.Findings) > 0 {
					t.Errorf("got %v, %v, want a pass", r, err)
				}
			})
		}
		wg.Wait()
	}
}

func TestAClientThatAssertsNeedsNoChecker(t *testing.T) {
	for name, c := range map[string]struct {
		client func(*sim.Proc)
		want   string
	}{
		"only records": {func(p *sim.Proc) {
			p.Invoke(p.NextOp(), "read").Unknown(fmt.Errorf("no reply").Error())
		}, "no checker reads them"},
		"only logs": {func(p *sim.Proc) {
			logger := slog.New(slog.DiscardHandler)
			p.Invoke(p.NextOp(), "read").OK(1)
			logger.Error("a reply", "value", 1)
		}, "no checker reads them"},
		"asserts": {func(p *sim.Proc) {
			p.Invoke(p.NextOp(), "read").OK(1)
			if p.ID() != sim.Client(1) {
				t.Error("another client")
			}
		}, ""},
	} {
		system := run.System{Own: true, Chaos: time.Second, Build: func(s *run.Setup) { s.World.AddClient(sim.Go(c.client)) }}
		r, err := system.Run(faults.Plan{Version: faults.Version, Seed: 1}, run.Options{})
		if err != nil {
			t.Fatal(err)
		}
		matches(t, name, doubtsOf(r), c.want)
	}
}
