//go:build linux && (amd64 || arm64)

package withguests

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/advice"
	"distsim/internal/hunt"
	"distsim/internal/hunt/engine"
	"distsim/internal/plan/matrix"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/simtest"
)

// warehouse answers each request with a text.
var warehouse = guest.Func(func() {
	http.ListenAndServe(":80", http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, "in stock") }))
})

// fetch has a connection of its own, so that Go does not repeat the request.
func fetch(url string) (string, error) {
	client := http.Client{Timeout: time.Second, Transport: &http.Transport{DisableKeepAlives: true}}
	reply, err := client.Get(url)
	if err != nil {
		return "", err
	}
	defer reply.Body.Close()
	body, err := io.ReadAll(reply.Body)
	return string(body), err
}

// spin has many tasks repeat a request without a pause, until it succeeds.
func spin() {
	var tasks sync.WaitGroup
	for range 20 {
		tasks.Go(func() {
			for err := io.EOF; err != nil; {
				_, err = fetch("http://depot/poll")
			}
		})
	}
	tasks.Wait()
}

// clerk asks the depot for several things in each call, and polls it. Its arguments say what an error of a request does:
//
//	NAME=jams     all later calls fail, with a status that depends on the name
//	NAME=mutes    the polls end, while calls still succeed
//	NAME=wears    all later calls fail once two such requests have had an error
//	NAME=naps     calls fail for five minutes
//	NAME=reports  it tells the depot, and all later calls fail if that has an error too
//	NAME=diverts  later calls no longer ask for the unit
//
// With the argument expires, a call logs in again after idle time. With spins, an error of a poll starts spin.
var clerk = guest.Func(func() {
	var mu sync.Mutex
	var jammed, worn int
	var muted, diverted bool
	var napsUntil, lastCall time.Time
	failed := func(name string) {
		mu.Lock()
		defer mu.Unlock()
		does := func(what string) bool { return slices.Contains(os.Args, name+"="+what) }
		muted, diverted = muted || does("mutes"), diverted || does("diverts")
		if does("wears") {
			worn++
		}
		switch {
		case does("jams") && name == "unit":
			jammed = http.StatusConflict
		case does("jams") || worn == 2:
			jammed = http.StatusGone
		case does("naps"):
			napsUntil = time.Now().Add(5 * time.Minute)
		case does("reports"):
			if _, err := fetch("http://depot/complaint"); err != nil {
				jammed = http.StatusGone
			}
		}
	}
	go func() {
		for ; !muted; time.Sleep(20 * time.Second) {
			_, err := fetch("http://depot/poll")
			if err != nil && slices.Contains(os.Args, "spins") {
				spin()
			}
		}
	}()
	http.ListenAndServe(":80", http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if jammed != 0 || time.Now().Before(napsUntil) {
			w.WriteHeader(max(jammed, http.StatusBadRequest))
			return
		}
		if slices.Contains(os.Args, "expires") && time.Since(lastCall) > 2*time.Minute {
			fetch("http://depot/login")
		}
		lastCall = time.Now()
		for _, name := range strings.Fields("user role price stock tax unit") {
			if name == "unit" && diverted {
				break
			}
			if _, err := fetch("http://depot/" + name + "/" + guest.Unique()); err != nil {
				failed(name)
				w.WriteHeader(http.StatusServiceUnavailable)
				return
			}
		}
	}))
})

// costlyProbe takes so many steps that the checks do not follow each cell.
var costlyProbe = guest.Func(func() {
	for range 1000 {
		time.Sleep(time.Microsecond)
	}
	if err := get("http://clerk/order", 0); err != nil {
		fmt.Println(err)
		os.Exit(1)
	}
})

// stocked is a test of the clerk with some arguments. Only its requests get faults, and only resets.
func stocked(t *testing.T, args ...string) hunt.Test {
	t.Helper()
	return stockedWith(t, "reset_connection", args...)
}

