//go:build explaineval && unix

package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"

	"distsim/.ci/explaineval/oracle"
	"distsim/faults"
	"distsim/internal/atomicfile"
	"distsim/internal/hunt/engine"
	"distsim/internal/plan/planfile"
	"distsim/internal/report/analysis"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/scenarios"
	"distsim/sim/history/ops"
)

const maxSeeds = 20_000 // of one hunt

// counterexample is a shrunk failing run with its faulty steps. The cache has it as a JSON file and a plan.
type counterexample struct {
	Problem  string // why there is none
	Property string
	Steps    []oracle.Step
	Hash     uint64 // of the run with those steps

	plan faults.Plan
}

// counterexample takes from the cache what is still valid, and computes the rest.
func (w *worker) counterexample() (*counterexample, error) {
	c := &counterexample{}
	if data, err := os.ReadFile(w.Files + ".json"); err == nil && json.Unmarshal(data, c) == nil && c.Problem != "" {
		return c, nil
	}
	small, err := w.replay(w.Files+".yaml", c)
	if err != nil {
		c = &counterexample{}
		if c.Problem, err = w.huntAndShrink(); err != nil {
			return nil, err
		}
		if c.Problem != "" {
			return c, w.store(c)
		}
		if small, err = w.replay(w.Files+".yaml", c); err != nil {
			return nil, err
		}
	}
	if c.Hash == small.Hash && slices.ContainsFunc(c.Steps, func(s oracle.Step) bool { return s.Decisive }) {
		return c, nil
	}
	judge := reduce.NewJudge(w.subject, small, c.Property)
	seen, _ := judge.Seen(small)
	isCured := func(r *run.Result) bool {
		again, fails := judge.Seen(r)
		return !fails || again.At > seen.At
	}
	c.Hash = small.Hash
	c.Steps, err = oracle.Steps(oracle.Subject{Until: seen.Records, IsCured: isCured, Fields: w.Fields, Closures: w.Closures,
		Run: func(o run.Options) (*run.Result, error) { return w.subject.Run(c.plan, o) }})
	if err != nil {
		return nil, err
	}
	return c, w.store(c)
}

func (w *worker) store(c *counterexample) error {
	data, err := json.Marshal(c)
	if err != nil {
		return err
	}
	return atomicfile.Write(w.Files+".json", data, 0o666)
}

// replay reads a shrunk plan into c and runs it. It is an error if the run no longer fails.
func (w *worker) replay(file string, c *counterexample) (*run.Result, error) {
	var err error
	if c.plan, err = w.readPlan(file); err != nil {
		return nil, err
	}
	if c.plan.Expect == nil || len(c.plan.Expect.Properties) == 0 {
		return nil, fmt.Errorf("%s expects no violation", file)
	}
	c.Property = c.plan.Expect.Properties[0].Name
	r, err := w.subject.Run(c.plan, run.Options{})
	if err != nil {
		return nil, err
	}
	if _, fails := reduce.NewJudge(w.subject, r, c.Property).Seen(r); !fails {
		return nil, fmt.Errorf("%s does not violate %s", file, c.Property)
	}
	return r, nil
}

func (w *worker) readPlan(file string) (faults.Plan, error) {
	data, err := os.ReadFile(file)
	if err != nil {
		return faults.Plan{}, err
	}
	return planfile.DecodeFor(file, data, func(string) ops.Vocabulary {
		if w.scenario == nil {
			return nil
		}
		return w.scenario.Operations
	})
}

// huntAndShrink writes a shrunk plan, or says why there is none.
func (w *worker) huntAndShrink() (problem string, err error) {
	hunt := w.huntScenario
	if w.scenario == nil {
		hunt = w.huntFixture
	}
	o := w.options
	var failed *run.Result
	switch failed, o.Property, err = hunt(); {
	case err != nil:
		return "", err
	case failed == nil:
		return fmt.Sprintf("not found in %d seeds", maxSeeds), nil
	}
	f, err := analysis.Run(w.subject, failed, o)
	if err != nil {
		return "not shrunk: " + err.Error(), nil
	}
	f.Plan.Scenario = w.Scenario
	return "", planfile.Write(w.Files+".yaml", f.Plan)
}

func (w *worker) huntScenario() (failed *run.Result, property string, err error) {
	h := &engine.Hunt{Scenario: w.scenario, From: w.Base, To: w.Base + maxSeeds - 1, Workers: 1, Drawn: w.Drawn, BlackBox: w.BlackBox}
	for _, setting := range w.Set {
		name, text, _ := strings.Cut(setting, "=")
		h.Params = append(h.Params, scenarios.Value{Name: name, Text: text})
	}
	report, err := h.Run(context.Background())
	if err != nil || len(report.Failures) == 0 {
		return nil, "", err
	}
	failed, err = w.subject.Run(report.Failures[0].Plan, run.Options{})
	return failed, report.Failures[0].Property, err
}

func (w *worker) huntFixture() (failed *run.Result, property string, err error) {
	for n := range uint64(maxSeeds) {
		plan := faults.Plan{Version: faults.Version, Seed: w.Base + n}
		if w.Plan != "" {
			if n > 0 {
				return nil, "", fmt.Errorf("%s does not fail", w.Plan)
			}
			if plan, err = w.readPlan(w.Plan); err != nil {
				return nil, "", err
			}
		}
		r, err := w.subject.Run(plan, run.Options{})
		if err != nil {
			return nil, "", err
		}
		if len(r.Findings) > 0 && r.Findings[0].Verdict.Broken() {
			return r, r.Findings[0].Property, nil
		}
	}
	return nil, "", nil
}
