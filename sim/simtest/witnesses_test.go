package simtest

import (
	"fmt"
	"os"
	"strings"
	"sync/atomic"
	"testing"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/sim"
	"distsim/sim/history"
)

// objection is what a Judge says about a wrong history.
const objection = "the judge objects"

// objections are the ways in which a Judge can reject a history without returning.
var objections = map[string]func(t *testing.T){
	"panic": func(*testing.T) { panic(objection) },
	"Error": func(t *testing.T) { t.Error(objection) },
	"Fatal": func(t *testing.T) { t.Fatal(objection) },
	"Skip":  func(t *testing.T) { t.Skip(objection) },
}

// objecting is a Judge of a register that objects to a wrong history with the t that it gets then.
func objecting(how string, t func() *testing.T) Config {
	cfg := calm()
	cfg.Seeds = 4
	cfg.Judge = func(h []history.Op) ([]checker.Result, error) {
		results, err := Linearizable(spec.Register[byte](0))(h)
		if checker.Merge(results).Verdict == checker.Violated {
			objections[how](t())
		}
		return []checker.Result{{Property: "own", Verdict: checker.Holds}}, err
	}
	return cfg
}

func fixedT(t *testing.T) func() *testing.T { return func() *testing.T { return t } }

// objectingTests each run a correct register. Their argument is the t of an outer test.
var objectingTests = map[string]func(outer, t *testing.T, how string){
	"test":  func(_, t *testing.T, how string) { Run(t, objecting(how, fixedT(t)), serve(durable)) },
	"outer": func(outer, t *testing.T, how string) { Run(t, objecting(how, fixedT(outer)), serve(durable)) },
	"seed":  func(_, t *testing.T, how string) { runWithTOfSeed(t, how, false) },

	"parallel-seeds":       func(_, t *testing.T, how string) { runInParallel(t, objecting(how, fixedT(t))) },
	"parallel-seeds-outer": func(outer, t *testing.T, how string) { runInParallel(t, objecting(how, fixedT(outer))) },
	"parallel-seeds-seed":  func(_, t *testing.T, how string) { runWithTOfSeed(t, how, true) },

	"Check": func(_, t *testing.T, how string) {
		Check(t, objecting(how, fixedT(t)), func(w *sim.World) { serve(durable)(t, w) })
	},
}

func runInParallel(t *testing.T, cfg Config) {
	cfg.Parallel = true
	Run(t, cfg, serve(durable))
}

func runWithTOfSeed(t *testing.T, how string, parallel bool) {
	var latest atomic.Pointer[testing.T]
	cfg := objecting(how, latest.Load)
	cfg.Parallel = parallel
	Run(t, cfg, func(t *testing.T, w *sim.World) {
		latest.Store(t)
		serve(durable)(t, w)
	})
}

func init() {
	properties["objecting"] = func(outer *testing.T) {
		if os.Getenv("SIMTEST_PARALLEL") != "" {
			outer.Parallel()
		}
		for name, test := range objectingTests {
			for how := range objections {
				outer.Run(name+"-"+how, func(t *testing.T) { test(outer, t, how) })
			}
		}
	}
	properties["objecting in parallel subtests"] = func(outer *testing.T) {
		for name, test := range objectingTests {
			for how := range objections {
				outer.Run(name+"-"+how, func(t *testing.T) {
					t.Parallel()
					test(outer, t, how)
				})
			}
		}
	}
	properties["useless in a parallel subtest"] = func(outer *testing.T) {
		outer.Run("inner", func(t *testing.T) {
			t.Parallel()
			Run(t, calm(), func(_ *testing.T, w *sim.World) {
				w.AddServer(durable)
				w.AddClient(sim.Go(func(p *sim.Proc) { request(p, ask{Access: spec.Read}) }))
			})
		})
	}
	properties["objecting, then failing"] = func(t *testing.T) {
		Run(t, objecting("Error", fixedT(t)), func(_ *testing.T, w *sim.World) {
			w.AddServer(func() sim.Node { return &memory{value: byte(w.Seed() / 3)} }) // from seed 3 on, it is wrong
			w.AddClient(sim.Go(func(p *sim.Proc) {
				request(p, ask{Access: spec.Read})
				request(p, ask{Access: spec.Write, Value: 7})
				request(p, ask{Access: spec.Read})
			}))
		})
	}
	properties["failing, then objecting"] = func(t *testing.T) {
		t.Error("an earlier error")
		Run(t, objecting("Fatal", fixedT(t)), serve(durable))
		t.Error("a later error")
	}
	systems["panicking when fuzzed"] = system{cfg: objecting("panic", fixedT(nil)), build: serve(durable), fuzz: true}
}

func TestJudgeMayObjectToAFalsifiedHistory(t *testing.T) {
	m, all := newModule(t), len(objectingTests)*len(objections)
	for _, c := range []struct {
		system, env string
		passes      int
	}{
		{"objecting", "", all},
		{"objecting", "SIMTEST_PARALLEL=1", all},
		{"objecting in parallel subtests", "", all},
		{"panicking when fuzzed", "", 1},
	} {
		for _, verbose := range []bool{true, false} {
			m.flags = []string{fmt.Sprint("-test.v=", verbose), "-test.parallel=4"}
			output := m.passes(t, c.system, c.env+" RAPID_CHECKS=4")
			skipped := strings.Contains(output, "--- SKIP: TestInChild") && !systems[c.system].fuzz
			if strings.Count(output, "checked     own;") != c.passes || skipped || strings.Contains(output, objection) {
				t.Errorf("%s %s: want %d silent passes, got\n%s", c.system, c.env, c.passes, output)
			}
		}
	}
}

func TestOurCheckersNeedAWitnessInAParallelSubtest(t *testing.T) {
	newModule(t).fails(t, "useless in a parallel subtest", "", "the checker could not have failed")
}

func TestRealFailureIsNotMuted(t *testing.T) {
	m := newModule(t)
	m.fails(t, "objecting, then failing", "SIM_SHRINK=0", objection, "--- PASS: TestInChild/seed-2", "--- FAIL: TestInChild/seed-3")
	if output := m.fails(t, "failing, then objecting", "", "an earlier error", "a later error"); strings.Contains(output, objection) {
		t.Errorf("a falsified history is reported:\n%s", output)
	}
}