func stockedWith(t *testing.T, kind faults.Kind, args ...string) hunt.Test {
	t.Helper()
	replay(t, simtest.Config{}, backends()) // it skips the test where Node would panic
	cfg := simtest.Standard()
	cfg.Probe, cfg.Faults.Kinds = costlyProbe.Node(), []faults.Kind{kind}
	test, err := simtest.ForSimctl(cfg, func(w *sim.World) {
		w.AddNamedServer("depot", warehouse.Node())
		w.AddNamedServer("clerk", clerk.Node(args...))
	}, advice.GoTest)
	if err != nil {
		t.Fatal(err)
	}
	return test
}

// runBatch runs seed 1, which has the resets, and requires that its plan is the same run.
func runBatch(t *testing.T, test hunt.Test, control matrix.Control) *run.Result {
	t.Helper()
	r, err := test.Run(faults.Plan{Version: faults.Version, Seed: 1}, run.Options{Cells: control})
	if err != nil {
		t.Fatal(err)
	}
	for _, result := range append([]*run.Result{r}, r.Further...) {
		if again := runPlan(t, test, result.Plan); again.Hash != result.Hash {
			t.Errorf("the plan with the faults %v gives another run", result.Plan.Faults)
		}
	}
	return r
}

// wantResets compares the results of the first column, as in "user:passed role:failed".
func wantResets(t *testing.T, m *matrix.Report, want string) {
	t.Helper()
	var got []string
	for _, e := range m.Cells {
		if e.Column == matrix.Reset {
			name := strings.Split(e.Row, "/")[1]
			got = append(got, name+":"+string(e.Result))
		}
	}
	if text := strings.Join(got, " "); text != want {
		t.Errorf("got  %s\nwant %s", text, want)
	}
}

const gone, conflict = "recovers: the probe fails: … Gone", "recovers: the probe fails: … Conflict"

func TestABatchResetsEachRequestWithOneRoundEach(t *testing.T) {
	r := runBatch(t, stocked(t), matrix.Control{})
	wantCauses(t, r)
	wantResets(t, r.Coverage.Matrix, "user:passed role:passed price:passed stock:passed tax:passed unit:passed poll:passed")
	if failed := r.Coverage.Outcomes.Failed; len(r.Plan.Faults) != 7 || failed != 6 {
		t.Errorf("got %d failed rounds and the faults %v, want one of each for each request", failed, r.Plan.Faults)
	}
	if between := r.Plan.Faults[5].At - r.Plan.Faults[0].At; between > sim.Time(7*time.Second) {
		t.Errorf("six resets are %v apart, want a round each and no checks", between)
	}
}

func TestAFailureOfABatchHasTheOneFaultThatSuffices(t *testing.T) {
	for argument, want := range map[string]string{"price=jams": gone, "role=mutes": "keeps-working: GET poll is no longer sent"} {
		r := runBatch(t, stocked(t, argument), matrix.Control{})
		wantCauses(t, r, want)
		name, _, _ := strings.Cut(argument, "=")
		if len(r.Plan.Faults) != 1 || !strings.Contains(r.Plan.Faults[0].String(), "GET /"+name) {
			t.Errorf("%s: got the faults %v, want one reset of that request", argument, r.Plan.Faults)
		}
		if failed := r.Coverage.Matrix.With(matrix.Failed); len(failed) != 1 || failed[0].Cause != want {
			t.Errorf("%s: got the failed cells %v", argument, failed)
		}
	}
}

func TestABatchIsKeptIfNoSingleFaultSuffices(t *testing.T) {
	r := runBatch(t, stocked(t, "user=wears", "tax=wears"), matrix.Control{})
	wantCauses(t, r, gone)
	check(t, fmt.Sprint(r.Plan.Faults), "GET /user", "GET /tax", "!GET /poll")
	check(t, r.Findings[0].Detail, "that is still so")
}

func TestALateRecoveryInABatchIsNoFailure(t *testing.T) {
	r := runBatch(t, stocked(t, "price=naps"), matrix.Control{})
	wantCauses(t, r)
	wantResets(t, r.Coverage.Matrix, "user:passed role:passed price:passed stock:passed tax:passed unit:passed poll:passed")
}

