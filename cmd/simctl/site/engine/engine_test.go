package engine

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"distsim/faults/planfile"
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

func TestBadRequests(t *testing.T) {
	for request, want := range map[string]string{
		`{"op":"fly"}`: "rebuild the site",
		`{"op":"run"}`: "there is no scenario",
		`{"op":"run","path":` + path(strings.Repeat(`"x",`, mostChanges)+`"x"`) + `}`: "100 changes",
		`{"op":"name","path":` + path("") + `}`:                                       "record 0 sends no message",
		`{"op":"item","text":"# T\n> scenario: split-brain"}`:                         "neither a question",
		`{"op":"state","text":"{\"version\":2}"}`:                                     "newer simctl",
	} {
		if got := string((&Engine{Scenarios: scenarios.All()}).Answer([]byte(request))); !strings.HasPrefix(got, `{"error"`) || !strings.Contains(got, want) {
			t.Errorf("%.60s: got %.200s, want %s", request, got, want)
		}
	}
}
