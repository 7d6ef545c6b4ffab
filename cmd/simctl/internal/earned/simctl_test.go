package earned

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/faults"
	"distsim/internal/check/witness"
	"distsim/internal/dev/testlevel"
	"distsim/internal/plan/planfile"
	"distsim/scenarios"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/simtest"
)

// These changes of the register's test are no flaws of its server.
const (
	unjudged flaw = "no-judge"
	blind    flaw = "judge-accepts-everything"
)

func change() flaw { return cmp.Or(flaw(os.Getenv(changeVar)), correct) }

func changedTo(f flaw) []string { return []string{changeVar + "=" + string(f)} }

// crashing is the register's test with generated crashes, so that a server that forgets passes some seeds.
func crashing(f flaw) simtest.Config {
	holds := func([]history.Op) ([]checker.Result, error) {
		return []checker.Result{{Property: "linearizable", Verdict: checker.Holds}}, nil
	}
	judge, changed := map[flaw]simtest.Judge{unjudged: nil, blind: holds}[f]
	if !changed {
		judge = simtest.Linearizable(spec.Register(0))
	}
	cfg := register.config(f, judge)
	cfg.Script, cfg.Chaos = nil, 80*time.Millisecond
	cfg.Faults = faults.Model{Kinds: []faults.Kind{"crash"}, MaxDown: 1, Least: time.Millisecond, Most: 5 * time.Millisecond}
	return cfg
}

// TestRegister is the subject of simctl's flag --test.
func TestRegister(t *testing.T) {
	cfg := crashing(change())
	cfg.Parallel = true
	simtest.Run(t, cfg, func(_ *testing.T, w *sim.World) { register.build(change())(w) })
}

// scenario is the same for this executable as simctl.
func scenario() *scenarios.Scenario {
	cfg := crashing(change())
	return &scenarios.Scenario{
		Name: "register", Shows: "a register on one server",
		Declare: func(scenarios.Values) scenarios.Declaration {
			return scenarios.Declaration{Model: cfg.Faults, Properties: []scenarios.Declared{{Property: "linearizable"}}, Chaos: cfg.Chaos, Quiet: cfg.Quiet}
		},
		Config: func(scenarios.Values) sim.Config { return sim.Config{Net: cfg.Net} },
		Build:  func(b *scenarios.Build) { register.build(change())(b.World) },
		Judge:  func(_ scenarios.Values, w *sim.World) ([]checker.Result, error) { return cfg.Judge(w.History()) },
	}
}

// A subject is the scenario or the test.
type subject struct {
	args []string
	env  []string
}

func (s subject) simctl(t *testing.T, f flaw, args ...string) (stdout string, code int) {
	t.Helper()
	return simctl(t, ".", append(changedTo(f), s.env...), args...)
}

func (s subject) hunt(t *testing.T, f flaw, args ...string) (stdout string, code int) {
	t.Helper()
	return s.simctl(t, f, slices.Concat([]string{"hunt", "--no-explain", "--out", t.TempDir()}, s.args, args)...)
}

func bothSubjects(t *testing.T, test func(t *testing.T, s subject, isGoTest bool)) {
	t.Run("scenario", func(t *testing.T) { test(t, subject{args: []string{"register"}}, false) })
	t.Run("go-test", func(t *testing.T) {
		testlevel.Costly(t)
		linkOnce := fmt.Sprintf("GOFLAGS=%s -vet=off -ldflags=-s '-o=%s%c'", os.Getenv("GOFLAGS"), builds, filepath.Separator)
		test(t, subject{[]string{"--test", ".TestRegister"}, []string{linkOnce}}, true)
	})
}

func TestHuntSaysWhatItCouldNotFind(t *testing.T) {
	bothSubjects(t, func(t *testing.T, s subject, isGoTest bool) {
		want := map[flaw][]string{correct: nil, refusesWrites: {"INCONCLUSIVE, " + witness.CouldNotFail, "Make sure that writes succeed", "--accept checker-cannot-fail"}}
		if !isGoTest {
			want[takeTurns], want[hidesLoss] = []string{racesLine}, []string{restartLine}
		}
		for f, texts := range want {
			out, code := s.hunt(t, f, "--seeds", "1-20")
			if code != map[flaw]int{refusesWrites: 3}[f] || f == correct && remark.MatchString(out) {
				t.Errorf("%s: exit %d\n%s", f, code, out)
			}
			for _, text := range texts {
				if strings.Count(strings.Join(strings.Fields(out), " "), text) != 1 {
					t.Errorf("%s: want %q once in\n%s", f, text, out)
				}
			}
		}
		out, code := s.hunt(t, refusesWrites, "--seeds", "1-20", "--accept", "checker-cannot-fail")
		if code != 0 || !strings.Contains(out, "accepted    checker-cannot-fail") || !strings.Contains(out, neverLine+": write") {
			t.Errorf("with --accept: exit %d\n%s", code, out)
		}
		if out, code := s.hunt(t, refusesWrites, "--seed", "1"); code != 0 {
			t.Errorf("one seed: exit %d\n%s", code, out)
		}
		if !isGoTest {
			return
		}
		if out, code := s.hunt(t, unjudged, "--seeds", "1-5"); code != 2 || !strings.Contains(out, "ERROR, clients record operations") {
			t.Errorf("without a checker: exit %d\n%s", code, out)
		}
	})
}