func TestABatchGoesOnAfterAFailureAndConfirmsEachCauseOnce(t *testing.T) {
	test := stocked(t, "user=jams", "role=jams", "price=jams", "unit=jams")
	r := runBatch(t, test, matrix.Control{GoesOn: true})
	wantResets(t, r.Coverage.Matrix, "user:failed role:suspect price:suspect stock:skipped tax:passed unit:failed poll:passed")
	if wantCauses(t, r, gone); len(r.Further) != 1 {
		t.Fatalf("got %d further failures, want one", len(r.Further))
	}
	wantCauses(t, r.Further[0], conflict)

	h := engine.Hunt{Scenario: &engine.Scenario{Name: "stocked", Test: test, Elsewhere: test.Run}, From: 1, To: 1, Known: []string{gone}}
	rep, err := h.Run(t.Context())
	if err != nil || len(rep.Failures) != 1 || rep.Known[0].Count != 1 {
		t.Fatalf("with the first cause known, got %+v and the error %v", rep, err)
	}
	wantCauses(t, runPlan(t, test, rep.Failures[0].Plan), conflict)
}

func TestARequestThatFirstAppearsAfterAFaultJoinsTheMatrix(t *testing.T) {
	r := runBatch(t, stocked(t, "stock=reports"), matrix.Control{})
	wantCauses(t, r, gone)
	failed := r.Coverage.Matrix.With(matrix.Failed)
	if len(r.Plan.Faults) != 2 || len(failed) != 1 {
		t.Fatalf("got the faults %v and the failed cells %v, want two and one", r.Plan.Faults, failed)
	}
	check(t, failed[0].Row+" after "+failed[0].After, "GET /complaint after reset at clerk → depot:80 GET /stock")
}

func TestARequestJoinsOnlyOnceInASeed(t *testing.T) {
	r := runBatch(t, stocked(t, "stock=reports"), matrix.Control{GoesOn: true})
	wantResets(t, r.Coverage.Matrix, "user:passed role:passed price:passed stock:passed tax:passed unit:passed poll:passed complaint:failed")
}

func TestALimitLeavesTheSeedsOfClientsWhole(t *testing.T) {
	const withEpisodes = 4
	test, plan := gated(t, false, nil), faults.Plan{Version: faults.Version, Seed: withEpisodes}
	always := func(uint64) bool { return true }
	limited, err := test.Run(plan, run.Options{Cells: matrix.Control{Stop: &always}})
	if err != nil || limited.Coverage.Episodes < 2 {
		t.Errorf("the seed has ended after its first episode, or with the error %v", err)
	}
}

func TestAResumedHuntRunsAStoppedBatchAgain(t *testing.T) {
	test := stocked(t, "tax=jams")
	var state *engine.HuntState
	for _, c := range []struct {
		limit    time.Duration
		failures int
	}{{time.Nanosecond, 0}, {0, 1}} {
		h := engine.Hunt{Scenario: &engine.Scenario{Name: "stocked", Test: test, Elsewhere: test.Run}, From: 1, To: 1, Resume: state}
		h.Save = func(s engine.HuntState) { state = &s }
		if _, err := h.Prepare(t.Context(), "stocked", hunt.Options{CPU: hunt.CPULimit{Time: c.limit}, Notef: t.Logf}); err != nil {
			t.Fatal(err)
		}
		rep, err := h.Run(t.Context())
		if err != nil || len(rep.Failures) != c.failures || state == nil {
			t.Fatalf("with the limit %v, got %+v and the error %v", c.limit, rep, err)
		}
	}
}

func TestACellThatAnEarlierFaultHasHiddenRunsAgain(t *testing.T) {
	r, err := stocked(t, "role=diverts").Run(faults.Plan{Version: faults.Version, Seed: 1}, run.Options{Cells: matrix.Control{GoesOn: true}})
	if err != nil {
		t.Fatal(err)
	}
	wantCauses(t, r, "keeps-working: GET unit is no longer sent")
	wantResets(t, r.Coverage.Matrix, "user:passed role:failed price:passed stock:passed tax:passed unit:passed poll:passed")
}

func TestARequestThatNeedsIdleTimeGetsItsFault(t *testing.T) {
	r := runBatch(t, stocked(t, "expires"), matrix.Control{})
	wantResets(t, r.Coverage.Matrix, "login:passed user:passed role:passed price:passed stock:passed tax:passed unit:passed poll:passed")
}

