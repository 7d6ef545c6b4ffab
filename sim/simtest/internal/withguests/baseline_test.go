//go:build linux && (amd64 || arm64)

package withguests

import (
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/checker/service"
	"distsim/faults"
	"distsim/internal/advice"
	"distsim/internal/dev/semanticstest"
	"distsim/internal/doubt"
	"distsim/internal/hunt"
	"distsim/internal/report/cause"
	"distsim/internal/run"
	"distsim/internal/semantics"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

// depot keeps ids and registrations in memory, and streams a line every ten seconds.
var depot = guest.Func(func() {
	var ids []string
	var registered bool
	http.HandleFunc("/", func(http.ResponseWriter, *http.Request) {})
	http.HandleFunc("/put/{id}", func(_ http.ResponseWriter, r *http.Request) { ids = append(ids, r.PathValue("id")) })
	http.HandleFunc("/list", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, strings.Join(ids, " ")) })
	http.HandleFunc("/register", func(http.ResponseWriter, *http.Request) { registered = true })
	http.HandleFunc("/renew", func(w http.ResponseWriter, _ *http.Request) {
		if !registered {
			w.WriteHeader(http.StatusNotFound)
		}
	})
	http.HandleFunc("/events", func(w http.ResponseWriter, r *http.Request) {
		for ; r.Context().Err() == nil; time.Sleep(10 * time.Second) {
			fmt.Fprintln(w, "event")
			w.(http.Flusher).Flush()
		}
	})
	go http.ListenAndServe(":81", nil)
	http.ListenAndServe(":80", nil)
})

// chores serves the probe, and does the background work that its first argument names. With "bug", an error breaks that.
var chores = guest.Func(func() {
	work, bug := os.Args[1], slices.Contains(os.Args, "bug")
	ask := func(path string) bool { return get("http://depot"+path, time.Second) == nil }
	period := 10 * time.Second
	var broken bool
	var hits, flushed int
	var lastHit time.Time
	repeat := func(task func() bool) {
		for !broken {
			time.Sleep(period)
			broken = !task() && bug || broken
		}
	}
	task := func() bool { return ask("/sync/1") }
	switch work {
	case "rare":
		period = 15 * time.Minute
	case "one of two":
		go func() {
			for range time.Tick(period) {
				ask("/sync/2")
			}
		}()
	case "like the probe":
		task = func() bool { return ask("/order") }
	case "after load":
		task = func() bool {
			changed := flushed != hits
			flushed = hits
			return !changed || ask("/flush")
		}
	case "refused":
		task = func() bool { return ask("/renew") || bug && flushed > 0 || ask("/register") }
		time.AfterFunc(15*time.Second, func() { flushed = 1 })
	case "stream":
		task = func() bool {
			if reply, err := http.Get("http://depot/events"); err == nil {
				io.Copy(io.Discard, reply.Body)
			}
			return false
		}
	case "backoff":
		task = func() bool {
			if !ask("/sync/1") {
				period = 5 * time.Minute
			} else if !bug {
				period = 10 * time.Second
			}
			return true
		}
	case "other port", "fallback":
		path := "/sync/1"
		task = func() bool {
			switch {
			case ask(path):
			case bug:
				path = "/renew" // which is refused
			case work == "fallback":
				path = "/status"
			default:
				path = ":81/sync/1"
			}
			return true
		}
	case "beside random requests":
		task = func() bool { return ask("/sync/all") }
		go func() {
			for range time.Tick(30 * time.Second) {
				ask(fmt.Sprintf("/sync/%c-%[1]c", 'a'+rand.IntN(26)))
			}
		}()
	case "mirror":
		task = func() bool { return true }
	case "panics":
		after, _ := time.ParseDuration(os.Args[2])
		time.AfterFunc(after, func() { panic("too old") })
	case "backfill":
		time.AfterFunc(40*time.Minute, func() { broken = true })
	case "expires":
		time.AfterFunc(150*time.Minute, func() { panic("expired") })
	}
	go repeat(task)
	http.ListenAndServe(":80", http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		hits++
		if work == "mirror" && !broken {
			broken = !ask(":81/order") && bug
		}
		limited := work == "rate limit" && time.Since(lastHit) < 3*time.Second
		lastHit = time.Now()
		if limited || work == "every fourth" && broken && hits%4 == 0 || !ask("/order") {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	}))
})

var depositor = guest.Func(func() {
	guest.Do(ops.Submit{ID: "a"}, func() (bool, error) { return true, get("http://depot/put/a", time.Second) })
})

var stocktaker = guest.Func(func() {
	guest.Do(ops.Effects{}, func() ([]string, error) {
		reply, err := http.Get("http://depot/list")
		if err != nil {
			return nil, err
		}
		text, err := io.ReadAll(reply.Body)
		return strings.Fields(string(text)), err
	})
})