var realTime = regexp.MustCompile(`"(wall_ns|cpu_ns|workers)": \d+`)

func TestMergedShardsKeepTheirDoubts(t *testing.T) {
	s, merge := subject{args: []string{"register"}}, []string{"merge"}
	for _, shard := range []string{"1/2", "2/2"} {
		out, _ := s.hunt(t, refusesWrites, "--seeds", "1-6", "--json", "--shard", shard)
		merge = append(merge, filepath.Join(t.TempDir(), "shard.json"))
		must(t, os.WriteFile(merge[len(merge)-1], []byte(out), 0o644))
	}
	if out, code := s.simctl(t, refusesWrites, merge...); code != 3 || !strings.Contains(out, witness.CouldNotFail) {
		t.Errorf("exit %d\n%s", code, out)
	}
}

// The seeds go beyond the first runs, which are all examined.
func TestWitnessesDoNotDependOnWorkersOrShards(t *testing.T) {
	bothSubjects(t, func(t *testing.T, s subject, _ bool) {
		hunt := func(args ...string) string {
			out, _ := s.hunt(t, takeTurns, append(args, "--seeds", "1-70", "--json")...)
			return out
		}
		whole := hunt("-j", "1")
		if other := hunt("-j", "4"); realTime.ReplaceAllString(other, "") != realTime.ReplaceAllString(whole, "") {
			t.Errorf("with one worker:\n%s\nwith four:\n%s", whole, other)
		}
		merge := []string{"merge"}
		for _, shard := range []string{"1/2", "2/2"} {
			file := filepath.Join(t.TempDir(), "shard.json")
			must(t, os.WriteFile(file, []byte(hunt("--shard", shard)), 0o644))
			merge = append(merge, file)
		}
		merged, _ := s.simctl(t, takeTurns, append(merge, "--json")...)
		if got, want := recordIn(t, merged), recordIn(t, whole); !reflect.DeepEqual(got, want) || want.Races != witness.Missing || want.Runs != 33 {
			t.Errorf("the shards have %+v, and the whole hunt %+v; want 33 runs without a race in both", got, want)
		}
		if text, _ := s.simctl(t, takeTurns, merge...); strings.Count(text, racesLine) != 1 {
			t.Errorf("want %q once in\n%s", racesLine, text)
		}
	})
}

func recordIn(t *testing.T, report string) witness.Record {
	t.Helper()
	var doc struct {
		Coverage struct{ Witnesses witness.Record }
	}
	must(t, json.Unmarshal([]byte(report), &doc))
	return doc.Coverage.Witnesses
}

// shrunkPlan is the file of a failure of the server that forgets.
func (s subject) shrunkPlan(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	out, code := s.hunt(t, forgets, "--seeds", "1-50", "--out", dir)
	plans, err := filepath.Glob(filepath.Join(dir, "*.yaml"))
	if err != nil || code != 1 || len(plans) == 0 {
		t.Fatalf("exit %d and the plans %v, want a failure\n%s", code, plans, out)
	}
	small := filepath.Join(dir, "small.yaml")
	s.simctl(t, forgets, "shrink", plans[0], "-o", small)
	return small
}

// withTested copies a plan with another record of what its test could find.
func withTested(t *testing.T, file string, tested ...string) string {
	t.Helper()
	plan, err := planfile.Read(file)
	must(t, err)
	plan.Expect.Tested = tested
	data, err := planfile.Encode(plan)
	must(t, err)
	file = filepath.Join(t.TempDir(), "edited.yaml")
	must(t, os.WriteFile(file, data, 0o644))
	again, err := planfile.Read(file)
	must(t, err)
	if !slices.Equal(again.Expect.Tested, tested) || strings.Contains(string(data), "tested") != (tested != nil) {
		t.Fatalf("got %q back from\n%s", again.Expect.Tested, data)
	}
	return file
}

