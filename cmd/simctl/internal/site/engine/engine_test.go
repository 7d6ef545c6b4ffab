package engine

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"distsim/internal/plan/planfile"
	"distsim/internal/report/page"
	"distsim/scenarios"
)

func path(changes string) string {
	return `{"scenario":"split-brain","seed":"18446744073709551615","set":["ops=20"],"changes":[` + changes + `]}`
}

// The page relies on it when it restarts the engine, and when it opens a link.
func TestAnswersDoNotDependOnEarlierOnes(t *testing.T) {
	used := &Engine{Scenarios: scenarios.All()}
	for _, changes := range []string{`"fault 1 at 1s"`, ``, `"turn nodes=3"`, `"turn nodes=3","set partition=1s"`, `"pray"`, `"without faults"`, `"fault 1 at 1s"`} {
		request := []byte(`{"op":"run","path":` + path(changes) + `,"beside":` + path("") + `}`)
		if !bytes.Equal(used.Answer(request), (&Engine{Scenarios: scenarios.All()}).Answer(request)) {
			t.Errorf("%s: a new engine answers otherwise", changes)
		}
	}
	if len(used.recent) != cached {
		t.Errorf("%d runs are kept, want %d", len(used.recent), cached)
	}
}

func TestASavedPlanRepeatsTheChangedRun(t *testing.T) {
	e := &Engine{Scenarios: scenarios.All()}
	var reply struct{ Value outcome }
	text := e.Answer([]byte(`{"op":"run","path":` + path(`"fault 1 at 300ms","reseed at 1s salt 3"`) + `,"beside":` + path("") + `}`))
	if err := json.Unmarshal(text, &reply); err != nil || reply.Value.PartsNS == nil || *reply.Value.PartsNS != 300e6 {
		t.Fatalf("%.200s, %v; want runs that part at 300ms", text, err)
	}
	plan, err := planfile.Decode("saved", []byte(reply.Value.Plan))
	if err != nil {
		t.Fatal(err)
	}
	s, _ := scenarios.Find(e.Scenarios, plan.Scenario)
	if run, err := s.Run(plan, scenarios.Options{}); err != nil || fmt.Sprintf("%016x", run.Result.Hash) != reply.Value.Hash {
		t.Errorf("the plan gives another run: %v", err)
	}
}

func TestPropertiesThatNothingHasReadAreUntested(t *testing.T) {
	const bank = "params: {participants: 2, accounts: 2, clients: 1}\nworkload:\n- {op: c1#1, transfer: {a1: -30, a2: 30}, at: 0s}"
	const store = "params: {nodes: 3, clients: 1, keys: 1, ops: 1}\n" // c2 to c4 make the final reads
	for _, c := range []struct{ scenario, plan, want string }{
		{"twopc-blocking", bank, "money-conserved"},
		{"twopc-blocking", bank + "\n- {op: c1#2, audit: [a1, a2], at: 1s}", ""},
		{"twopc-naive-timeout", bank, ""}, // its participants tell their balances
		{"kv-crdt", store + "workload: {c2: 0}", ""},
		{"kv-crdt", store + "workload: {c2: 0, c3: 0}", "converges"},
		{"kv-crdt", store + "workload: {c2: 0, c3: 0, c4: 0}", "converges counter-exact"},
		{"kv-siblings", store + "workload: {c2: 0}", ""},
		{"kv-siblings", store + "workload: {c2: 0, c3: 0}", "converges"},
	} {
		if o := withoutFaults(t, c.scenario, c.plan); o.Verdict != "holds" || strings.Join(o.Untested, " ") != c.want {
			t.Errorf("%s, %q: %s with %v untested, want a pass with [%s]", c.scenario, c.plan, o.Verdict, o.Untested, c.want)
		}
	}
}

func withoutFaults(t *testing.T, scenario, keys string) *outcome {
	plan, err := planfile.Decode("plan", []byte("version: 1\nseed: 1\nfaults: []\nscenario: "+scenario+"\n"+keys))
	if err != nil {
		t.Fatal(err)
	}
	s, _ := scenarios.Find(scenarios.All(), scenario)
	run, err := s.Run(plan, scenarios.Options{Records: true})
	if err != nil {
		t.Fatal(err)
	}
	o, err := describe(page.Run{Title: scenario, Result: run.Result})
	if err != nil {
		t.Fatal(err)
	}
	return o
}

func TestBadRequests(t *testing.T) {
	for request, want := range map[string]string{
		`{"op":"fly"}`: "rebuild the site",
		`{"op":"run"}`: "there is no scenario",
		`{"op":"run","path":` + path(strings.Repeat(`"x",`, mostChanges)+`"x"`) + `}`: "100 changes",
		`{"op":"name","path":` + path("") + `}`:                                       "record 0 sends no message",
		`{"op":"item","text":"# T\n> scenario: split-brain"}`:                         "neither a question",
		`{"op":"state","text":"{\"version\":3}"}`:                                     "newer simctl",
	} {
		if got := string((&Engine{Scenarios: scenarios.All()}).Answer([]byte(request))); !strings.HasPrefix(got, `{"error"`) || !strings.Contains(got, want) {
			t.Errorf("%.60s: got %.200s, want %s", request, got, want)
		}
	}
}