// withChores is a test of both servers with a probe. With "audit" it also has a client and an audit.
func withChores(t *testing.T, args ...string) hunt.Test {
	t.Helper()
	replay(t, simtest.Config{}, backends()) // it skips the test where Node would panic
	cfg := simtest.Standard()
	cfg.Probe = smokeTest.Node()
	if slices.Contains(args, "audit") {
		cfg.Audit, cfg.Judge = stocktaker.Node(), service.AtLeastOnce
	}
	test, err := simtest.ForSimctl(cfg, func(w *sim.World) {
		w.AddNamedServer("depot", depot.Node())
		w.AddNamedServer("gateway", chores.Node(args...))
		if cfg.Audit != nil {
			w.AddClient(depositor.Node())
		}
	}, advice.GoTest)
	if err != nil {
		t.Fatal(err)
	}
	return test
}

// withOutage is a plan with one episode, in which the first server is down for some time.
func withOutage(length time.Duration) faults.Plan {
	crash := faults.Entry{Fault: faults.Crash{Target: faults.On(sim.Server(1)), Model: sim.KeepAll}, At: sim.Time(25 * time.Second), For: length}
	return faults.Plan{
		Version: faults.Version, Seed: 1, Semantics: faults.Semantics, Start: sim.Time(time.Second),
		Params: []faults.Param{{Name: "episodes", Value: "300ms"}}, Faults: []faults.Entry{crash},
	}
}

func TestRecoveryIsComparedWithTheBaseline(t *testing.T) {
	const stopped = "keeps-working: GET sync is no longer sent"
	for _, c := range []struct {
		work         string
		outage       time.Duration
		want, detail string
	}{
		{"rare", 16 * time.Minute, stopped, "at least every 15m"},
		{"one of two", time.Minute, stopped, "gateway has had no success with `GET /sync/1` since 20."},
		{"like the probe", time.Minute, "keeps-working: GET order is no longer sent", "outside the load"},
		{"after load", time.Minute, "keeps-working: GET flush is no longer sent", "it comes within 16m0s of the load"},
		{"refused", time.Minute, "keeps-working: GET renew no longer succeeds", "404 Not Found"},
		{"stream", time.Minute, "keeps-working: streamed data is no longer sent", "gateway has got no streamed data"},
		{"rate limit", time.Minute, stopped, "the faults that began at 25.000s (crash)"},
		{"every fourth", time.Minute, "recovers: the probe fails: … Service Unavailable", "at most 3 passing runs in a row"},
		{"other port", time.Minute, stopped, "no longer sends it"},
		{"mirror", time.Minute, "keeps-working: GET order is no longer sent", "it comes in each run of the probe"},
		{"expires", 70 * time.Minute, stopped, "no longer sends it"}, // the longer baseline ends early
	} {
		t.Run(c.work, func(t *testing.T) {
			r := runPlan(t, withChores(t, c.work, "bug"), withOutage(c.outage))
			wantCauses(t, r, c.want)
			check(t, fmt.Sprint(r.Findings), c.detail)
			r = runPlan(t, withChores(t, c.work), withOutage(c.outage))
			if wantCauses(t, r); len(r.Coverage.Damage) > 0 {
				t.Errorf("the correct service has the damage %v", r.Coverage.Damage)
			}
		})
	}
}

func TestARateThatStaysLowIsADoubt(t *testing.T) {
	for mode, want := range map[string]string{"bug": "without faults they have it 48 times", "": "!without faults they have it"} {
		r := runPlan(t, withChores(t, "backoff", mode), withOutage(time.Minute))
		wantCauses(t, r)
		check(t, fmt.Sprint(doubt.Judge(r.Coverage.Raised(), nil, nil).Standing), want)
	}
}

func TestAFallbackThatSucceedsIsNoDamage(t *testing.T) {
	r := runPlan(t, withChores(t, "fallback"), withOutage(time.Minute))
	if wantCauses(t, r); len(r.Coverage.Damage) > 0 {
		t.Errorf("got the damage %v", r.Coverage.Damage)
	}
}

func TestRequestsWithARandomWordAreNotAwaited(t *testing.T) {
	test, plan := withChores(t, "beside random requests"), withOutage(time.Minute)
	for plan.Seed = 1; plan.Seed <= 3; plan.Seed++ {
		wantCauses(t, runPlan(t, test, plan))
	}
	wantCauses(t, runPlan(t, withChores(t, "beside random requests", "bug"), plan), "keeps-working: GET sync all is no longer sent")
}

func TestASeedShowsWhatHasEndedTheBaseline(t *testing.T) {
	check(t, fmt.Sprint(runPlan(t, withChores(t, "panics", "25m"), withOutage(time.Minute)).Findings), "too old")
}

