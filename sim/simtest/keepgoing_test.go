package simtest

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/checker"
	"distsim/internal/dev/testlevel"
	"distsim/sim"
	"distsim/sim/history"
)

// brittle is a register with the bugs that $BUGS names. Each needs some number of crashes.
type brittle struct {
	memory
	bugs string
}

func (b *brittle) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	if _, boot := m.(sim.Boot); boot {
		f := env.File("boots")
		f.WriteAt(f.Size(), []byte{1})
		f.Sync()
		env.SyncDir()
		b.recover(int(f.Size()), time.Duration(env.Now())%time.Minute)
	}
	b.memory.Step(env, from, m)
}

func (b *brittle) recover(boots int, now time.Duration) {
	switch {
	case strings.Contains(b.bugs, "late") && boots == 3:
		panic(fmt.Sprintf("the journal has %d heads at %v", boots, now))
	case strings.Contains(b.bugs, "early") && boots == 2 && now < 35*time.Millisecond:
		panic(fmt.Sprintf("the lock file is only %v old", now))
	}
}

func init() {
	build := serve(func() sim.Node { return &brittle{memory{durable: true}, os.Getenv("BUGS")} })
	cfg := storm
	cfg.Seeds, cfg.Chaos = 200, 100*time.Millisecond
	systems["brittle"] = system{cfg: cfg, build: build}
	cfg.Parallel, cfg.KeepGoing = true, true
	systems["brittle in parallel"] = system{cfg: cfg, build: build}

	twice := bolt()
	twice.Seeds, twice.Check = 3, func(*sim.World) error { return errors.New("3 files are left open") }
	systems["failing twice"] = system{cfg: twice, build: serve(forgetful)}

	alone := bolt()
	alone.Seeds, alone.Parallel, alone.KeepGoing = 3, true, true
	systems["forgetful in parallel"] = system{cfg: alone, build: serve(forgetful)}

	alone.Parallel = false
	systems["failing, then unsupported"] = system{cfg: alone, build: func(t *testing.T, w *sim.World) {
		if strings.HasSuffix(t.Name(), "/seed-2") {
			panic(errors.ErrUnsupported)
		}
		serve(forgetful)(t, w)
	}}

	lossy := bolt()
	lossy.Seeds, lossy.Judge = 1, judgeLosses
	lossy.Script = append(lossy.Script, lossy.Script[0])
	lossy.Script[0].For, lossy.Script[1].For = 10*time.Millisecond, 20*time.Millisecond
	lossy.Script[1].At = sim.Time(65 * time.Millisecond)
	systems["losing requests"] = system{cfg: lossy, build: serve(durable)}

	undecided := bolt()
	undecided.Seeds, undecided.Judge = 3, func(h []history.Op) ([]checker.Result, error) {
		results, err := storm.Judge(h)
		return append(results, checker.Result{Property: "fair", Verdict: checker.Unknown, Detail: "undecided: no budget"}), err
	}
	systems["failing and undecided"] = system{cfg: undecided, build: serve(forgetful)}
}

// judgeLosses has two anomalies of one property, and the larger turns into the smaller if a crash is left out.
func judgeLosses(h []history.Op) ([]checker.Result, error) {
	r := checker.Result{Property: "answered", Verdict: checker.Holds}
	for _, op := range h {
		if op.Outcome != history.OK {
			r.Verdict, r.Ops = checker.Violated, append(r.Ops, op)
		}
	}
	r.Detail = "single loss: a request has no answer"
	if len(r.Ops) > 1 {
		r.Detail = "repeated loss: several requests have no answer"
	}
	return []checker.Result{r}, nil
}

const (
	lateCause  = "panic: the journal has … heads at …, in simtest.(*brittle).recover, called by simtest.(*brittle).Step"
	earlyCause = "panic: the lock file is only … old, in simtest.(*brittle).recover, called by simtest.(*brittle).Step"
	staleCause = "linearizable: stale read"
	quickly    = " SIM_SHRINK=50ms"
)

// know writes the file of known causes.
func (m module) know(t *testing.T, text string) {
	t.Helper()
	dir := filepath.Join(m.dir, "testdata", "sim", "TestInChild")
	if err := os.MkdirAll(dir, 0o755); err != nil {
		t.Fatal(err)
	}
	write(t, filepath.Join(dir, "known.txt"), text)
}

func accepting(name string) string {
	return "version: 1\ncause: " + name + "\nreason: see the tracker\n"
}

