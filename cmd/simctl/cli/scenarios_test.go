package cli_test

import (
	"regexp"
	"strings"
	"testing"

	"distsim/internal/dev/testlevel"
)

// Every scenario that simctl comes with is listed and gives its expected result, and its recorded plan
// replays to the same hash.
func TestSweepOwnScenarios(t *testing.T) {
	testlevel.Costly(t)
	for _, s := range testlevel.Cases(t, 4, ownScenarios(t)) {
		t.Run(s.Name, func(t *testing.T) {
			in := &invocation{t: t, dir: t.TempDir(), real: true}
			in.runOne(s, "--out", "plan.yaml")
			again := in.run("replay", "plan.yaml")
			if again.code != 0 || !strings.Contains(again.stdout, "Exact replay") {
				t.Errorf("replay: exit %d\n%s", again.code, again.stderr)
			}
		})
	}
}

// Each is deterministic down to views and payloads, and a hunt finds the same with any
// number of workers. TestSweepChecksKeepTheHash in scenarios checks the views and payloads of all but the three longest in the gate.
func TestSweepOwnScenariosAreDeterministic(t *testing.T) {
	testlevel.Costly(t)
	seeds := testlevel.Pick(t, "1-2", "1-2", "1-4")
	all := ownScenarios(t)
	for _, s := range testlevel.Pick(t, all[:1], all[:3], all) {
		t.Run(s.Name, func(t *testing.T) {
			in := &invocation{t: t, dir: t.TempDir(), real: true}
			in.runOne(s, "--check-determinism")
			one := in.run("hunt", s.Name, "--seeds", seeds, "--json", "--keep-going", "-j", "1").stdout
			two := in.run("hunt", s.Name, "--seeds", seeds, "--json", "--keep-going", "-j", "2").stdout
			if wall.ReplaceAllString(one, "") != wall.ReplaceAllString(two, "") {
				t.Errorf("hunt with one worker\n%s\nwith two\n%s", one, two)
			}
		})
	}
}

func ownScenarios(t *testing.T) listDocument {
	t.Helper()
	list := decode[listDocument](t, simctl(t, "list", "--json").stdout)
	if len(list) < 5 {
		t.Fatalf("got %d scenarios", len(list))
	}
	return list
}

// runOne makes one run of a scenario, which must give the expected result.
func (in *invocation) runOne(s listedScenario, flags ...string) {
	in.t.Helper()
	args := append([]string{"run", s.Name, "--seed", "2", "--json"}, flags...)
	for _, p := range s.Params {
		if p.Name == s.Varies { // an experiment: one of its runs
			args = append(args, "--set", p.Name+"="+p.Default)
		}
	}
	if s.Explores { // a run of it is a search: see TestCases…; here, one seed of it
		args = append([]string{"run", s.Name, "--json", "--plan", in.onePlan(s.Name)}, flags...)
	}
	r := in.run(args...)
	if doc := decode[runDocument](in.t, r.stdout); r.code != 0 || doc.AsDeclared == nil || !*doc.AsDeclared {
		in.t.Errorf("run: exit %d\n%s%s", r.code, r.stdout, r.stderr)
	}
}

// onePlan writes a plan of one run.
func (in *invocation) onePlan(scenario string) string {
	in.write("one.yaml", "version: 1\nscenario: "+scenario+"\nseed: 2\nfaults: []\n")
	return "one.yaml"
}

// A parameter that is a choice lists its words, and a wrong one is bad usage.
func TestChoices(t *testing.T) {
	list := decode[listDocument](t, simctl(t, "list", "--json").stdout)
	p := list[0].Params[5]
	if p.Name != "reads" || p.Kind != "choice" || p.Default != "log" || strings.Join(p.Words, " ") != "log index local lease" {
		t.Errorf("got %+v", p)
	}
	if r := simctl(t, "run", "raft", "--set", "reads=quorum"); r.code != 2 || !strings.Contains(r.stderr, "reads=quorum: want one of log, index, local, lease") {
		t.Errorf("exit %d: %s", r.code, r.stderr)
	}
	if r := simctl(t, "run", "raft", "--set", "reads=index", "--set", "prevote=true", "--set", "checkquorum=true"); r.code != 0 {
		t.Errorf("exit %d\n%s%s", r.code, r.stdout, r.stderr)
	}
}

// A report says how much of the workload a run had no time for.
func TestWorkloadCutShort(t *testing.T) {
	in := &invocation{t: t, dir: t.TempDir(), real: true}
	if r := in.run("run", "split-brain", "--set", "ops=1000000"); !regexp.MustCompile(`(?m)^note: the run ended after only [\d,]+ of 1,000,000 operations had been invoked$`).MatchString(r.stdout) {
		t.Errorf("exit %d:\n%s", r.code, r.stdout)
	}
	doc := decode[runDocument](t, in.run("run", "raft", "--set", "ops=1000000", "--json").stdout)
	// The probe of the core phase is no part of the workload.
	if c := doc.CutShort; c == nil || c.Asked != 1_000_000 || c.Begun != *doc.History.Ops-1 {
		t.Errorf("cut short: got %+v of %d", c, *doc.History.Ops)
	}
	if doc := decode[runDocument](t, in.run("run", "raft", "--json").stdout); doc.CutShort != nil {
		t.Errorf("cut short: got %+v of a run that was done", doc.CutShort)
	}
}

// The help of list offers the problems that a scenario is about, each of which lists
// something.
func TestProblemsAreTruthful(t *testing.T) {
	offered := regexp.MustCompile(`--problem PROBLEM .*: (.*)`).FindStringSubmatch(simctl(t, "list", "--help").stdout)
	if offered == nil || offered[1] != "split-brain, livelock, data-inconsistency, single-writer, blocking" {
		t.Fatalf("offered: %q", offered)
	}
	for _, problem := range strings.Split(offered[1], ", ") {
		if about := decode[listDocument](t, simctl(t, "list", "--problem", problem, "--json").stdout); len(about) < 2 {
			t.Errorf("%s: %d scenarios, want a broken and a fixed one", problem, len(about))
		}
	}
}
