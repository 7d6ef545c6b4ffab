package cli_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"distsim/faults"
	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/internal/plan/planfile"
	"distsim/scenarios"
	"distsim/sim/simtest"
)

// inModule runs the real simctl in a folder of this module, where go test finds packages.
func inModule(t *testing.T, folder string) *invocation {
	testlevel.Costly(t)
	testlevel.Reads(t, "../../../internal/report/analysis/*_test.go") // the systems that --test names
	testlevel.Reads(t, "../../../internal/hunt/remote/endtoend/*_test.go")
	return &invocation{t: t, dir: filepath.Join("..", "..", "..", folder), real: true, env: []string{linkOnce()}}
}

// A system that only a go test has is run, hunted and replayed as scenarios are.
func TestSystemOfAGoTest(t *testing.T) {
	if testing.Short() {
		t.Skip("compiles a test binary")
	}
	out := t.TempDir()
	const name = "go-test/distsim/internal/hunt/remote/endtoend.TestRegister"
	hunt := inModule(t, "internal").run("hunt", "--test", "./hunt/remote/endtoend.TestRegister", "--seeds", "1-200", "--out", out, "-j", "2", "--no-explain")
	if hunt.code != 1 || !strings.Contains(hunt.stdout, name+": FAIL, seed ") || !strings.Contains(hunt.stdout, "linearizable") {
		t.Fatalf("hunt: exit %d\n%s%s", hunt.code, hunt.stdout, hunt.stderr)
	}
	plans, err := filepath.Glob(filepath.Join(out, "endtoend.TestRegister-*.yaml"))
	if err != nil || len(plans) != 1 {
		t.Fatalf("the hunt left %v, want one plan", plans)
	}
	replay := inModule(t, "").run("replay", plans[0], "-v")
	for _, want := range []string{"fault: crash: {", "c1#1 write(1) -> ok", name + ", seed ", "linearizable  holds     violated", "small         holds     holds", "Exact replay"} {
		if replay.code != 0 || !strings.Contains(replay.stdout, want) {
			t.Errorf("replay: exit %d, and want %q in\n%s%s", replay.code, want, replay.stdout, replay.stderr)
		}
	}
	known := filepath.Join(out, "known.txt")
	if err := os.WriteFile(known, []byte("version: 1\ncause: linearizable: stale read\nreason: later\nplan: "+plans[0]), 0o644); err != nil {
		t.Fatal(err)
	}
	hunt = inModule(t, "internal").run("hunt", "--test", "./hunt/remote/endtoend.TestRegister", "--seeds", "1-20", "--out", out, "--known", known, "--accept", "no-faults")
	if hunt.code != 0 || !strings.Contains(hunt.stdout, "still fails this way") || strings.Count(hunt.stderr, "building and starting") != 1 {
		t.Errorf("hunt --known: exit %d, want 0 and one start of the test\n%s%s", hunt.code, hunt.stdout, hunt.stderr)
	}
	small := filepath.Join(out, "small.yaml")
	shrunk := inModule(t, "").run("shrink", plans[0], "-o", small)
	plan, err := planfile.Read(small)
	if shrunk.code != 0 || err != nil || len(plan.Faults) != 1 || len(plan.Quotas) != 1 {
		t.Errorf("shrink: exit %d, %v; want a plan with one crash and fewer operations: %+v\n%s%s", shrunk.code, err, plan, shrunk.stdout, shrunk.stderr)
	}
	explained := inModule(t, "").run("explain", "--steps", small)
	_, steps, _ := strings.Cut(explained.stdout, "ounterexample (")
	steps, _, _ = strings.Cut(steps, "✗")
	if replay = inModule(t, "").run("replay", small, "--trace"); !strings.Contains(steps, "n1 restarts") || !strings.Contains(replay.stdout, steps) || strings.Contains(replay.stdout, "Only the fields") {
		t.Errorf("explain and replay do not list the same steps with all fields:\n%s\n%s", explained.stdout, replay.stdout)
	}
	if again := inModule(t, "").run("run", plans[0], "--check-determinism", "-v"); again.code != 1 || !strings.Contains(again.stdout, "two runs agree") {
		t.Errorf("run of the plan: exit %d\n%s%s", again.code, again.stdout, again.stderr)
	}
}

// These rows need the fields of operations, which simctl gets from another process.
func TestOperationsOfAGoTestAreDescribedAsInGoTest(t *testing.T) {
	if testing.Short() {
		t.Skip("compiles a test binary")
	}
	for test, want := range map[string]string{
		"TestLock":   "audit acquire(l1, wait 20ms) does not get the lock within 20ms", // no finding names it
		"TestOrders": `audit effects(charge) does not list "o2"`,
	} {
		r := inModule(t, "").run("run", "--test", "distsim/internal/hunt/remote/endtoend."+test, "--seed", "97")
		if r.code != 1 || !strings.Contains(r.stdout, want) {
			t.Errorf("%s: exit %d, want 1 and %q\n%s%s", test, r.code, want, r.stdout, r.stderr)
		}
	}
}

