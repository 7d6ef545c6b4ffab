//go:build linux && (amd64 || arm64)

package withguests

import (
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/advice"
	"distsim/internal/doubt"
	"distsim/internal/hunt"
	"distsim/internal/plan/matrix"
	"distsim/internal/report/cause"
	"distsim/internal/run"
	"distsim/internal/semantics"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

func get(url string, timeout time.Duration) error {
	reply, err := (&http.Client{Timeout: timeout}).Get(url)
	if err != nil {
		return err
	}
	defer reply.Body.Close()
	if reply.StatusCode != http.StatusOK {
		return errors.New(reply.Status)
	}
	return nil
}

// registry answers every request, or with "unique" each path only once.
var registry = guest.Func(func() {
	seen := map[string]bool{}
	http.ListenAndServe(":80", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if seen[r.URL.Path] && slices.Contains(os.Args, "unique") {
			w.WriteHeader(http.StatusConflict)
		}
		seen[r.URL.Path] = true
	}))
})

// gateway passes requests on to the registry, and polls that. Its arguments are its quirks.
var gateway = guest.Func(func() {
	has := func(quirk string) bool { return slices.Contains(os.Args, quirk) }
	timeout := time.Second
	if has("waits") {
		timeout = 0
	}
	if has("no-keepalive") {
		http.DefaultTransport = &http.Transport{DialContext: (&net.Dialer{KeepAlive: -1}).DialContext}
	}
	period := time.Second
	switch {
	case has("hurries"):
		period = 200 * time.Millisecond
	case has("races"):
		period = 2 * time.Millisecond
	}
	var refusesUntil atomic.Int64
	go func() {
		for last := time.Now(); ; last = time.Now() {
			time.Sleep(period)
			if has("watchdog") && time.Since(last) > 10*time.Second {
				panic("the timers are late")
			}
			err := get("http://registry/poll", timeout)
			switch {
			case err != nil && has("panics"):
				panic("the registry is away")
			case err != nil && has("stops"):
				fmt.Println("error: the poller gives up")
				return
			case err != nil && has("dawdles"):
				refusesUntil.Store(1)
			case err != nil && has("sulks"):
				refusesUntil.Store(time.Now().Add(5 * time.Minute).UnixNano())
			}
		}
	}()
	if has("expires") {
		time.AfterFunc(20*time.Second, func() { panic("expired") })
	}
	var served atomic.Int32
	http.ListenAndServe(":80", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if has("dawdles") && refusesUntil.Load() != 0 {
			time.Sleep(9 * time.Second)
		}
		soldOut := has("sells-out") && served.Add(1) > 20
		if soldOut || has("broken") || time.Now().UnixNano() < refusesUntil.Load() || get("http://registry"+r.URL.Path, time.Second) != nil {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	}))
})

var smokeTest = guest.Func(func() {
	if slices.Contains(os.Args, "slow") {
		time.Sleep(time.Minute)
	}
	if err := get("http://gateway/order", 0); err != nil {
		fmt.Println(err)
		os.Exit(1)
	}
})

// smallClient has few operations, and does not retry.
var smallClient = guest.Func(func() {
	for i := range 5 {
		time.Sleep(400 * time.Millisecond)
		id := guest.Unique()
		guest.Do(ops.Submit{ID: id}, func() (bool, error) { return true, get(fmt.Sprint("http://gateway/order/", i), 5*time.Second) })
	}
})

// gated is a test of both servers with some quirks, and with a probe or else a client.
func gated(t *testing.T, probe bool, change func(*simtest.Config), quirks ...string) hunt.Test {
	t.Helper()
	replay(t, simtest.Config{}, backends()) // it skips the test where Node would panic
	cfg, supervised := simtest.Standard(), gateway
	supervised.Restart, supervised.RestartOnPanic = time.Second, slices.Contains(quirks, "panics")
	if probe {
		cfg.Probe = smokeTest.Node()
	}
	if change != nil {
		change(&cfg)
	}
	test, err := simtest.ForSimctl(cfg, func(w *sim.World) {
		w.AddNamedServer("registry", registry.Node(quirks...))
		w.AddNamedServer("gateway", supervised.Node(quirks...))
		if !probe {
			w.AddClient(smallClient.Node())
		}
	}, advice.GoTest)
	if err != nil {
		t.Fatal(err)
	}
	return test
}