func TestOutagesAreShortIfACallerRetriesWithoutAPause(t *testing.T) {
	for argument, want := range map[string]bool{"spins": true, "waits": false} {
		test := stockedWith(t, "crash", argument)
		r := runOutage(t, test)
		sweep := hunt.Sweep{Test: &hunt.Totals{}, Coverage: *r.Coverage}
		test.Summarize(&sweep)
		warns := strings.Contains(strings.Join(sweep.Summary().Lines(), "\n"), "a retry loop without backoff")
		if length := r.Plan.Faults[0].For; warns != want || (length < matrix.OutageLength) != want {
			t.Errorf("%s: the outage takes %v, and the summary is %q", argument, length, sweep.Summary().Lines())
		}
	}
}

func TestALimitEndsABatchBetweenCellsWithItsChecks(t *testing.T) {
	stopAfter := func(cells int) matrix.Control {
		stop := func(uint64) bool {
			cells--
			return cells <= 0
		}
		return matrix.Control{Stop: &stop}
	}
	r := runBatch(t, stocked(t), stopAfter(2))
	wantResets(t, r.Coverage.Matrix, "user:passed role:passed price:left stock:left tax:left unit:left poll:left")
	check(t, strings.Join(r.Coverage.Lines(), "\n"), "2 of 23 cells are done", "21 left, in seeds 1-4", "seed 1 was stopped early")
	wantCauses(t, runBatch(t, stocked(t, "role=mutes"), stopAfter(2)), "keeps-working: GET poll is no longer sent")
}

func TestAnotherProcessTakesOverTheBaseline(t *testing.T) {
	first := stocked(t)
	second := stocked(t).WithBaseline(first.Baseline())
	if !second.Control(nil).Stored {
		t.Error("the second test has made its own baseline")
	}
	if a, b := runBatch(t, first, matrix.Control{}), runBatch(t, second, matrix.Control{}); a.Hash != b.Hash {
		t.Error("the two have different runs")
	}
}

// asksDepot records nothing, and prints what has come of each of two requests.
var asksDepot = guest.Func(func() {
	time.Sleep(time.Second)
	for _, path := range []string{"/tax/7", "/price/8"} {
		began := time.Now()
		body, err := fetch("http://depot" + path)
		fmt.Printf("%s has %q after %v: %v\n", path, body, time.Since(began).Round(100*time.Millisecond), err)
	}
})

func TestAFaultSelectsARequestByItsName(t *testing.T) {
	request := faults.Connection{Request: "GET /price/?"}
	reply := faults.Connection{Request: "GET /pr...", Reply: true}
	for _, c := range []struct {
		fault faults.Fault
		want  []string
	}{
		{faults.ResetConnection{Connection: request}, []string{`"GET /price/8" from c1 to n1 is lost`, "connection reset"}},
		{faults.ResetConnection{Connection: reply}, []string{"the reply to", "from n1 to c1 is lost", "connection reset"}},
		{faults.ResetConnection{Connection: reply, Truncate: true}, []string{"is cut short", `/price/8 has "in s" after 0s: unexpected EOF`}},
		{faults.HoldConnection{Connection: reply, Delay: 700 * time.Millisecond}, []string{`/price/8 has "in stock" after 700ms: <nil>`}},
		{faults.ResetConnection{Connection: faults.Connection{Request: "GET /price"}}, []string{`/price/8 has "in stock" after 0s: <nil>`}},
	} {
		build := func(w *sim.World) {
			w.AddNamedServer("depot", warehouse.Node())
			w.AddClient(asksDepot.Node())
		}
		entry := faults.Entry{Fault: c.fault, For: 5 * time.Second}
		o := replay(t, simtest.Config{Records: true, Chaos: time.Minute}, build, entry)
		var told []string
		for _, record := range o.Result.Trace.Records() {
			told = append(told, record.Text)
		}
		for _, struck := range o.Result.Trace.Struck {
			told = append(told, struck.Words)
		}
		check(t, strings.Join(told, "\n"), append(c.want, `/tax/7 has "in stock" after 0s: <nil>`)...)
		if plain := replay(t, simtest.Config{Chaos: time.Minute}, build, entry); plain.Hash() != o.Hash() {
			t.Errorf("%v: the run is another without its records", c.fault)
		}
	}
}
