package docexamples_test

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/describe/compare"
	"distsim/internal/describe/portable"
	"distsim/internal/describe/story"
	"distsim/internal/describe/transcript"
	"distsim/internal/explain/counterfactual"
	"distsim/internal/report/analysis"
	"distsim/internal/report/certify"
	"distsim/internal/report/page"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
	"distsim/sim/simtest"
)

// forgetful is the register without its log.
type forgetful struct{ register }

func (f *forgetful) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	if m == (sim.Boot{}) {
		env.Remove("log")
	}
	f.register.Step(env, from, m)
}

// failure returns a system, and a run in which it loses a write.
func failure() (reduce.Subject, *run.Result) {
	newRegister := func() sim.Node { return &forgetful{} }
	crash := faults.Entry{Fault: faults.Crash{Target: faults.On(sim.Server(1))}, At: sim.Time(time.Millisecond), For: time.Millisecond}
	plan := faults.Plan{Version: faults.Version, Scenario: "register", Seed: 1, Faults: []faults.Entry{crash}}
	system := &run.System{
		Build: func(s *run.Setup) {
			s.World.AddServer(newRegister)
			s.World.AddClient(sim.Go(client))
			s.Judge = func() ([]checker.Result, error) { return judge(s.World.History()) }
		},
		Model: faults.Model{Kinds: []faults.Kind{"crash"}, MaxDown: 1},
		Chaos: 10 * time.Second, Quiet: 10 * time.Second,
	}
	result, err := system.Run(plan, run.Options{})
	must(err)
	result, err = system.Run(result.Plan, run.Options{Records: true})
	must(err)
	return reduce.Subject{Run: system.Run}, result
}

// wantOutput fails unless a function prints a phrase.
func wantOutput(t *testing.T, want string, show func()) {
	t.Helper()
	file, err := os.Create(filepath.Join(t.TempDir(), "stdout"))
	must(err)
	defer file.Close()
	stdout := os.Stdout
	os.Stdout = file
	show()
	os.Stdout = stdout
	got, err := os.ReadFile(file.Name())
	if err != nil || !strings.Contains(string(got), want) {
		t.Errorf("got %q, %v; want %q in it", got, err, want)
	}
}

func Example_reduce() {
	subject, result := failure()
	property := "linearizable"
	small, err := reduce.Reduce(subject, result, property, reduce.Options{})
	fmt.Println(len(small.Plan.Faults), err)
	// Output: 1 <nil>
}

func Example_analyzeAndCertify() {
	subject, failed := failure()
	f, err := analysis.Run(subject, failed, analysis.Options{Property: "linearizable", Explain: true, Certify: true, Shrink: analysis.FewFaults})
	must(err)
	plan := f.Plan
	share := certify.Measure(subject, plan, "linearizable", certify.Options{})
	plan.Expect.Near = share
	certificate, err := certify.Check(subject, plan, "linearizable", certify.Options{})
	fmt.Println(certificate.Verdict, err)
	// Output: still there <nil>
}

func TestExplanation(t *testing.T) {
	subject, result := failure()
	wantOutput(t, "n1 crashes", func() {
		why, err := counterfactual.Explain(subject, result, "linearizable", counterfactual.Options{})
		why.WriteText(os.Stdout, 80)
		must(err)
	})
}

func Example_page() {
	_, result := failure()
	w := new(strings.Builder)
	err := page.Write(w, page.Run{Title: "split-brain, seed 1", Result: result})
	fmt.Println(strings.Contains(w.String(), "split-brain, seed 1"), err)
	// Output: true <nil>
}

func TestStoryAndTranscript(t *testing.T) {
	world := simtest.Try(simtest.Config{Records: true}, 1, func(w *sim.World) {
		overflow(w)
		w.AddClient(sim.Go(client))
	}).World
	wantOutput(t, "n1 holds 101", func() {
		t := story.New(world.Trace(), world.Servers(), world.Clients())
		for _, v := range world.Violations() {
			t.Violation(v, nil).WriteText(os.Stdout, 80)
		}
	})
	wantOutput(t, "101", func() {
		err := transcript.Write(os.Stdout, world.Trace(), transcript.Options{})
		must(err)
	})
}

func TestExportedRunDiffersByItsCrash(t *testing.T) {
	_, result := failure()
	trace, history := result.Trace, result.Operations
	file := new(bytes.Buffer)
	run := portable.Of(portable.Header{Scenario: "raft", Seed: 57}, trace, history, nil)
	err := run.Write(file)
	must(err)
	again, err := portable.Read(file)
	must(err)
	idle := simtest.Try(simtest.Config{Records: true}, 1, cluster).Result
	a, b := again, portable.Of(portable.Header{}, idle.Trace, idle.Operations, nil)
	wantOutput(t, "crash", func() {
		report := compare.Runs(a, b)
		report.WriteText(os.Stdout, 80)
	})
}
