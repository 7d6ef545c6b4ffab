//go:build explaineval && unix

// Command worker scores one run for explaineval, which builds it over the merged sources. It reads a
// score.Job from standard input and prints a score.Result.
package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"runtime/debug"
	"syscall"
	"time"

	"distsim/.ci/explaineval/score"
	"distsim/faults"
	"distsim/internal/atomicfile"
	"distsim/internal/explain/counterfactual"
	"distsim/internal/report/analysis"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/scenarios"
	"distsim/sim/simtest"
	"distsim/testdata/bugswitch"
)

func main() {
	if err := serve(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

type worker struct {
	score.Job
	scenario *scenarios.Scenario // nil for a fixture
	subject  reduce.Subject
	options  analysis.Options
	log      bytes.Buffer
}

func serve() error {
	w := &worker{}
	if err := json.NewDecoder(os.Stdin).Decode(&w.Job); err != nil {
		return err
	}
	bugswitch.Bug = w.Number
	var ok bool
	if w.subject, w.options, ok = simtest.Fixture(w.Scenario); !ok {
		if w.scenario, ok = scenarios.Find(scenarios.All(), w.Scenario); !ok {
			return fmt.Errorf("there is no scenario or fixture %s", w.Scenario)
		}
		w.subject = w.scenario.Subject()
	}
	w.options.Budget.Effort = reduce.DefaultEffort
	usual := debug.SetGCPercent(400) // as simctl does while it shrinks
	c, err := w.counterexample()
	if err != nil {
		return err
	}
	debug.SetGCPercent(usual)
	result, err := w.score(c)
	if err != nil {
		return err
	}
	return json.NewEncoder(os.Stdout).Encode(result)
}

func (w *worker) score(c *counterexample) (r score.Result, err error) {
	if c.Problem != "" {
		return score.Result{Problem: c.Problem}, nil
	}
	r = score.Baselines(c.Steps)
	w.options.Property = c.Property
	f, err := w.explain(c)
	if err != nil {
		return r, err
	}
	r.Ranking = w.rank(c, f)
	if !w.Verbose {
		return r, nil
	}
	fmt.Fprintf(&w.log, "\n=== %s; patched: %v\n%d of %d steps are faulty:\n", c.Property, w.Funcs, r.Faulty, r.Steps)
	for _, s := range c.Steps {
		if s.Faulty {
			fmt.Fprintf(&w.log, "  record %d  %v  %s  %s  decisive: %t\n", s.Record, time.Duration(s.At), s.Node, s.Type, s.Decisive)
		}
	}
	return r, atomicfile.Write(w.Files+".txt", w.log.Bytes(), 0o666)
}

// explain returns the run with its records, and an explanation without a ranking. That is empty unless
// the job asks for it.
func (w *worker) explain(c *counterexample) (*analysis.Failure, error) {
	small, err := w.subject.Run(c.plan, run.Options{Records: true})
	if err != nil || !w.Explain {
		return &analysis.Failure{Small: small, Why: &counterfactual.Explanation{}}, err
	}
	o := w.options
	o.Shrink, o.Explain, o.TextOnly = analysis.AsItIs, true, true
	f, err := analysis.Run(w.subject, small, o)
	if err != nil {
		return nil, err
	}
	return f, f.Why.WriteText(&w.log, 0)
}

// rank adds a ranking to the explanation, as analysis.Options.Rank does, and scores the result.
func (w *worker) rank(c *counterexample, f *analysis.Failure) score.Ranking {
	start := cpuTime()
	o := counterfactual.RankOptions{Budget: w.options.Budget.Later, Shown: f.Why.Shown(f.Small.Trace)}
	f.Why.SetUnusual(counterfactual.Rank(w.asInAHunt(), f.Small, w.options.Property, o))
	spent := cpuTime() - start
	r := score.Of(f.Why, f.Small.Trace, c.Steps)
	r.CPU = spent
	fmt.Fprintf(&w.log, "\n=== place of the first faulty step: %d\n", r.Place)
	if u := f.Why.Unusual; u != nil {
		fmt.Fprint(&w.log, f.Why.Hints(0), u.Text(0), "records:")
		for _, s := range u.Steps {
			fmt.Fprint(&w.log, " ", s.Record)
		}
		fmt.Fprintln(&w.log)
	}
	return r
}

// asInAHunt is the subject whose other seeds, if it is a scenario, have the faults of a hunt.
func (w *worker) asInAHunt() reduce.Subject {
	s := w.subject
	s.Run = func(plan faults.Plan, o run.Options) (*run.Result, error) {
		o.Thorough = w.scenario != nil
		return w.subject.Run(plan, o)
	}
	return s
}

func cpuTime() time.Duration {
	var u syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &u) // fails only for bad arguments
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}
