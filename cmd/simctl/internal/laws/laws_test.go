//go:build linux

package laws

import (
	"encoding/json"
	"flag"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/advice"
	"distsim/internal/describe/story"
	"distsim/internal/dev/evidencetest"
	"distsim/internal/dev/semanticstest"
	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/internal/guests/bootcache"
	"distsim/internal/hunt"
	"distsim/internal/hunt/engine"
	"distsim/internal/plan/planfile"
	"distsim/internal/plan/settings"
	"distsim/internal/report/analysis"
	"distsim/internal/report/cause"
	"distsim/internal/run"
	"distsim/internal/semantics"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/simtest"
)

// findsWithin is the number of seeds in which each bug must show: two rounds of the schedule.
const findsWithin = 24

func mustRun(t *testing.T, test hunt.Test, plan faults.Plan) *run.Result {
	t.Helper()
	r, err := test.Run(plan, run.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func seeded(seed int) faults.Plan {
	return faults.Plan{Version: faults.Version, Scenario: "laws", Seed: uint64(seed)}
}

func causesOf(r *run.Result) (names []string) {
	for _, c := range cause.Of(r, nil) {
		names = append(names, c.Narrow)
	}
	return names
}

// hunted runs seeds as simctl test --keep-going does.
func hunted(t *testing.T, test hunt.Test, from, to int, known ...string) *engine.HuntReport {
	t.Helper()
	scenario := &engine.Scenario{Name: "laws", Test: test, Elsewhere: test.Run}
	h := engine.Hunt{Scenario: scenario, From: uint64(from), To: uint64(to), Workers: 1, Keep: true, Known: known}
	report, err := h.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	h.Conclude(report)
	return report
}

// passes requires a PASS, whose summary names each kind of fault that has not struck.
func passes(t *testing.T, report *engine.HuntReport) {
	t.Helper()
	for _, f := range report.Failures {
		t.Errorf("seed %d: %s: %s", f.Seed, f.Property, f.Detail)
	}
	if t.Failed() {
		return
	}
	summary := strings.Join(report.Sweep().Summary().Lines(), "\n")
	if report.Exit() != 0 {
		t.Errorf("the exit status is %d: %s%v\n%s", report.Exit(), report.Reason, report.Doubts.Standing, summary)
	}
	named := strings.Join(report.Test.NotTested, " ")
	for _, line := range report.Sweep().Summary().Lines() {
		_, withoutEffect, _ := strings.Cut(line, "never took effect:")
		named += withoutEffect
	}
	untested := strings.FieldsFunc(named, func(r rune) bool { return strings.ContainsRune(" ,;", r) })
	for _, kind := range report.Coverage.Faults {
		if kind.Struck == 0 && !slices.Contains(untested, string(kind.Kind)) {
			t.Fatalf("no %s has struck, and the summary does not say so:\n%s", kind.Kind, summary)
		}
	}
}

// A correct program never fails.
func TestSweepCorrectServicesPass(t *testing.T) {
	for _, s := range testlevel.Cases(t, 1, corpus(t)) {
		t.Run(s.name, func(t *testing.T) {
			from, to := sweep.Few(t, 2, s.seeds(200), s.sampled(4))
			report := huntedToASuccess(t, s.open(t), from, to)
			passes(t, report)
			for _, name := range s.Inapplicable {
				if !strings.Contains(strings.Join(report.Sweep().Summary().Lines(), "\n"), name) {
					t.Errorf("the summary lacks %s: %q", name, report.Sweep().Summary().Lines())
				}
			}
		})
	}
}

// Nor does it with another planner, or with further faults that it tolerates.
func TestSweepCorrectServicesPassEverySetting(t *testing.T) {
	sweep.Only(t)
	for _, s := range corpus(t) {
		for _, with := range s.tolerated() {
			if with.inGate != s.name && !isRelease(t) {
				continue
			}
			t.Run(s.name+"/"+with.name, func(t *testing.T) {
				from, to := sweep.Few(t, 2, 20, 2) // the summary of one run does not list what it lacks
				to = min(to, from+s.seeds(20)-1)
				passes(t, huntedToASuccess(t, s.openWith(t, with), from, to))
			})
		}
	}
}

// Nor does it if its seeds begin alike. The cache of boots changes no run, and a plan replays without it.
// The gate has one project from an image, and one without.
func TestSweepTheCacheOfBootsChangesNoRun(t *testing.T) {
	all := projects(t)
	some := slices.DeleteFunc(slices.Clone(all), func(s subject) bool {
		return s.name != "workload" && s.name != "imaged" && (s.Costly || !testlevel.Further(t))
	})
	for _, s := range testlevel.Pick(t, all[:1], some, all) {
		t.Run(s.name, func(t *testing.T) {
			bootcache.Override = &bootcache.Cache{Dir: t.TempDir(), Limit: bootcache.DefaultLimit, Strict: true}
			defer func() { bootcache.Override = nil }()
			test := s.open(t)
			from, to := sweep.Few(t, 1, s.seeds(30), 1)
			for seed := from; seed <= to; seed++ {
				plan := seeded(seed)
				plan.Params = []faults.Param{
					{Name: settings.BootSeedParam, Value: "1"}, {Name: settings.WarmUpParam, Value: "20ms"},
				}
				cached := mustRun(t, test, plan) // the run that measures has recorded its boot
				plain, err := test.Run(saved(t, cause.Recorded(cached)), run.Options{Shortcuts: run.Shortcuts{Uncached: true}})
				if err != nil {
					t.Fatal(err)
				}
				if cached.Hash != plain.Hash || len(cached.Findings) > 0 {
					t.Errorf("seed %d has the causes %q and the hash %x; its plan has %x without the cache", seed, causesOf(cached), cached.Hash, plain.Hash)
				}
			}
			if bootcache.Override.Size() == 0 {
				t.Error("no run has used the cache")
			}
		})
	}
}

// A run depends only on its plan. Seeds with shared boots have the same runs in order, in reverse and in parallel.
// A failing run is confirmed by further runs, and only a passing one gets through all checks, so both kinds are needed.
func TestSweepASeedDoesNotDependOnOthers(t *testing.T) {
	sweep.Only(t)
	requireIndependentSeeds(t, subject{audience: advice.Compose, define: projectIn("smoke")}, "gives-up")
	requireIndependentSeeds(t, inGo("pricing", pricing))
}

// requireIndependentSeeds compares two batches of the fault matrix, and the first random seed.
func requireIndependentSeeds(t *testing.T, s subject, bugs ...string) {
	hash := func(test hunt.Test, seed int) uint64 {
		plan := seeded(seed)
		plan.Params = []faults.Param{{Name: settings.BootSeedParam, Value: "1"}}
		r, err := test.Run(plan, run.Options{})
		mayMissTheBug := len(bugs) > 0 && seed > 2 // its faults are random
		if err != nil || !mayMissTheBug && (len(r.Findings) > 0) != (len(bugs) > 0) {
			t.Errorf("with the bugs %q, seed %d has the wrong verdict or an error: %v", bugs, seed, err)
			return 0
		}
		return r.Hash
	}
	first, second, third := s.open(t, bugs...), s.open(t, bugs...), s.open(t, bugs...)
	seeds := [...]int{1, 2, int(first.Control(nil).Matrix.Seeds()) + 1}
	var inOrder, reversed, parallel [len(seeds)]uint64
	var running sync.WaitGroup
	for i, seed := range seeds {
		running.Go(func() { parallel[i] = hash(third, seed) })
	}
	running.Wait()
	for i, seed := range seeds {
		inOrder[i] = hash(first, seed)
	}
	for i, seed := range slices.Backward(seeds[:]) {
		reversed[i] = hash(second, seed)
	}
	if inOrder != reversed || inOrder != parallel {
		t.Errorf("with the bugs %q, the hashes are %x in order, %x in reverse, and %x in parallel", bugs, inOrder, reversed, parallel)
	}
}

// Nor does the report of a hunt depend on the number of its workers, and each plan in it fails.
func TestSweepAHuntDoesNotDependOnItsWorkers(t *testing.T) {
	sweep.Only(t)
	s := inGo("catalog", catalog)
	var reports []string
	for _, workers := range []int{1, 4} {
		test := s.open(t, "keeps-mutex")
		h := engine.Hunt{Scenario: &engine.Scenario{Name: "laws", Test: test, Elsewhere: test.Run}, From: 1, To: 4, Workers: workers, Keep: true}
		report, err := h.Run(t.Context())
		must(t, err)
		h.Conclude(report)
		if len(report.Failures) == 0 {
			t.Fatal("no seed fails")
		}
		for _, f := range report.Failures {
			if got := causesOf(mustRun(t, test, saved(t, f.Plan))); !slices.Contains(got, f.NarrowCause) {
				t.Errorf("the plan of seed %d has the causes %q, want %q", f.Seed, got, f.NarrowCause)
			}
		}
		text, err := json.Marshal([]any{report.Failures, report.Causes, report.Coverage, report.Test})
		must(t, err)
		reports = append(reports, string(text))
	}
	if reports[0] != reports[1] {
		t.Errorf("one worker reports\n%s\nand four\n%s", reports[0], reports[1])
	}
}

// A server that has closed its port is no standby.
func TestARetiredServerHidesNoOther(t *testing.T) {
	s := inGo("replica", replica)
	test, plan := s.open(t, "never-listens"), withoutFaults()
	plan.Start = sim.Time(5 * time.Second)
	plan.Faults = []faults.Entry{{Fault: faults.Crash{Target: faults.On(sim.Server(2))}, At: plan.Start, For: time.Second}}
	semanticstest.Sides(t, semantics.StandbyListens, 0, 1, func(version int) int {
		plan.Semantics = version
		return len(mustRun(t, test, plan).Findings)
	})
}

// A correct program does not fail with the plans that rapid generates.
func TestSweepCorrectServicesPassGeneratedPlans(t *testing.T) {
	sweep.Only(t)
	all := corpus(t)
	few := slices.DeleteFunc(slices.Clone(all), func(s subject) bool {
		return !slices.Contains([]string{"replica", "journal", "workload"}, s.name)
	})
	for _, s := range testlevel.Pick(t, few, few, all) {
		t.Run(s.name, func(t *testing.T) {
			from, to := sweep.Few(t, 3, s.seeds(30), 3)
			setFlag(t, "rapid.seed", from)
			setFlag(t, "rapid.checks", to-from+1)
			cfg, build := s.config(t)
			t.Chdir(t.TempDir()) // for the fail file of rapid
			simtest.Check(t, cfg, build)
		})
	}
}

func setFlag(t *testing.T, name string, value int) {
	t.Helper()
	if err := flag.Set(name, strconv.Itoa(value)); err != nil {
		t.Fatal(err)
	}
}

// A seed's faults stay inside the model, also if that allows few kinds, and only one server to be down.
func TestSweepSeedsStayInsideANarrowModel(t *testing.T) {
	sweep.Only(t)
	s := inGo("three", func(p guest.Program) (simtest.Config, func(*sim.World)) {
		cfg := simtest.Standard()
		cfg.Faults.Kinds, cfg.Faults.MaxDown = []faults.Kind{"crash", "pause"}, 1
		return cfg, func(w *sim.World) {
			for _, name := range []string{"jobs", "provider", "mutex"} {
				w.AddNamedServer(name, p.Node(name))
			}
			w.AddClient(p.Node("customer", "jobs"))
			w.AddClient(p.Node("customer", "jobs"))
		}
	})
	test := s.open(t)
	for seed := 1; seed <= testlevel.Pick(t, 100, 100, 200); seed++ {
		plan := saved(t, cause.Recorded(mustRun(t, test, seeded(seed))))
		if r := mustRun(t, test, plan); r.OutsideModel != nil {
			t.Errorf("seed %d is outside the model: %v", seed, r.OutsideModel)
		}
	}
}

// If a test allows only a few kinds of faults, its seeds take them in turn, also those that no theme plays.
func TestFewKindsAreTakenInTurn(t *testing.T) {
	kinds := []faults.Kind{"terminate", "duplicate", "disk_stall"}
	s := inGo("few", func(p guest.Program) (simtest.Config, func(*sim.World)) {
		_, build := orders("0s")(p) // its own configuration protects the servers
		cfg := simtest.Standard()
		cfg.Faults.Kinds = kinds
		return cfg, build
	})
	test, planned := s.open(t), map[faults.Kind]bool{}
	for seed := 1; seed <= len(kinds); seed++ {
		for _, e := range mustRun(t, test, seeded(seed)).Plan.Faults {
			planned[e.Fault.Kind()] = true
		}
	}
	for _, kind := range kinds {
		if !planned[kind] {
			t.Errorf("none of the first %d seeds has a %s", len(kinds), kind)
		}
	}
}

// Faults cover the work that servers do after the clients, also if no audit waits for it.
func TestFaultsCoverLateWorkWithoutAnAudit(t *testing.T) {
	const delay = 12 * time.Second
	s := inGo("unaudited", func(p guest.Program) (simtest.Config, func(*sim.World)) {
		cfg, build := orders(delay.String())(p)
		cfg.Judge, cfg.Audit = nil, nil
		return cfg, build
	})
	text, _ := mustRun(t, s.open(t), seeded(1)).Plan.Param("late_work")
	if got, err := time.ParseDuration(text); err != nil || got < delay-time.Second {
		t.Errorf("the plan has late_work %q, want about %v or more", text, delay)
	}
}

// Each bug is found, and marks its damage. Its counterexample is true, and has no secret. Its plan replays, shrinks to the same cause, and passes without the bug.
func TestSweepBugsAreFound(t *testing.T) {
	for _, s := range testlevel.Cases(t, 1, corpus(t)) {
		for _, b := range s.bugs(t) {
			if b.Cause == "" {
				continue
			}
			t.Run(s.name+"/"+b.Name, func(t *testing.T) {
				buggy := s.open(t, b.Name)
				marked := false
				for _, failed := range s.failures(t, buggy, b) {
					replay := replays(t, buggy, failed)
					tellsTheTruth(t, replay)
					isOutlined(t, replay)
					s.keepsSecrets(t, replay)
					marked = marked || len(b.marks(t, replay)) > 0
					if s.isThorough(t, b) {
						shrinks(t, buggy, s.open(t), failed, b.Cause)
					}
				}
				if !marked && b.Exempt == "" {
					t.Error("no failing seed has the mark of the bug's damage")
				}
			})
		}
	}
}

// A seed of a project with a probe keeps its records, and they name its cause as another run would.
func TestSweepKeptRecordsNameTheSameCause(t *testing.T) {
	sweep.Only(t)
	s := subject{audience: advice.Compose, define: projectIn("smoke")}
	test, plan := s.open(t, "gives-up"), seeded(1)
	plan.Params = []faults.Param{{Name: settings.BootSeedParam, Value: "1"}}
	failed := mustRun(t, test, plan)
	again, err := test.Run(saved(t, cause.Recorded(failed)), run.Options{Records: true})
	if err != nil {
		t.Fatal(err)
	}
	kept, want := failed.Stories(), again.Stories()
	if len(kept) == 0 || cause.Of(failed, kept)[0].Names != cause.Of(again, want)[0].Names {
		t.Errorf("the seed has the stories %v, and its plan %v", kept, want)
	}
}

// Of many resets, a counterexample tells the one from which the service has not recovered.
func TestSweepTheLastResetIsTold(t *testing.T) {
	sweep.Only(t)
	s := inGo("catalog", catalog)
	r, err := s.open(t, "keeps-mutex").Run(seeded(1), run.Options{Records: true})
	if err != nil || len(r.Findings) == 0 {
		t.Fatalf("got no failure: %v", err)
	}
	began := r.Plan.Faults[len(r.Plan.Faults)-1].At
	isLast := func(s story.Step) bool {
		return sim.Time(s.AtNS) >= began && strings.Contains(s.Text, "its connection is reset")
	}
	if steps := r.Stories()[0].Steps; !slices.ContainsFunc(steps, isLast) {
		t.Errorf("no step has the reset that began at %v: %v", began, steps)
	}
}

// A known cause hides no other bug. The gate knows only those that every seed has, and does not shrink.
func TestSweepNoBugHidesAnother(t *testing.T) {
	sweep.Only(t)
	release := isRelease(t)
	for _, s := range corpus(t) {
		for _, known := range s.Bugs {
			for _, b := range s.bugs(t) {
				if !known.goesWith(b) || known.Cause == b.Cause || !known.Always && !release {
					continue
				}
				t.Run(s.name+"/"+known.Name+"/"+b.Name, func(t *testing.T) {
					both := s.open(t, known.Name, b.Name)
					failed := find(t, both, b, 1)[0]
					seed := int(failed.Plan.Seed)
					if report := hunted(t, both, seed, seed, known.Cause); len(report.Failures) == 0 {
						t.Errorf("%q accepts all of %q", known.Cause, causesOf(failed))
					}
					if release {
						shrinks(t, both, s.open(t), failed, b.Cause)
					}
				})
			}
		}
	}
}

// A PASS with a known cause meets every other condition of a PASS.
func TestSweepAKnownCauseExcusesNothingElse(t *testing.T) {
	sweep.Only(t)
	for _, s := range corpus(t) {
		for _, b := range s.Bugs {
			if !b.Always {
				continue
			}
			t.Run(s.name+"/"+b.Name, func(t *testing.T) {
				to := testlevel.Pick(t, 2, 2, s.seeds(25))
				report := hunted(t, s.open(t, b.Name), 1, to, b.Cause)
				switch {
				case report.Known[0].Count == 0:
					t.Errorf("no seed has the cause %q", b.Cause)
				case !b.Fatal:
					passes(t, report)
				case report.Exit() == 0:
					t.Errorf("the test passes, although %q has ended every seed", b.Cause)
				}
			})
		}
	}
}

// saved is a plan as it comes back from its file.
func saved(t *testing.T, plan faults.Plan) faults.Plan {
	t.Helper()
	text, err := planfile.Encode(plan)
	if err == nil {
		plan, err = planfile.Decode("plan.yaml", text)
	}
	if err != nil {
		t.Fatal(err)
	}
	return plan
}

// replays requires the saved plan of a failed run to be the same run, and a replay to notice another cause.
// It returns the replay, which has records.
func replays(t *testing.T, test hunt.Test, failed *run.Result) *run.Result {
	t.Helper()
	plan := saved(t, cause.Recorded(failed))
	again, err := test.Run(plan, run.Options{Records: true})
	if err != nil {
		t.Fatal(err)
	}
	if differences, compared := cause.Differences(again, plan.Expect); len(differences) > 0 || !compared || !slices.Equal(plan.Expect.Causes, causesOf(failed)) {
		t.Errorf("seed %d: its plan has the causes %q and the differences %v; hashes compared: %t", plan.Seed, plan.Expect.Causes, differences, compared)
	}
	plan.Expect.Causes[0] += " of another sort"
	if differences, _ := cause.Differences(again, plan.Expect); len(differences) == 0 {
		t.Errorf("seed %d: a replay takes %q for %q", plan.Seed, causesOf(again), plan.Expect.Causes)
	}
	return again
}

// tellsTheTruth requires the trace of a run to bear out the sentences of its counterexamples.
func tellsTheTruth(t *testing.T, r *run.Result) {
	t.Helper()
	for _, s := range r.Stories() {
		var nodes []sim.NodeID
		for _, f := range r.Findings {
			if f.Property == s.Property {
				nodes = append(nodes, f.Nodes...)
			}
		}
		for _, untrue := range evidencetest.Check(r.Trace, s, nodes) {
			t.Errorf("seed %d: %s", r.Plan.Seed, untrue)
		}
	}
}

// shrinks requires the shrunk plan to have the same cause, to be inside the model, and to pass on the corrected program.
func shrinks(t *testing.T, buggy, correct hunt.Test, failed *run.Result, name string) {
	t.Helper()
	left := testlevel.Pick[int64](t, 300_000, 1_000_000, 10_000_000) // in work, of which a million take about a CPU-second
	counted := func(plan faults.Plan, opt run.Options) (*run.Result, error) {
		r, err := buggy.Run(plan, opt)
		if err == nil {
			left -= int64(r.Trace.Len + r.GuestWork)
		}
		return r, err
	}
	search := reduce.Options{Width: 1, Stop: func() bool { return left < 0 }}
	small, err := analysis.Run(reduce.Subject{Run: counted}, failed, analysis.Options{
		Property: cause.Lead(failed, name).Findings[0].Property, Cause: name, Search: search,
	})
	if err != nil {
		t.Fatal(err)
	}
	plan := saved(t, small.Plan)
	t.Logf("seed %d: from %d faults to %d, with the quotas %v", plan.Seed, len(failed.Plan.Faults), len(plan.Faults), plan.Quotas)
	r, err := buggy.Run(plan, run.Options{Records: true})
	must(t, err)
	if got := causesOf(r); len(got) == 0 || got[0] != name || r.OutsideModel != nil {
		t.Fatalf("seed %d: the shrunk plan has the causes %q, want %q first; outside the model: %v", plan.Seed, got, name, r.OutsideModel)
	}
	obeysTheLaws(t, buggy, r)
	if got := causesOf(mustRun(t, correct, plan)); len(got) > 0 {
		t.Errorf("seed %d: the corrected program fails the shrunk plan with %q", plan.Seed, got)
	}
}

// A limit of the simulator never makes a verdict silently.
func TestAHeadlineNamesTheTimeThatWasWaited(t *testing.T) {
	late, prompt := inGo("late", orders("3h")), inGo("prompt", orders("0s"))
	for want, test := range map[string]hunt.Test{
		"has no charge within 6": late.open(t),
		"has no charge\n":        prompt.open(t, "forgets"), // no timer is left, so more time would change nothing
	} {
		r, err := test.Run(withoutFaults(), run.Options{Records: true})
		if err != nil {
			t.Fatal(err)
		}
		if got := r.Stories()[0].Headline + "\n"; !strings.Contains(got, want) {
			t.Errorf("got the headline %q, want %q", got, want)
		}
	}
}

// Nor does it end a run before a timer that is known to be due within the hour.
func TestSweepARunGoesOnToATimerOfAServerThatPolls(t *testing.T) {
	sweep.Only(t)
	s := inGo("patient", orders("30m", "250ms"))
	if got := causesOf(mustRun(t, s.open(t), withoutFaults())); len(got) > 0 {
		t.Errorf("a charge after 30 minutes fails with %q", got)
	}
	if isRelease(t) {
		s := inGo("busy", orders("18m", "100ms", "59m"))
		if got := causesOf(mustRun(t, s.open(t), withoutFaults())); len(got) > 0 {
			t.Errorf("a timer that is too far to reach hides a charge after 18 minutes: %q", got)
		}
	}
}

func withoutFaults() faults.Plan {
	return faults.Plan{Version: faults.Version, Semantics: faults.Semantics, Seed: 1, Faults: []faults.Entry{}}
}

// huntedToASuccess adds seeds to a sample in which faults have failed every operation. Such runs rightly prove nothing.
func huntedToASuccess(t *testing.T, test hunt.Test, from, to int) *engine.HuntReport {
	t.Helper()
	const further = 4
	report := hunted(t, test, from, to)
	if report.Test.Vacuous != "" {
		return hunted(t, test, from, to+further)
	}
	return report
}
