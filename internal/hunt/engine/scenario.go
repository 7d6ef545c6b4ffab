// Package engine runs scenarios: single runs, hunts over many seeds, experiments that vary a
// parameter, and exhaustive searches. It knows no scenario itself. Programs use it through the
// aliases in package [distsim/scenarios].
//
// A scenario declares, as a function of its parameters, for each property
// whether it holds, is violated always or is violated sometimes; what is not
// declared must hold. A run that turns out otherwise is a finding.
package engine

import (
	"slices"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/doubt"
	"distsim/internal/explain/counterfactual"
	"distsim/internal/hunt"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// Scenario is a named, parameterised set-up. Name, Declare, Config and Build are needed; the
// rest may be left out.
type Scenario struct {
	accepted doubt.Accepted // by the user of a hunt

	Name     string
	Shows    string   // one line: what a run lets you see
	Problems []string // of Problems(): the ones it demonstrates, broken or fixed
	Twin     string   // the scenario that shows the fix of this one, or what this one fixes
	Params   []Param

	// Validate checks parameters against each other; nil means any will do.
	Validate func(Values) error

	// Declare says what is promised for these parameters.
	Declare func(Values) Declaration

	// Budget is how many steps a search of a checker may take before it leaves a run undecided,
	// if more than the checker's own; 0: no more.
	Budget checker.Budget

	// Hang is for how long a run may stand still, in wall time; see run.Options.
	Hang time.Duration

	// Config is the world without its nodes; nil: the zero value.
	Config func(Values) sim.Config

	// Build adds servers, clients and invariants.
	Build func(*Build)

	// Operations are those that a plan may list for the clients, which get them from
	// Build.Operations; nil: the key-value store's; empty: none.
	Operations ops.Vocabulary

	// CheckOperation says why no client can ask a listed operation with these parameters;
	// nil: any will do.
	CheckOperation func(Values, ops.Operation) error

	// NeverChosen reports an operation that correct clients never choose, and that the guarantees do not
	// cover; nil: there is none. Shrinking a run that has one keeps the clients' own code.
	NeverChosen func(ops.Operation) bool

	// Script is the faults of a run when the plan does not list any; nil, or nil as
	// its answer, draws them from the seed, within the declared fault model.
	Script func(Values, uint64) []faults.Entry

	// Vary makes `simctl run` an experiment over many runs; nil: one run.
	Vary *Vary

	// Cases makes `simctl run` go through every case of a small system; nil: one run.
	Cases *Cases

	// Weaker lists the guarantees of the protocol that `simctl weaken` takes away, beside those of
	// the world; nil: none. Tolerates names those of the world that the system does without.
	Weaker    func(Values) []Weakening
	Tolerates []string

	// Judge checks the history of a finished run; nil: Build has said by whom (JudgeBy), or
	// invariants are enough.
	Judge func(Values, *sim.World) ([]checker.Result, error)

	// Setup builds a client that prepares the servers, before any fault and any other client; nil: none. See run.System.Setup.
	Setup func(Values) sim.Node

	// Audit builds a client that reads the final state once all faults have healed; nil: none. See run.System.Audit.
	Audit func(Values) sim.Node

	// Elsewhere executes plans in another process, which alone has the system with its
	// parameters and declarations: only Name counts beside it. nil: this one.
	Elsewhere func(faults.Plan, run.Options) (*run.Result, error)

	// SizesElsewhere are the smaller parameters that the other process offers for shrinking; nil: none.
	SizesElsewhere reduce.Sizes

	// RankElsewhere finds the unusual steps of a failure in the other process; see analysis.Options.
	RankElsewhere func(*run.Result, string, counterfactual.RankOptions) *counterfactual.Unusual

	// Test is set, beside Elsewhere, for a test that simctl runs. It is not part of the API.
	Test hunt.Test

	scripted *Scenario // of which this is a copy for a black-box run; nil: none
}

// Build is what a scenario's Build gets to work with.
type Build struct {
	World    *sim.World
	Values   Values
	Workload *faults.Workload // nil: drawn
	MinChaos time.Duration    // of the plan: until then a user may add requests by hand

	measures []measure
	judge    func() ([]checker.Result, error)
	prepared func() []history.Op // see run.Setup
	asked    int                 // operations, by
	askers   int                 // the first so many clients
	rest     *run.Rest
	probes   func() []run.Mark
}

// ComesToRest states what the system has finished soon after its clients: the property comes-to-rest.
func (b *Build) ComesToRest(r run.Rest) { b.rest = &r }

// Probes adds coverage points to the reports of hunts. Unlike those of env.Reached, they are no records
// of the trace: count is called when the run is over.
func (b *Build) Probes(count func() []run.Mark) { b.probes = count }

// Asks says how many operations the clients added so far ask in all. Then a run that
// ends before they have is reported as cut short.
func (b *Build) Asks(n int) { b.asked, b.askers = n, len(b.World.Clients()) }

// JudgeBy is for a scenario without a Judge, whose judge needs more than the world: it
// checks the history of the finished run with what Build has put aside.
func (b *Build) JudgeBy(judge func() ([]checker.Result, error)) { b.judge = judge }

// PrepareBy is for a checker that does not take the history as the clients recorded it: prepare
// returns the operations that it checks, which exported histories then contain.
func (b *Build) PrepareBy(prepare func() []history.Op) { b.prepared = prepare }

// Promise is what is declared about a property.
type Promise uint8

const (
	Holds          Promise = iota // in every run
	AlwaysFails                   // violated in every run with the scenario's own faults and operations
	SometimesFails                // violated in some runs of a hunt
	Open                          // nothing: it may be violated, in however many runs
)

var promises = [...]string{"holds", "violated always", "violated sometimes", "may be violated"}

// String prints the promise as reports spell it.
func (p Promise) String() string { return promises[p] }

// Declaration is what a scenario says about its runs.
type Declaration struct {
	Model      faults.Model
	Properties []Declared    // those that matter most first; invariants not listed must hold
	Least      time.Duration // how long a run lasts at least, even when the clients are done
	Chaos      time.Duration // how long faults may strike
	Quiet      time.Duration // how long the healed system has to finish its work
	Settle     time.Duration // how long the last audit waits for late effects; see run.System.Settle
	Live       *Liveness     // what progress is promised once faults stop; nil: none

	// Marks are the situations that the servers and clients have a name for (env.Reached), and
	// come to in some runs: a report says which of them no run has come to.
	Marks []string

	// Outages makes some runs of a hunt lose one type of message for longer than any timeout; nil: none.
	Outages *run.Outages

	// Demand is what a hunt must have exercised; one that has not is inconclusive.
	Demand []run.Demand

	// Accept names the doubts that do not keep a hunt from passing; see docs/reference/runs.md#doubts.
	Accept []string

	// AllowNoSuccess lets the runs of a hunt pass although no operation succeeds in any of them, as in a
	// staged run whose only write is never acknowledged. It accepts the same doubts as simtest.Config.AllowNoSuccess.
	AllowNoSuccess bool
}

// Declared is the promise about one property.
type Declared struct {
	Property string
	Promise  Promise
}

// Promise finds what is declared about a property; the default is Holds.
func (d Declaration) Promise(property string) Promise {
	for _, p := range d.Properties {
		if p.Property == property {
			return p.Promise
		}
	}
	return Holds
}

// strongest is the promise about the scenario as a whole.
func (d Declaration) strongest() Promise {
	worst := Holds
	for _, p := range d.Properties {
		worst = worst.or(p.Promise)
	}
	return worst
}

// or is the stronger of two promises, as far as what must be seen in a hunt goes.
func (p Promise) or(other Promise) Promise {
	for _, strong := range []Promise{AlwaysFails, SometimesFails} {
		if p == strong || other == strong {
			return strong
		}
	}
	return Holds
}

// Problems are the problems of distributed systems that scenarios can be about: each
// has a broken and a fixed one.
func Problems() []string {
	return []string{"split-brain", "livelock", "data-inconsistency", "single-writer", "blocking"}
}

// ShownBy lists the problems that some of the scenarios are about, in the order of
// Problems.
func ShownBy(all []*Scenario) []string {
	return slices.DeleteFunc(Problems(), func(problem string) bool { return len(About(all, problem)) == 0 })
}

// About picks the scenarios that show a problem, broken or fixed.
func About(all []*Scenario, problem string) []*Scenario {
	chosen := []*Scenario{}
	for _, s := range all {
		if slices.Contains(s.Problems, problem) {
			chosen = append(chosen, s)
		}
	}
	return chosen
}

// Find looks a scenario up by name.
func Find(all []*Scenario, name string) (*Scenario, bool) {
	for _, s := range all {
		if s.Name == name {
			return s, true
		}
	}
	return nil, false
}

// Names lists the names, in order.
func Names(all []*Scenario) []string {
	out := make([]string, len(all))
	for i, s := range all {
		out[i] = s.Name
	}
	return out
}
