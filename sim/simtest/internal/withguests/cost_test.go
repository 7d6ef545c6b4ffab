//go:build linux && (amd64 || arm64)

package withguests

import (
	"errors"
	"fmt"
	"net"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/plan/planfile"
	"distsim/internal/semantics"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/simtest"
)

func TestSomeSeedsAgeTheServers(t *testing.T) {
	cfg := simtest.Standard()
	cfg.Faults.Kinds = []faults.Kind{"delay"}
	cfg.Check = func(w *sim.World) error {
		if last := w.History()[9]; last.InvokedAt > time.Minute {
			return errors.New("the token has expired")
		}
		return nil
	}
	build := backends([]string{"sleep 2s"})
	for seed, age := range map[uint64]time.Duration{1: 0, 2: 0, 23: 65 * time.Second, 5: 65 * time.Second, 10: 125 * time.Second} {
		o := try(t, cfg, seed, build)
		if want := sim.Time(age + 2001*time.Millisecond); o.Plan.Start != want || o.Failed() != (age > 0) {
			t.Errorf("seed %d: got %v with a start at %v, want one at %v", seed, o, o.Plan.Start, want)
		}
		for _, e := range o.Plan.Faults {
			if e.At < o.Plan.Start {
				t.Errorf("seed %d starts at %v, and has %v", seed, o.Plan.Start, e)
			}
		}
		if seed != 5 {
			continue
		}
		o.Plan.Scenario = "aged"
		text, err := planfile.Encode(o.Plan)
		if err != nil {
			t.Fatal(err)
		}
		check(t, string(text), "age: 1m5s, boots: ", "start: 1m7.001s")
		check(t, o.Report(), "the servers were first left idle for 1m5s on purpose")
		check(t, strings.Join(o.Result.Coverage.Lines(), "\n"), "waited for the service until 2.001s", "left idle for 1m5s")
	}
}

func TestAnAgeBesideListedFaultsNeedsAStart(t *testing.T) {
	plan := faults.Plan{Version: faults.Version, Seed: 1, Params: []faults.Param{{Name: "age", Value: "5m"}}, Faults: []faults.Entry{}}
	try(t, simtest.Config{}, 1, backends())
	_, err := simtest.Replay(simtest.Standard(), plan, backends(nil))
	check(t, fmt.Sprint(err), "its parameter age has no effect; set start to 5m0s or later")
}

// shortLived panics after a minute.
var shortLived = guest.Func(func() {
	net.Listen("tcp", ":7000")
	time.Sleep(time.Minute)
	panic("the lease has expired")
})

func TestAFailureWhileAgingReplays(t *testing.T) {
	const aged = 5
	build := func(w *sim.World) {
		backends(nil)(w)
		w.AddServer(shortLived.Node())
	}
	o := try(t, simtest.Standard(), aged, build) // which replays its plan
	if !o.Failed() || len(o.Result.Operations) > 0 {
		t.Fatalf("got %v after %d operations, want a panic before the first", o, len(o.Result.Operations))
	}
}

// journal takes as many steps to boot as its argument says, and syncs a file for each request.
var journal = guest.Func(func() {
	steps, _ := strconv.Atoi(os.Args[1])
	for range steps {
		time.Sleep(time.Microsecond)
	}
	file, _ := os.Create("/journal")
	listener, _ := net.Listen("tcp", ":7000")
	for {
		conn, _ := listener.Accept()
		file.WriteString("request\n")
		file.Sync()
		conn.Write([]byte("ok\n"))
	}
})

func TestSeedsCostAtMostThreeRunsWithoutFaults(t *testing.T) {
	build := func(w *sim.World) {
		w.AddServer(journal.Node("0"))
		w.AddServer(journal.Node("3000"))
		w.AddClient(visitor.Node(slices.Repeat([]string{"n1", "n2"}, 30)...))
	}
	plain := try(t, withoutFaults(true), 1, build).Result.GuestWork
	cfg := simtest.Standard()
	cfg.Faults.Kinds = []faults.Kind{"crash", "terminate"}
	var cheap, costly uint32
	var dearest *simtest.Outcome
	for seed := uint64(1); seed <= 12; seed++ {
		o := simtest.Try(cfg, seed, build)
		limit := plain * 7 / 2
		if _, has := o.Plan.Param("episodes"); has { // its clients run several times
			limit *= 2
		}
		if work := o.Result.GuestWork; o.Failed() || work > limit {
			t.Errorf("seed %d: got %v with the work %d, want a pass with about three times %d at most", seed, o, work, plain)
		}
		if dearest == nil || len(o.Plan.Faults) > len(dearest.Plan.Faults) {
			dearest = o
		}
		cheap = max(cheap, o.World.Incarnation(sim.Server(1))-1)
		costly = max(costly, o.World.Incarnation(sim.Server(2))-1)
	}
	if cheap < 6 || costly < 1 {
		t.Errorf("the servers restart up to %d and %d times, want at least 6 and 1", cheap, costly)
	}
	unlimited := faults.Plan{Version: faults.Version, Seed: dearest.Plan.Seed, Params: timesOfALAN()}
	if o, err := simtest.Replay(cfg, unlimited, build); err != nil || o.Result.GuestWork <= plain*7/2 {
		t.Errorf("without a budget seed %d gives %v and %v, and is cheap too", unlimited.Seed, o, err)
	}
}