// What a test has to say of a run reaches simctl, and so does what is wrong with a plan.
func TestSweepGoTestThatObjects(t *testing.T) {
	sweep.Only(t)
	const test = "distsim/internal/hunt/remote/endtoend.TestRegister"
	plan := filepath.Join(t.TempDir(), "p.yaml")
	write := func(text string) {
		if err := os.WriteFile(plan, []byte("version: 1\nscenario: go-test/"+test+"\nseed: 1\n"+text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if r := inModule(t, "").run("run", "--test", test, "--seed", "99"); r.code != 1 || !strings.Contains(r.stdout, "called t.Error or t.Fatal") {
		t.Errorf("a test that ends itself: exit %d\n%s%s", r.code, r.stdout, r.stderr)
	}
	if r := inModule(t, "").run("run", "--test", test, "--seed", "9876543210987654321"); !strings.Contains(r.stderr, "give it to go test as -rapid.seed") {
		t.Errorf("a seed of rapid: exit %d\n%s%s", r.code, r.stdout, r.stderr)
	}
	if r := inModule(t, "").run("hunt", "--test", test, "--seed", "98"); r.code != 2 || !strings.Contains(r.stderr, "stopped while building the world for seed 98") {
		t.Errorf("a test that ends itself while it builds the world: exit %d\n%s%s", r.code, r.stdout, r.stderr)
	}
	if r := inModule(t, "").run("run", "--test", "distsim/internal/hunt/remote/endtoend.FuzzRegister"); r.code != 0 || !strings.Contains(r.stdout, "8 operations (all ok)") {
		t.Errorf("a fuzz target: exit %d\n%s%s", r.code, r.stdout, r.stderr)
	}
	write("faults:\n  - crash: {target: n7}\n    at: 1ms\n")
	if r := inModule(t, "").run("run", plan); r.code != 2 || !strings.Contains(r.stderr, "p.yaml:5:21: crash: there is no node n7") {
		t.Errorf("a plan with a wrong node: exit %d\n%s%s", r.code, r.stdout, r.stderr)
	}
	for args, want := range map[string]string{
		"run --test distsim/internal/hunt/remote.TestNone": "distsim/internal/hunt/remote has no test TestNone",
		"run --test nowhere": "is not a test name",
		"run raft --test distsim/internal/run.TestRevision": "leave one out",
	} {
		if r := inModule(t, "").run(strings.Fields(args)...); r.code != 2 || !strings.Contains(r.stderr, want) {
			t.Errorf("%s: exit %d, want 2 and %q\n%s", args, r.code, want, r.stderr)
		}
	}
}

// One plan is one run, whether simtest or simctl asks for it: the same hash, the same
// findings, and the same parts that came to nothing.
func TestOnePlanIsOneRun(t *testing.T) {
	crash := func(node int, at string) string {
		return fmt.Sprintf("  - crash: {target: n%d}\n    at: %s\n    for: 300ms\n", node, at)
	}
	for scenario, faultsOf := range map[string]string{
		"raft":        "faults:\n" + crash(2, "400ms") + crash(3, "900s"),
		"split-brain": "",
		"stale-read":  "faults:\n  - isolate: {target: leader}\n    at: 700ms\n    for: 1s\noverrides:\n  - message: {from: n1, to: n2, type: raft/raft.Append, k: 99999}\n    lost: true\n",
	} {
		t.Run(scenario, func(t *testing.T) {
			text := "version: 1\nscenario: " + scenario + "\nseed: 4\n" + faultsOf
			plan, err := planfile.Decode("plan", []byte(text))
			if err != nil {
				t.Fatal(err)
			}
			in := &invocation{t: t, dir: t.TempDir(), real: true}
			in.write("p.yaml", text)
			got, want := seenBySimctl(t, in.run("run", "p.yaml", "--json")), seenBySimtest(t, scenario, plan)
			if !reflect.DeepEqual(got, want) {
				t.Errorf("simctl saw  %+v\nsimtest saw %+v", got, want)
			}
			if (scenario != "split-brain") != (len(got.Unapplied) > 0) {
				t.Errorf("not applied: %v", got.Unapplied)
			}
		})
	}
}

// seen is what a front door shows of a run.
type seen struct {
	Hash      string
	Broken    []string
	Unapplied []string
}

func seenBySimctl(t *testing.T, r result) seen {
	t.Helper()
	var doc scenarios.Report
	if err := json.Unmarshal([]byte(r.stdout), &struct {
		*scenarios.Report
		Params any `json:"params"`
	}{Report: &doc}); err != nil {
		t.Fatalf("%v\n%s%s", err, r.stdout, r.stderr)
	}
	s := seen{Hash: doc.TraceHash}
	for _, p := range doc.Properties {
		if p.Verdict != "holds" {
			s.Broken = append(s.Broken, p.Name+": "+p.Detail)
		}
	}
	for _, u := range doc.Unapplied {
		s.Unapplied = append(s.Unapplied, fmt.Sprint(u.Key, u.Number, u.Why))
	}
	return s
}

func seenBySimtest(t *testing.T, scenario string, plan faults.Plan) seen {
	t.Helper()
	system, _ := scenarios.Find(scenarios.All(), scenario)
	o, err := simtest.Replay(simtest.Config{System: system}, plan, nil)
	if err != nil {
		t.Fatal(err)
	}
	s := seen{Hash: fmt.Sprintf("%016x", o.Hash())}
	for _, p := range o.Result.Properties {
		if p.Finding != nil {
			s.Broken = append(s.Broken, p.Name+": "+p.Finding.Detail)
		}
	}
	for _, u := range o.Result.Unapplied {
		s.Unapplied = append(s.Unapplied, fmt.Sprint(u.Key, u.Index+1, u.Why))
	}
	return s
}
