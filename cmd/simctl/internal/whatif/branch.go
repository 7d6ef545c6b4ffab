// Package whatif repeats a run with a change that is written in a few words.
//
// [Start] returns the first run's Branch, [Branch.With] applies a change such as "fault 1 for 100ms", and [Branch.Run] runs it.
//
// Lessons write their experiments this way, and the site keeps them in its links. Each change is an
// edit of the plan, so the changed run can be saved and replayed like any other. docs/reference/simctl.md
// lists the changes.
//
// Contents: branch.go a run and how it came about · change.go faults, parameters and futures ·
// message.go single messages · hands.go moves made by hand · explain.go the causes of a failure.
package whatif

import (
	"fmt"
	"slices"
	"strings"

	"distsim/faults"
	"distsim/internal/plan/planfile"
	"distsim/scenarios"
	"distsim/sim/history/ops"
)

// MaxRecords is the size of the largest run whose records are kept: WebAssembly has 4 GiB at most.
const MaxRecords = 1_000_000

// Origin names an unchanged run.
type Origin struct {
	Scenario string   `json:"scenario"`
	Seed     uint64   `json:"seed,string"` // JavaScript's numbers have 53 bits
	Set      []string `json:"set"`         // NAME=VALUE
}

// Path names any run: an unchanged one, and the changes made to it in order.
type Path struct {
	Origin
	Changes []string `json:"changes"`
}

// Branch is a plan that a Path leads to. It is not safe for concurrent use.
type Branch struct {
	Path     Path
	Scenario *scenarios.Scenario

	all     []*scenarios.Scenario
	plan    faults.Plan
	edited  bool           // its faults are no longer those of the scenario
	run     *scenarios.Run // nil until it is needed
	played  []played       // the moves at the end of the path, in the order of their times
	display bool
}

// Start executes an unchanged run.
func Start(all []*scenarios.Scenario, o Origin) (*Branch, error) { return start(all, o, false) }

// StartDisplayed is Start for runs that also record what the player draws.
func StartDisplayed(all []*scenarios.Scenario, o Origin) (*Branch, error) { return start(all, o, true) }

func start(all []*scenarios.Scenario, o Origin, display bool) (*Branch, error) {
	b := &Branch{Path: Path{Origin: o}, all: all, display: display, plan: faults.Plan{Seed: o.Seed}}
	if err := b.switchTo(o.Scenario); err != nil {
		return nil, err
	}
	for _, setting := range o.Set {
		if err := b.set(setting); err != nil {
			return nil, err
		}
	}
	return b.begin()
}

// StartPlan is StartDisplayed for a given plan. Its changes cannot name another scenario.
func StartPlan(s *scenarios.Scenario, plan faults.Plan) (*Branch, error) {
	if s.Elsewhere != nil {
		s = standIn(*s, plan.Params)
	}
	origin := Origin{Scenario: s.Name, Seed: plan.Seed}
	b := &Branch{Path: Path{Origin: origin}, Scenario: s, plan: plan, edited: plan.Faults != nil, display: true}
	return b.begin()
}

// standIn adds what moves need to know of a system in another process: whether its plans may list operations.
func standIn(s scenarios.Scenario, params []faults.Param) *scenarios.Scenario {
	s.Declare = func(scenarios.Values) scenarios.Declaration { return scenarios.Declaration{} }
	s.Operations = ops.Vocabulary{}
	listed := faults.Plan{Version: faults.Version, Params: params, Faults: []faults.Entry{}, Workload: &faults.Workload{}}
	if _, err := s.Run(listed, scenarios.Options{MaxRecords: 1}); err == nil {
		s.Operations = planfile.Verbatim(s.Name)
	}
	return &s
}

// begin runs the plan, and replaces it by the one that lists the faults.
func (b *Branch) begin() (*Branch, error) {
	run, err := b.Run()
	if err != nil {
		return nil, err
	}
	b.plan = run.Plan.Clone()
	return b, nil
}

// With is the branch with one more change. Errors quote the change.
func (b *Branch) With(change string) (*Branch, error) {
	words := strings.Fields(change)
	change = strings.Join(words, " ")
	next := *b
	next.plan, next.run, next.played = b.plan.Clone(), nil, nil
	next.Path.Changes = append(slices.Clip(b.Path.Changes), change)
	if err := next.change(b, words); err != nil {
		return nil, fmt.Errorf("%q: %w", change, err)
	}
	return &next, nil
}

// Plan is a copy of the branch's plan.
func (b *Branch) Plan() faults.Plan { return b.plan.Clone() }

// Run executes the plan with records, once.
func (b *Branch) Run() (*scenarios.Run, error) {
	if b.run != nil {
		return b.run, nil
	}
	run, err := b.Scenario.Run(b.Plan(), scenarios.Options{Records: true, Display: b.display, MaxRecords: MaxRecords})
	if err != nil {
		return nil, err
	}
	if run.Result.Limited {
		return nil, fmt.Errorf("the run has more than %d records; choose fewer operations or nodes", MaxRecords)
	}
	b.run = run
	return run, nil
}