func TestADebuggedRunGetsTheLongerBaselineToo(t *testing.T) {
	r, err := withChores(t, "backfill").Run(withOutage(45*time.Minute), run.Options{Break: &sim.Breakpoint{Record: 1 << 62}})
	if err != nil {
		t.Fatal(err)
	}
	wantCauses(t, r)
}

func TestWorkThatEndsInALongerBaselineTooHasNotStopped(t *testing.T) {
	test, plan := withChores(t, "backfill"), withOutage(45*time.Minute)
	first, again := runPlan(t, test, plan), runPlan(t, test, plan)
	wantCauses(t, first)
	check(t, fmt.Sprint(first.Coverage.Attempts.Lines()), "1 for the plan", "1 after a longer baseline")
	if first.Hash != again.Hash {
		t.Error("the run differs once the longer baseline is known")
	}
}

func TestAnEpisodeWithoutEffectIsNotBlamed(t *testing.T) {
	plan := withOutage(time.Minute)
	missed := faults.ResetConnection{Connection: faults.Connection{Contains: "nothing"}}
	plan.Faults = append(plan.Faults, faults.Entry{Fault: missed, At: sim.Time(2 * time.Minute), For: time.Second})
	check(t, fmt.Sprint(runPlan(t, withChores(t, "every fourth", "bug"), plan).Findings), "the faults that began at 25.000s (crash)")
}

func TestALaterRestartDoesNotHideDamage(t *testing.T) {
	plan := withOutage(time.Minute)
	restart := faults.Crash{Target: faults.On(sim.Server(2)), Model: sim.KeepAll}
	plan.Faults = append(plan.Faults, faults.Entry{Fault: restart, At: sim.Time(2 * time.Minute), For: time.Second})
	test := withChores(t, "poll", "bug")
	semanticstest.Sides(t, semantics.BaselineComparison, 0, 1, func(version int) int {
		plan.Semantics = version
		return len(runPlan(t, test, plan).Findings)
	})
}

func TestTheAuditFollowsAFailedCheckAndComesFirst(t *testing.T) {
	test, plan := withChores(t, "poll", "bug", "audit"), withOutage(time.Minute)
	semanticstest.Sides(t, semantics.AuditAfterRecovery, "keeps-working ", "at-least-once keeps-working ", func(version int) (properties string) {
		plan.Semantics = version
		for _, c := range cause.Of(runPlan(t, test, plan), nil) {
			properties += c.Finding.Property + " "
		}
		return properties
	})
}

func TestEverySeedWaitsForLateEffects(t *testing.T) {
	test := gated(t, false, func(c *simtest.Config) { c.Audit = smokeTest.Node() }, "hurries")
	semanticstest.Sides(t, semantics.AlwaysSettle, 0, 65*time.Second, func(version int) time.Duration {
		plan := faults.Plan{Version: faults.Version, Seed: 1, Semantics: version, Faults: []faults.Entry{}}
		return runPlan(t, test, plan).Plan.Settle
	})
}

func TestCostlyWaitsAreShortenedAndNamed(t *testing.T) {
	test := gated(t, true, func(c *simtest.Config) { c.Audit = smokeTest.Node() }, "races")
	r := runPlan(t, test, faults.Plan{Version: faults.Version, Seed: 1, Semantics: faults.Semantics, Faults: []faults.Entry{}})
	sweep := &hunt.Sweep{Ran: 1, Test: hunt.TotalsOf(r)}
	sweep.Coverage.Add(r.Coverage)
	test.Summarize(sweep)
	check(t, strings.Join(sweep.Summary().Lines(), "\n"), "waited as little as "+r.Plan.Settle.String(), "long outages are shortened to", "idle servers were watched for", "!16m0s")
}

// A mapStore never finds its entries outdated.
type mapStore map[string][]byte

func (s mapStore) Load(name string) ([]byte, bool)                { return s[name], s[name] != nil }
func (s mapStore) Save(name string, data []byte, _ ...*sim.World) { s[name] = data }

func TestOneRunMakesTheBaselineAndAStoredOneGivesTheSameSeeds(t *testing.T) {
	store := mapStore{}
	first, second := withChores(t, "poll"), withChores(t, "poll")
	first.KeepIn(store)
	second.KeepIn(store)
	first.Control(func(progress string) { check(t, progress, "!in run 2") })
	if !second.Control(func(string) { t.Error("the second command measures again") }).Stored {
		t.Error("the baseline is not called stored")
	}
	for seed := uint64(1); seed <= 2; seed++ {
		plan := faults.Plan{Version: faults.Version, Seed: seed}
		if runPlan(t, first, plan).Hash != runPlan(t, second, plan).Hash {
			t.Errorf("seed %d has another run with the stored baseline", seed)
		}
	}
}