func runPlan(t *testing.T, test hunt.Test, plan faults.Plan) *run.Result {
	t.Helper()
	r, err := test.Run(plan, run.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// runSeed requires the causes of a seed, and that its plan is the same run.
func runSeed(t *testing.T, test hunt.Test, seed uint64, want ...string) *run.Result {
	t.Helper()
	r := runPlan(t, test, faults.Plan{Version: faults.Version, Seed: seed})
	wantCauses(t, r, want...)
	if again := runPlan(t, test, r.Plan); again.Hash != r.Hash {
		t.Errorf("seed %d: its plan gives another run", seed)
	}
	return r
}

func wantCauses(t *testing.T, r *run.Result, want ...string) {
	t.Helper()
	var got []string
	for _, c := range cause.Of(r, nil) {
		got = append(got, c.Narrow)
	}
	if !slices.Equal(got, want) {
		t.Errorf("seed %d: got the causes %q, want %q: %v", r.Plan.Seed, got, want, r.Findings)
	}
}

// seedWith is the first seed that has a cell in a column of the test's fault matrix.
func seedWith(column matrix.Column, test hunt.Test) uint64 {
	cells := test.Control(nil).Matrix.Report().Cells
	return cells[slices.IndexFunc(cells, func(e matrix.Entry) bool { return e.Column == column })].Seed
}

// runOutage is runSeed for the seed in which the registry is down for a minute.
func runOutage(t *testing.T, test hunt.Test, want ...string) *run.Result {
	t.Helper()
	return runSeed(t, test, seedWith(matrix.Outage, test), want...)
}

// randomSeed is the seed that takes a row of the schedule, from 1 on.
func randomSeed(row uint64, test hunt.Test) uint64 { return test.Control(nil).Matrix.Seeds() + row }

func TestAProbeMustPassTwiceWithoutFaults(t *testing.T) {
	for quirk, want := range map[string]string{
		"broken": "probe: the probe fails: … Service Unavailable",
		"unique": "probe: it passes only once: … Service Unavailable",
	} {
		test := gated(t, true, nil, quirk)
		if r := runSeed(t, test, 1, want); len(r.Plan.Faults) > 0 || !test.Control(nil).Doubtful {
			t.Errorf("%s: got the faults %v, want none, and a control that is doubtful", quirk, r.Plan.Faults)
		}
	}
}

func TestASlowProbeDoesNotDelayTheStart(t *testing.T) {
	test := gated(t, true, func(cfg *simtest.Config) { cfg.Probe = smokeTest.Node("slow") })
	r := runOutage(t, test)
	if start := time.Duration(r.Plan.Start); start > time.Second || test.Control(nil).Doubtful {
		t.Errorf("the probe begins at %v, want at once, and a control without doubts", start)
	}
	check(t, strings.Join(r.Coverage.Lines(), "\n"), "all runs of the probe")
}

func TestClientsRunAgainOnlyIfThatIsHarmless(t *testing.T) {
	const seed = 4
	if r := runSeed(t, gated(t, false, nil), seed); r.World.Incarnation(sim.Client(1)) < 3 {
		t.Errorf("the client has run %d times, want once for most episodes", r.World.Incarnation(sim.Client(1)))
	}
	test := gated(t, false, nil, "unique")
	r := runSeed(t, test, seed)
	if _, has := r.Plan.Param("episodes"); has {
		t.Errorf("got episodes, although the client's second run fails: %v", r.Plan.Params)
	}
	sweep := &hunt.Sweep{Ran: 2, Test: hunt.TotalsOf(r)}
	sweep.Coverage.Add(r.Coverage)
	sweep.Coverage.Add(runSeed(t, test, 1).Coverage)
	test.Summarize(sweep)
	check(t, strings.Join(sweep.Test.NotTested, "\n"), "whether the service recovers, since the clients cannot run twice: ", "; set Config.Probe")
}

func TestEpisodesKeepToTheFaultsOfTheTest(t *testing.T) {
	test := gated(t, true, func(c *simtest.Config) {
		c.Faults.Kinds, c.Faults.Long = []faults.Kind{"crash", "partition"}, 20*time.Second
		*c = c.Protect(sim.Server(1))
	})
	for _, seed := range []uint64{1, randomSeed(1, test), randomSeed(3, test), randomSeed(5, test)} {
		r := runSeed(t, test, seed)
		for _, e := range r.Plan.Faults {
			if kind := e.Fault.Kind(); kind != "crash" && kind != "partition" || e.For > 20*time.Second {
				t.Errorf("seed %d has %v", seed, e)
			}
		}
		if len(r.Plan.Faults) < 2 || r.World.Incarnation(sim.Server(1)) > 1 {
			t.Errorf("seed %d has the faults %v, want several that spare n1", seed, r.Plan.Faults)
		}
	}
}

func TestALateRecoveryFailsOnlyUnderADeadline(t *testing.T) {
	if r := runOutage(t, gated(t, true, nil, "sulks")); r.Coverage.Late == nil {
		t.Error("the summary does not say that the service has recovered late")
	}
	strict := gated(t, true, func(c *simtest.Config) { c.Quiet = time.Minute }, "sulks")
	r := runOutage(t, strict, "recovers: the probe fails: … Service Unavailable")
	check(t, fmt.Sprint(r.Findings[0].Detail), "it is late, not lost")
}

func TestOnlyAReleasedPlanHasLateTimersAndTheyFailNoRun(t *testing.T) {
	plan := withOutage(16 * time.Minute)
	plan.Semantics = semantics.BaselineComparison.Before()
	plan.Params = append(plan.Params, faults.Param{Name: "late_timers", Value: "15s"})
	cheap, exact := runPlan(t, gated(t, true, nil), plan), runPlan(t, gated(t, true, nil, "watchdog"), plan)
	wantCauses(t, exact)
	_, late := cheap.Plan.Param("late_timers")
	_, stillLate := exact.Plan.Param("late_timers")
	if !late || stillLate || cheap.Events > exact.Events/2 {
		t.Errorf("got the parameters %v with %d events, and %v with %d for the watchdog", cheap.Plan.Params, cheap.Events, exact.Plan.Params, exact.Events)
	}
	test := gated(t, true, nil)
	if _, late := runSeed(t, test, seedWith(matrix.LongOutage, test)).Plan.Param("late_timers"); late {
		t.Error("a seed has late timers")
	}
}

func TestWhatFailsWithoutFaultsTooIsNotBlamedOnThem(t *testing.T) {
	protect := func(c *simtest.Config) { *c = c.Protect(sim.Server(2)) }
	sellsOut := gated(t, true, protect, "sells-out")
	runSeed(t, sellsOut, randomSeed(1, sellsOut), "probe: stops passing even without faults")
	r := runSeed(t, gated(t, false, protect, "sells-out"), 4)
	check(t, remarks(r), "the clients fail even without faults")
	counting := func(c *simtest.Config) {
		c.Check = func(w *sim.World) error {
			if len(w.History()) > 10 {
				return errors.New("too many orders")
			}
			return nil
		}
	}
	r = runSeed(t, gated(t, false, counting), 4)
	check(t, remarks(r), "the clients fail even without faults")
}

func TestAFailureOfTheRunThatLearnsLeavesTheSeedsTheirFaults(t *testing.T) {
	if r := runSeed(t, gated(t, true, nil, "expires"), 1, "panic: expired, in withguests.init"); len(r.Plan.Faults) == 0 {
		t.Error("the seed has no faults")
	}
}

func TestASlowAnswerMissesADeadline(t *testing.T) {
	strict := gated(t, true, func(c *simtest.Config) { c.Quiet = 2 * time.Second }, "dawdles")
	runOutage(t, strict, "recovers: the probe does not end")
}

func TestAFrozenPowerLossStopsOnlyACallerWithoutKeepAlive(t *testing.T) {
	careful, careless := gated(t, true, nil, "waits"), gated(t, true, nil, "waits", "no-keepalive")
	runSeed(t, careful, seedWith(matrix.FrozenPowerLoss, careful))
	r := runSeed(t, careless, seedWith(matrix.FrozenPowerLoss, careless), "keeps-working: GET poll is no longer sent")
	check(t, strings.Join(r.Coverage.Lines(), "\n"), "failed: frozen power loss of registry")
}

func TestAStoppedPollIsTold(t *testing.T) {
	test := gated(t, true, nil, "stops")
	r := runSeed(t, test, randomSeed(1, test), "keeps-working: GET poll is no longer sent")
	check(t, r.Findings[0].Detail, "after the end of the faults that began at ", "gateway has had no success with `GET /poll` ", "at least every 1.0")
	recorded, err := test.Run(r.Plan, run.Options{Records: true})
	if err != nil {
		t.Fatal(err)
	}
	check(t, fmt.Sprint(recorded.Stories()[0].Steps), "the poller gives up", "about when the request was next due")
}

func TestASilentConnectionIsADoubtWithAPlanThatFails(t *testing.T) {
	const want = "keeps-working: GET poll is no longer sent"
	test := gated(t, true, nil, "waits")
	c := runSeed(t, test, randomSeed(1, test)).Coverage
	if len(c.Damage) != 1 || c.Damage[0].Cause != want || !doubt.Judge(c.Raised(), nil, nil).Standing.Has(doubt.SilentConnection) {
		t.Fatalf("got %+v and the doubts %v, want only %q", c.Damage, c.Raised(), want)
	}
	wantCauses(t, runPlan(t, test, *c.Damage[0].Plan), want)
}

func TestAnExceptionFailsUnlessItIsAccepted(t *testing.T) {
	const want = "exception: panic"
	test := gated(t, true, nil, "panics")
	seed := faults.Plan{Version: faults.Version, Seed: uint64(randomSeed(1, test))}
	r := runPlan(t, test, seed)
	wantCauses(t, r, want)
	wantCauses(t, runPlan(t, test, r.Plan), want)
	r, err := test.Run(seed, run.Options{Accept: doubt.Accepted{"exception"}})
	if err != nil {
		t.Fatal(err)
	}
	if wantCauses(t, r); !r.Coverage.Doubts.Has(doubt.Exception) {
		t.Errorf("got the doubts %v, want the accepted exception", r.Coverage.Doubts)
	}
}

func TestEarlySeedsRestartTheServersOfAnOperationAndThenAll(t *testing.T) {
	var together []faults.Entry
	test := gated(t, true, nil)
	r := runSeed(t, test, randomSeed(2, test))
	for _, e := range r.Plan.Faults {
		if crash, ok := e.Fault.(faults.Crash); ok && len(crash.Target.Nodes) == 2 {
			together = append(together, e)
		}
	}
	if len(together) < 2 {
		t.Errorf("got the faults %v, want two crashes of both servers", r.Plan.Faults)
	}
}

func TestASmallClientHasASuccessUnderFaultsInMostSeeds(t *testing.T) {
	const seeds = 36
	test, starved := gated(t, false, nil), 0
	for seed := uint64(1); seed <= seeds; seed++ {
		starved += runPlan(t, test, faults.Plan{Version: faults.Version, Seed: seed}).Coverage.Starved
	}
	if 8*starved > seeds {
		t.Errorf("no operation succeeds under faults in %d of %d seeds", starved, seeds)
	}
}

func TestATestWhoseOperationsAllGiveOneErrorStopsAfterTwoRuns(t *testing.T) {
	runs := 0
	replay(t, simtest.Config{}, backends())
	test, err := simtest.ForSimctl(simtest.Standard(), func(w *sim.World) {
		w.AddNamedServer("registry", registry.Node())
		w.AddNamedServer("gateway", gateway.Node("broken"))
		w.AddClient(smallClient.Node())
		w.AddInvariant(sim.Observe(func(w *sim.World, _ sim.NodeID) {
			if w.Events() == 1 {
				runs++
			}
		}))
	}, advice.GoTest)
	if err != nil {
		t.Fatal(err)
	}
	var progress []string
	control := test.Control(func(text string) { progress = append(progress, text) })
	if !control.Doubtful || runs != 2 {
		t.Errorf("got %+v after %d runs, want doubts after 2", control, runs)
	}
	check(t, progress[0], "simulated", "!in run")
	check(t, progress[len(progress)-1], "simulated in run 2; an operation has failed: ", "Service Unavailable")
}
