package work

import (
	"context"
	"encoding/json"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/nats-io/nats.go"

	"distsim/cmd/simfleet/internal/broker"
	"distsim/internal/dev/sweep"
	"distsim/internal/hunt/engine"
	"distsim/scenarios"
	"distsim/sim"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// harness is a real server, a worker that has not begun, and a hunt of ten seeds that each call step.
func harness(t *testing.T, step func(seed uint64)) (*Worker, *engine.Hunt, *Watcher) {
	t.Parallel()
	note := func(string) {}
	b := must(broker.Embed(t.Context(), t.TempDir(), note))
	t.Cleanup(b.Close)
	s := &scenarios.Scenario{Name: "s",
		Declare: func(scenarios.Values) scenarios.Declaration { return scenarios.Declaration{Chaos: time.Second} },
		Config:  func(scenarios.Values) sim.Config { return sim.Config{} },
		Build:   func(b *scenarios.Build) { b.World.AddServer(sim.Go(func(*sim.Proc) { step(b.World.Seed()) })) }}
	h := &engine.Hunt{Scenario: s, From: 1, To: 10, Keep: true}
	watcher := &Watcher{Broker: b, Hunt: NewHunt(h, "b"), Lease: broker.MinLease, Note: note}
	h.Crew = watcher.Watch
	return &Worker{Member: broker.Member{Build: "b", Lanes: 1}, Broker: b, Scenarios: []*scenarios.Scenario{s}, Note: note}, h, watcher
}

func TestTwoDeliveriesCountOnce(t *testing.T) {
	var runs atomic.Int64
	w, h, watcher := harness(t, func(uint64) { runs.Add(1) })
	for _, w.Name = range []string{"first", "second"} {
		must(0, w.attempt(t.Context(), &item{*watcher.Hunt, 1, 10}))
	}
	h.Crew = watcher.Read
	if r := must(h.Run(t.Context())); runs.Load() != 20 || r.Ran != 10 || r.Exit() != 0 {
		t.Errorf("%d runs count as %+v", runs.Load(), r)
	}
}

// A finished hunt whose server has lost a result is not reported as finished.
func TestLostResult(t *testing.T) {
	w, h, watcher := harness(t, func(uint64) {})
	go w.Work(t.Context())
	must(h.Run(t.Context()))
	must(0, w.Broker.Purge(t.Context(), watcher.Hunt.key("result", 2)))
	again := func() *Watcher {
		return &Watcher{Broker: w.Broker, Hunt: must(Find(t.Context(), w.Broker, watcher.Hunt.ID)), Note: w.Note}
	}
	h.Crew = again().Read
	if r := must(h.Run(t.Context())); r.Ran != 1 || !r.Interrupted {
		t.Errorf("read: %+v", r)
	}
	h.Crew = again().Watch
	if r := must(h.Run(t.Context())); r.Ran != 10 || r.Exit() != 0 {
		t.Errorf("resumed: %+v", r)
	}
}

func TestMessageSize(t *testing.T) {
	w, _, _ := harness(t, nil)
	b, large := w.Broker, strings.Repeat("x", 1<<20)
	if err := b.Put(t.Context(), "k", large); !errors.Is(err, nats.ErrMaxPayload) {
		t.Errorf("a value of 1 MiB: got %v, want it refused at once", err)
	}
	must(0, b.PutObject(t.Context(), "k", []byte(large+large)))
	if got := must(b.Object(t.Context(), "k")); string(got) != large+large {
		t.Errorf("an object of 2 MiB comes back with %d bytes", len(got))
	}
}

// While a run takes longer than the lease, no other lane gets its item.
func TestSweepHeartbeatsRenewTheLease(t *testing.T) {
	sweep.Only(t)
	const lease = 8 * time.Second
	var queue *broker.Queue
	w, h, watcher := harness(t, func(uint64) {
		ctx, cancel := context.WithTimeout(t.Context(), lease+broker.MinLease)
		defer cancel()
		if again, _ := queue.Take(ctx); again != nil {
			t.Error("the item was delivered again")
		}
	})
	h.To, watcher.Hunt.To, watcher.Lease = 1, 1, lease
	queue = must(w.Broker.Queue(t.Context(), "b", 0))
	go w.Work(t.Context())
	if r := must(h.Run(t.Context())); r.Ran != 1 {
		t.Errorf("%+v", r)
	}
}

// An item that is gone without a result, as after a server's loss of power, is offered again.
func TestSweepLostItem(t *testing.T) {
	sweep.Only(t)
	w, h, watcher := harness(t, func(uint64) {})
	go func() {
		must(0, must(must(w.Broker.Queue(t.Context(), "b", 0)).Take(t.Context())).Ack())
		_ = w.Work(t.Context())
	}()
	watcher.Hunt.For = time.Minute
	if r := must(h.Run(t.Context())); r.Ran != 10 {
		t.Errorf("%+v", r)
	}
}

// The third run that hangs ends a hunt, also in the middle of a range that has only two.
func TestSweepHangsAreCountedAcrossRanges(t *testing.T) {
	sweep.Only(t)
	w, h, watcher := harness(t, func(seed uint64) {
		if seed%2 == 0 && seed < 10 {
			select {}
		}
	})
	h.Scenario.Hang, h.Crew = 2*time.Second, watcher.Read
	for _, from := range []uint64{6, 1} {
		must(0, w.attempt(t.Context(), &item{*watcher.Hunt, from, from + 4}))
	}
	if r := must(h.Run(t.Context())); r.Covered != "1-6" || len(r.Failures) != 3 {
		t.Errorf("%s", must(json.Marshal(r)))
	}
}

func TestItemSizes(t *testing.T) {
	for _, tt := range []struct {
		perSeed    time.Duration
		left, want uint64
	}{
		{0, 1e9, 1}, {10 * time.Millisecond, 1e9, 400}, {time.Minute, 1e9, 1}, {1, 1e9, mostSeeds}, {time.Millisecond, 1e9, 800},
		{10 * time.Millisecond, 800, 100}, {10 * time.Millisecond, 20, 10},
	} {
		if got := (&supply{perSeed: tt.perSeed, lanes: 4, hunt: &Hunt{Ran: 100}}).size(tt.left, itemTime); got != tt.want {
			t.Errorf("%+v: got %d seeds", tt, got)
		}
	}
}

func TestBuildNames(t *testing.T) {
	const clean = "git-4f1c9ab77-go1.26.8"
	name := buildName(clean+"/linux-amd64/sha256-1", "a")
	if other := buildName(clean+"/darwin-arm64/sha256-2", "a"); other != name || !strings.HasPrefix(name, "git-4f1c9ab-") {
		t.Errorf("one revision on two platforms: %s and %s", name, other)
	}
	if buildName(clean+"/linux-amd64/sha256-1", "b") == name || buildName("sha256-1", "a") == buildName("sha256-2", "a") {
		t.Error("another program has the same name")
	}
}