func TestFixedNeedsWhatTheTestCouldFind(t *testing.T) {
	testlevel.Costly(t)
	bothSubjects(t, func(t *testing.T, s subject, isGoTest bool) {
		plan := s.shrunkPlan(t)
		saved, err := planfile.Read(plan)
		must(t, err)
		want := []string{"checker", "property", "witness", "races", "restart", "operation read", "operation write"}
		if !slices.Equal(saved.Expect.Tested, want) {
			t.Errorf("the plan has tested %q, want %q", saved.Expect.Tested, want)
		}
		type verdict struct {
			plan   string
			change flaw
			lost   string // "" for a fix
		}
		older := withTested(t, plan)
		cases := []verdict{
			{plan, correct, ""},
			{plan, refusesAll, noSuccessLine},
			{plan, refusesWrites, "these operations no longer succeed: write"},
			{plan, blind, "none of them could have violated linearizable"},
			{plan, oneClient, "they no longer test races between clients"},
			{plan, hidesLoss, "they no longer test what survives a restart"},
			{older, correct, ""},
			{older, refusesWrites, ""},
			{older, refusesAll, noSuccessLine},
		}
		if isGoTest {
			cases = []verdict{
				cases[0], cases[5],
				{plan, unjudged, "the test no longer checks linearizable"},
				{withTested(t, plan, "checker"), unjudged, "the test no longer has a checker"},
			}
		}
		for _, c := range cases {
			out, code := s.simctl(t, c.change, "fixed", c.plan)
			told := code == 3 && strings.Contains(strings.Join(strings.Fields(out), " "), "No run failed, but "+c.lost+".")
			if c.lost == "" && code != 0 || c.lost != "" && !told {
				t.Errorf("%s of %s: exit %d, want the reason %q\n%s", c.change, filepath.Base(c.plan), code, c.lost, out)
			}
		}
	})
}

func TestCheckDoesNotPassAFileWithoutAWitness(t *testing.T) {
	const (
		write = "{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :ok, :f :write, :value 1}\n"
		read  = "{:process 1, :type :invoke, :f :read, :value nil}\n{:process 1, :type :%s, :f :read, :value %s}\n"
	)
	for text, want := range map[string]int{
		write + fmt.Sprintf(read, "ok", "1"):     0,
		write + fmt.Sprintf(read, "fail", "nil"): 3,
		write + fmt.Sprintf(read, "info", "nil"): 3,
		fmt.Sprintf(read, "ok", "nil") + write:   3,
	} {
		dir := t.TempDir()
		must(t, os.WriteFile(filepath.Join(dir, "h.edn"), []byte(text), 0o644))
		out, code := simctl(t, dir, nil, "check", "h.edn")
		if code != want || strings.Contains(out, witness.CouldNotFail) != (want != 0) {
			t.Errorf("exit %d, want %d\n%s%s", code, want, text, out)
		}
		out, code = simctl(t, dir, nil, "check", "h.edn", "--json")
		if code != want || strings.Contains(out, `"verdict": "holds"`) != (want == 0) {
			t.Errorf("with --json: exit %d, want %d and a verdict that agrees\n%s%s", code, want, text, out)
		}
		out, code = simctl(t, dir, nil, "check", "h.edn", "--accept", "checker-cannot-fail")
		if code != 0 || !strings.Contains(out, ": PASS") || strings.Contains(out, "accepted") != (want != 0) {
			t.Errorf("with --accept: exit %d, want a pass that names what it has accepted\n%s%s", code, text, out)
		}
	}
}

// declarations are tests of a register that is never written, which say different things about that.
func declarations() map[string]simtest.Config {
	constant := func(witnessed bool) simtest.Config {
		return register.config(refusesWrites, func(h []history.Op) ([]checker.Result, error) {
			r := checker.Result{Property: "stays-zero", Verdict: checker.Holds, Witnessed: witnessed}
			for _, o := range h {
				if o.Outcome == history.OK && o.Output != (spec.RegisterResult[int]{}) {
					return nil, errors.New("the register is not 0")
				}
			}
			return []checker.Result{r}, nil
		})
	}
	allowed := constant(false)
	allowed.AllowNoSuccess = true
	return map[string]simtest.Config{"nothing": constant(false), "witnessed": constant(true), "allowed": allowed}
}

func TestDoubtCanBeAnswered(t *testing.T) {
	said := summaries(t, declarationsSubject)
	for name, want := range map[string]struct{ fails, checked bool }{"nothing": {true, false}, "witnessed": {false, true}, "allowed": {false, false}} {
		has := func(text string) bool { return strings.Contains(said[name], text) }
		if has(failedLine) != want.fails || has(witness.CouldNotFail) == want.checked || has("checked     stays-zero") != want.checked {
			t.Errorf("%s: want %+v, got\n%s", name, want, said[name])
		}
	}
}

const declarationsSubject = "declarations"