func TestSupervisorsBackOffOnceTheBootsAreSpent(t *testing.T) {
	build := backends(nil, []string{"needs n1"})
	try(t, simtest.Config{}, 1, backends())
	const second = sim.Time(time.Second)
	outage := []faults.Entry{
		{Fault: faults.Crash{Target: faults.On(sim.Server(1))}, At: 2 * second, For: time.Minute},
		{Fault: faults.Crash{Target: faults.On(sim.Server(2))}, At: 2 * second, For: time.Millisecond},
	}
	cfg := simtest.Standard()
	cfg.AllowWaiting = true
	scale := timesOfALAN()
	for _, c := range []struct {
		version     int
		boots       string
		least, most uint32
	}{
		{semantics.BootBudget.Since(), "", 30, 34},
		{semantics.BootBudget.Since(), "n2=10", 8, 12},
		{semantics.BootBudget.Before(), "n2=10", 30, 34},
	} {
		plan := faults.Plan{Version: faults.Version, Semantics: c.version, Seed: 1, Start: 2 * second, Faults: outage, Params: scale}
		if c.boots != "" {
			plan.Params = append(scale, faults.Param{Name: "boots", Value: c.boots})
		}
		o, err := simtest.Replay(cfg, plan, build)
		if err != nil {
			t.Fatal(err)
		}
		if n := o.World.Incarnation(sim.Server(2)); o.Failed() || n < c.least || n > c.most || o.World.Now() > 70*second {
			t.Errorf("%+v: got %v at %v after %d boots, want a pass soon after the outage", c, o, o.World.Now(), n)
		}
	}
}

func timesOfALAN() []faults.Param {
	return []faults.Param{{Name: "latency", Value: "300us"}, {Name: "timeout", Value: "1s"}, {Name: "fault_phase", Value: "10s"},
		{Name: "recovery_phase", Value: "1m"}, {Name: "long_fault", Value: "1m"}}
}

// poller wakes at the interval of its first argument, and listens after the time of its second.
var poller = guest.Func(func() {
	interval, _ := time.ParseDuration(os.Args[1])
	takes, _ := time.ParseDuration(os.Args[2])
	for end := time.Now().Add(takes); time.Now().Before(end); {
		time.Sleep(interval)
	}
	listener, _ := net.Listen("tcp", ":7000")
	for {
		conn, _ := listener.Accept()
		conn.Write([]byte("done\n"))
	}
})

func TestStuckRunEndsCheaply(t *testing.T) {
	try(t, simtest.Config{}, 1, backends())
	cfg := simtest.Config{Script: []faults.Entry{}, Audit: visitor.Node("n1"), Settle: -1}
	for _, c := range []struct {
		interval, takes string
		want            []string
		mostWork        uint64
	}{
		{"1m", "55m", []string{"PASS"}, 1_000_000},
		{"25ms", "15m", []string{"PASS"}, 4_500_000},
		{"25ms", "55m", []string{"the audit has not succeeded", "goes on until 96", "its limit of work ends it"}, 4_500_000},
	} {
		var worlds []*sim.World
		o := simtest.Try(cfg, 1, func(w *sim.World) {
			worlds = append(worlds, w)
			w.AddServer(poller.Node(c.interval, c.takes))
			w.AddClient(sim.Go(func(*sim.Proc) {}))
		})
		check(t, o.Report(), c.want...)
		var work uint64 // with that of the run which records a failure
		for _, w := range worlds {
			work += w.Internals().Guests()[0].Work
		}
		if work > c.mostWork {
			t.Errorf("polling every %s for %s takes the work %d in %d runs, want at most %d", c.interval, c.takes, work, len(worlds), c.mostWork)
		}
	}
}

// spinner spins for the time of its second argument. Its first says how often it tries to connect to n1 meanwhile,
// every 20ms at first and then every second.
var spinner = guest.Func(func() {
	attempts, _ := strconv.Atoi(os.Args[1])
	length, _ := time.ParseDuration(os.Args[2])
	go func() {
		for i := range attempts {
			request("n1", "")
			time.Sleep(20 * time.Millisecond)
			if i > 2 {
				time.Sleep(time.Second)
			}
		}
	}()
	var mu sync.Mutex
	for end := time.Now().Add(length); time.Now().Before(end); mu.Unlock() {
		mu.Lock()
	}
})

func TestOnlyALoopAmidRefusedConnectionsIsCheap(t *testing.T) {
	try(t, simtest.Config{}, 1, backends())
	work := func(attempts string) uint64 {
		o := simtest.Try(simtest.Config{Script: []faults.Entry{}}, 1, func(w *sim.World) {
			w.AddServer(poller.Node("1h", "1h"))
			w.AddClient(spinner.Node(attempts, "10s"))
		})
		check(t, remarks(o.Result), "has a busy loop")
		return o.Result.GuestWork
	}
	if retries, other := work("100"), work("2"); retries > 600_000 || other < 3_000_000 {
		t.Errorf("the loop takes the work %d, and one after two refusals %d; want at most 600,000, and at least 3,000,000", retries, other)
	}
}