// pasted is what a user makes of the lines that a failure prints.
func pasted(t *testing.T, output string) string {
	t.Helper()
	_, lines, found := strings.Cut(output, "store/testdata/sim/TestInChild/known.txt, with a reason:\n")
	if !found {
		t.Fatalf("there are no lines to paste in:\n%s", output)
	}
	lines, _, _ = strings.Cut(lines, "--- FAIL")
	return strings.ReplaceAll(lines, "reason:", "reason: see the tracker")
}

// tableOf is the table of causes.
func tableOf(output string) string {
	_, table, _ := strings.Cut(output, "count  seeds")
	table, _, _ = strings.Cut(table, "To accept")
	return table
}

func TestKeepGoingReportsEachCauseOnce(t *testing.T) {
	testlevel.Costly(t)
	m := newModule(t)
	const env = "BUGS=early,late SIM_KEEP_GOING=1" + quickly
	output := m.fails(t, "brittle", env, "FAIL (see above) after seeds 1-200", "fails ("+lateCause+"); going on")
	table, plans := tableOf(output), m.plans(t)
	contains(t, table, lateCause, earlyCause, "-small.yaml (1 fault", "-small.yaml (2 faults")
	if n := strings.Count(output, "replay:   SIM_PLAN"); n != 2 || len(plans) != 4 {
		t.Errorf("%d reports and the plans %v, want two causes with two plans each:\n%s", n, plans, output)
	}
	if strings.Contains(output, "distsim/sim.(*") {
		t.Errorf("a stack has frames of the simulator:\n%s", output)
	}

	again := m.fails(t, "brittle", env, "FAIL (see above) after seeds 1-200")
	if tableOf(again) != table || !slices.Equal(m.plans(t), plans) || strings.Count(again, "replay:   SIM_PLAN") != 2 {
		t.Errorf("a second run has the plans %v, want %v and the same table:\n%s", m.plans(t), plans, again)
	}
	for _, processors := range []string{"1", "4"} {
		parallel := newModule(t).fails(t, "brittle in parallel", "BUGS=early,late GOMAXPROCS="+processors+quickly)
		if tableOf(parallel) != table {
			t.Errorf("on %s processors the table is%s\nwant%s", processors, tableOf(parallel), table)
		}
	}
	newModule(t).fails(t, "brittle in parallel", "BUGS=early,late SIM_KEEP_GOING=0 SIM_SHRINK=0", "set SIM_KEEP_GOING=1")
}

func TestAFailureThatIsPutOffFailsTheTest(t *testing.T) {
	newModule(t).fails(t, "forgetful in parallel", "SIM_SEED=2 SIM_SHRINK=0", "FAIL (see above) after seed 2", "cause: "+staleCause)
	newModule(t).fails(t, "failing, then unsupported", "SIM_SHRINK=0", "cause: "+staleCause)

	m := newModule(t)
	m.know(t, accepting(staleCause))
	m.passes(t, "forgetful in parallel", "SIM_SEEDS=33", "in 33 of 33 seeds")
}

func TestSeedsThatRunLeavesOutDoNotCount(t *testing.T) {
	m := newModule(t)
	output := m.fails(t, "brittle", "BUGS=early SIM_SHRINK=0")
	m.know(t, pasted(t, output))
	m.flags = []string{"-test.run=^TestInChild$/yaml"}
	if output := m.passes(t, "brittle", "BUGS=", "no violations in 1 saved plan (go test selected no other run)", "no seed was run; seed-"); strings.Contains(output, "gone") {
		t.Errorf("a cause is called gone although no seed has run:\n%s", output)
	}
	m.flags = []string{"-test.run=^TestInChild$/^seed-1.$"}
	m.passes(t, "brittle", "BUGS=", "no violations in 10 seeds (", "not seen in 10 seeds")
	m.flags = []string{"-test.run=^TestInChild$/^cause-1$"}
	m.fails(t, "brittle", "BUGS=early", "-run cannot select a cause")
}

