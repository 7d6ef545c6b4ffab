package scenarios

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"distsim/faults"
	"distsim/internal/dev/scenariotest"
	"distsim/internal/dev/testlevel"
	"distsim/internal/plan/planerr"
	"distsim/internal/plan/planfile"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

func TestScenariosSayWhatTheirClientsRead(t *testing.T) {
	for _, s := range All() {
		if s.Operations == nil {
			t.Errorf("%s: Operations is nil; want a vocabulary, or an empty one", s.Name)
		}
	}
}

// listing is a plan without faults that lists some operations.
func listing(t *testing.T, scenario string, operations ...string) faults.Plan {
	t.Helper()
	text := "version: 1\nscenario: " + scenario + "\nseed: 1\nfaults: []\nworkload:\n"
	for _, op := range operations {
		text += "  - {" + op + "}\n"
	}
	plan, err := planfile.Decode("p.yaml", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return plan
}

// What a plan lists is asked, at its instant or later, and nothing else.
func TestListedOperationsRunAsListed(t *testing.T) {
	for scenario, operations := range map[string][]string{
		"raft":  {"op: c1#1, put: {key: k1}, at: 1s", "op: c2#4, cas: {key: k1, expect: c1#1}, at: 2s", "op: c1#2, get: {key: k1}, at: 3s"},
		"3pc":   {"op: c1#1, transfer: {a1: -30, a2: 10, a3: 20}, at: 1s", "op: c2#4, audit: [a1, a2], at: 2s"},
		"twopc": {"op: c1#1, transfer: {a1: -30, a4: 30}, at: 1s", "op: c1#2, audit: [a1, a4], at: 2s", "op: c3#1, transfer: {a1: -70, a2: 70}, at: 3s"},
		"lock": {"op: c1#1, acquire: {lock: l1, wait: 2s}, at: 1s", "op: c2#1, try: {lock: l1}, at: 1.5s", "op: c3#1, inspect: {lock: l1}, at: 1.6s",
			"op: c1#2, release: {lock: l1}, at: 3s", "op: c2#2, try: {lock: l1}, at: 4s"},
		"redlock":        {"op: c1#1, acquire: {lock: l1, wait: 2s}, at: 1s", "op: c1#2, release: {lock: l1}, at: 3s"},
		"lock-naive-put": {"op: c1#1, acquire: {lock: l1, wait: 1s}, at: 1s", "op: c1#2, release: {lock: l1}, at: 3s"},
		"snowflake":      {"op: c1#1, next_id: {}, at: 1s", "op: c24#7, next_id: {count: 500}, at: 2s"},
	} {
		t.Run(scenario, func(t *testing.T) {
			plan := listing(t, scenario, operations...)
			run := listOperations(t, scenariotest.MustFind(t, All(), scenario), plan)
			if len(run.Report.Unapplied) > 0 {
				t.Errorf("not applied: %v", run.Report.Unapplied)
			}
			for _, op := range run.World.History()[:len(operations)] {
				if op.Outcome != history.OK {
					t.Errorf("%v was not answered", op)
				}
			}
			if got, want := fmt.Sprint(run.Plan.Workload.Calls), fmt.Sprint(plan.Workload.Calls); got != want {
				t.Errorf("asked were %s\nwant %s", got, want)
			}
		})
	}
}

// A line that somebody has added at the end is asked by its number.
func TestOperationsMayBeListedInAnyOrder(t *testing.T) {
	run := scenariotest.MustRun(t, scenariotest.MustFind(t, All(), "raft"), listing(t, "raft", "op: c1#2, get: {key: k1}, at: 2s", "op: c1#1, put: {key: k1}, at: 1s"), Options{})
	h := run.World.History()
	if got := fmt.Sprint(h[0], h[1]); got != `c1#1 put(k1,"c1#1") -> ok c1#2 get(k1) -> "c1#1"` {
		t.Errorf("asked were %s", got)
	}
}

// What a drawn run asked can be listed, by every scenario whose clients read lists.
func TestSweepDrawnOperationsAsAList(t *testing.T) {
	for _, s := range testlevel.Cases(t, 10, All()) {
		if len(s.Operations) == 0 {
			continue
		}
		t.Run(s.Name, func(t *testing.T) {
			plan, _, err := s.ListOperations(scenariotest.Seeded(1))
			if err != nil {
				t.Fatal(err)
			}
			text, err := planfile.Encode(plan)
			if err != nil {
				t.Fatal(err)
			}
			read, err := planfile.DecodeFor("p.yaml", text, func(string) ops.Vocabulary { return s.Operations })
			if err != nil {
				t.Fatal(err)
			}
			for _, u := range scenariotest.MustRun(t, s, read, Options{}).Report.Unapplied {
				t.Errorf("not applied: %v", u)
			}
		})
	}
}

func TestOperationsThatDoNotFitTheScenario(t *testing.T) {
	for _, c := range []struct{ scenario, operation, place, want string }{
		{"livelock", "op: c1#1, get: {key: k1}, at: 50ms", "workload", "the clients of this scenario cannot take a list of operations"},
		{"raft", "op: c1#1, acquire: {lock: l1}, at: 50ms", "workload 0 acquire", "cannot acquire; want one of get, put, append, delete, cas"},
		{"3pc", "op: c1#1, transfer: {a1: -1, a9: 1}, at: 50ms", "workload 0 transfer a9", `there is no account "a9"; this bank has a1 … a6`},
	} {
		_, err := scenariotest.MustFind(t, All(), c.scenario).Run(listing(t, c.scenario, c.operation), Options{})
		var place *planerr.PlaceError
		if !errors.As(err, &place) || strings.Join(place.Path, " ") != c.place || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: %v, want %s at %s", c.scenario, err, c.want, c.place)
		}
	}
}

// Whoever wrote a scenario before there were vocabularies reads Build.Workload, or does not.
func TestAScenarioWithoutVocabularyReadsStoreOperations(t *testing.T) {
	s := *scenariotest.MustFind(t, All(), "raft")
	s.Operations = nil
	plan := listing(t, "raft", "op: c1#1, put: {key: k1}, at: 1s")
	if r := scenariotest.MustRun(t, &s, plan, Options{}).Report; len(r.Unapplied) > 0 {
		t.Errorf("not applied: %v", r.Unapplied)
	}
	build := s.Build
	s.Build = func(b *Build) {
		b.Workload = nil
		build(b)
	}
	r := scenariotest.MustRun(t, &s, plan, Options{}).Report
	if got := fmt.Sprint(r.Unapplied); !strings.Contains(got, "operation 1 (c1#1 put(k1,\"\") at 1s): its client invoked a different operation with this id") {
		t.Errorf("its clients draw their own: not applied is %s", got)
	}
}

// listOperations is a run whose plan lists what the clients asked.
func listOperations(t *testing.T, s *Scenario, plan faults.Plan) *Run {
	t.Helper()
	_, run, err := s.ListOperations(plan)
	if err != nil {
		t.Fatal(err)
	}
	return run
}

func named(name string) *Scenario {
	s, ok := Find(All(), name)
	if !ok {
		panic("there is no scenario " + name)
	}
	return s
}