func TestKnownCausesFromTheFirstFailureToTheFix(t *testing.T) {
	m := newModule(t)
	known := pasted(t, m.fails(t, "brittle", "BUGS=early"+quickly, "set SIM_KEEP_GOING=1", "cause: "+earlyCause))
	m.know(t, known)
	plans := m.plans(t)
	output := m.passes(t, "brittle", "BUGS=early", "PASS, only known failures in seeds 1-200", "known       "+earlyCause,
		" of 200 seeds: ", "-small.yaml still fails this way", "reason: see the tracker", "hides other bugs")
	if !slices.Equal(m.plans(t), plans) || strings.Contains(output, "gone") || strings.Contains(output, "passes now") {
		t.Errorf("known failures have changed the plans from %v to %v, or are said to pass:\n%s", plans, m.plans(t), output)
	}
	m.fails(t, "brittle", "BUGS=early SIM_KNOWN=0 SIM_SHRINK=0", "the lock file is only")
	m.fails(t, "brittle", "BUGS=early SIM_PLAN=testdata/sim/TestInChild/"+plans[0], "known:    "+earlyCause+" (see the tracker)")

	m.passes(t, "brittle", "BUGS=", "PASS, no violations in seeds 1-200", "probably gone: "+plans[0]+" passes now")
	if output := m.passes(t, "brittle", "BUGS= SIM_SEED=3", "not seen in 1 seed"); strings.Contains(output, "gone") {
		t.Errorf("a cause is called gone although its plan has not run:\n%s", output)
	}

	output = m.fails(t, "brittle", "BUGS=early,late"+quickly, "the journal has 3 heads")
	m.know(t, known+pasted(t, output))
	m.passes(t, "brittle", "BUGS=early,late", "known       "+earlyCause, "known       "+lateCause)
}

func TestSeedsAloneDoNotShowThatACauseIsGone(t *testing.T) {
	m := newModule(t)
	m.know(t, accepting(earlyCause))
	if output := m.passes(t, "brittle", "BUGS=", "not seen in 200 seeds"); strings.Contains(output, "gone") || strings.Contains(output, "hides") {
		t.Errorf("the summary claims too much:\n%s", output)
	}
}

func TestARunIsKnownOnlyIfNothingInItIsNew(t *testing.T) {
	const checkCause = "check: … files are left open"
	for known, headline := range map[string]string{staleCause: "(check)\n", checkCause: "(linearizable)\n"} {
		m := newModule(t)
		m.know(t, accepting(known))
		lines := pasted(t, m.fails(t, "failing twice", quickly, headline, "known:    "+known))
		m.know(t, accepting(known)+lines)
		m.passes(t, "failing twice", "", "in 3 of 3 seeds: 1, 2, 3")
	}
}

func TestANewCauseDoesNotShrinkToAKnownOne(t *testing.T) {
	const single, repeated = "answered: single loss", "answered: repeated loss"
	const enough = "SIM_SHRINK=200ms" // to find the smaller anomaly
	m := newModule(t)
	output := m.fails(t, "losing requests", enough, "Single loss", "cause: "+repeated, "cause: "+single)
	m.know(t, pasted(t, output)) // of both plans
	m.passes(t, "losing requests", "")

	m = newModule(t)
	m.know(t, accepting(single))
	if output := m.fails(t, "losing requests", enough, "Repeated loss", "cause: "+repeated); strings.Contains(output, "Single loss") {
		t.Errorf("the counterexample shows the known cause:\n%s", output)
	}
}

func TestWhatIsNeverKnown(t *testing.T) {
	m := newModule(t)
	m.know(t, accepting(staleCause))
	m.passes(t, "forgetful", "")
	if output := m.fails(t, "failing and undecided", "SIM_KEEP_GOING=1", "fair: inconclusive"); strings.Contains(output, "To accept") {
		t.Errorf("the test offers to accept an inconclusive check:\n%s", output)
	}

	m = newModule(t)
	m.know(t, accepting("panic: three is too many, in simtest.loseTemper, called by simtest.grumpy.Step"))
	m.fails(t, "panicking", "", "inconclusive: a known failure has ended every seed early")
	m.fails(t, "unsteady", "SIM_KEEP_GOING=1", "deterministic violated", "after seed 1\n")
	newModule(t).fails(t, "failing itself", "SIM_KEEP_GOING=1", "the client has had enough", "after seed 1\n")

	m.know(t, accepting("deterministic"))
	m.fails(t, "unsteady", "", `known.txt:2: "deterministic" cannot be known`)
}

func TestBadSwitches(t *testing.T) {
	for _, variable := range []string{"SIM_KEEP_GOING", "SIM_KNOWN"} {
		_, err := fromEnvironment(func(name string) string { return map[string]string{variable: "please"}[name] }, 1)
		if want := variable + "=please: want 1 or 0"; err == nil || err.Error() != want {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}
