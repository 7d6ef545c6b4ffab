package engine

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/describe/story"
	"distsim/internal/evidence"
	"distsim/internal/plan/planerr"
	"distsim/internal/resources/hanglimit"
	"distsim/internal/run"
	"distsim/internal/self"
	"distsim/sim"
	"distsim/sim/history"
)

// Report is the verdict on one run, as `simctl run --json` prints it.
type Report struct {
	Scenario    string           `json:"scenario"`
	Seed        uint64           `json:"seed"`
	Params      Values           `json:"params"`
	Verdict     string           `json:"verdict"` // holds, violated, stalled or unknown
	Properties  []PropertyReport `json:"properties"`
	AsDeclared  *bool            `json:"as_declared"` // null: the plan lies outside the fault model, or undecided
	Events      uint64           `json:"events"`
	VirtualNS   int64            `json:"virtual_ns"`
	TraceHash   string           `json:"trace_hash"` // 16 hex digits
	History     Counts           `json:"history"`
	CutShort    *CutShort        `json:"cut_short,omitempty"` // nil: the clients asked all they were to
	Phases      []Phase          `json:"phases"`
	Liveness    *LivenessReport  `json:"liveness,omitempty"`
	Measures    []Measured       `json:"measures,omitempty"`
	Replay      string           `json:"replay"`
	OutsideOf   string           `json:"outside_model,omitempty"` // why the plan lies outside the fault model
	Fingerprint uint64           `json:"-"`

	Stories []*story.Story `json:"stories,omitempty"` // the run in a few steps, for each broken property; the first matters most

	Unapplied      []Unapplied `json:"unapplied,omitempty"`       // what the plan lists and the run was not touched by
	DrawnUnapplied int         `json:"drawn_unapplied,omitempty"` // how many of the faults that the seed drew found nobody

	Coverage *run.Coverage `json:"coverage,omitempty"` // what the run has exercised

	headline string // the property of the run's; a caller may have removed it
}

// PropertyReport is the verdict on one property.
type PropertyReport struct {
	Name     string   `json:"name"`
	Declared string   `json:"declared"`
	Verdict  string   `json:"verdict"`
	AtNS     int64    `json:"at_ns"` // when it was found violated; 0 otherwise
	Nodes    []string `json:"nodes"`
	Detail   string   `json:"detail"`

	Cycle   story.Cycle `json:"cycle,omitempty"`   // of transactions, if the violation is one
	Vacuous bool        `json:"vacuous,omitempty"` // it holds, but no operation has exercised it
	Stack   string      `json:"stack,omitempty"`   // of the guests that have failed or wait

	promise   Promise
	verdict   checker.Verdict
	Violation sim.Violation `json:"-"`
	Ops       []history.Op  `json:"-"` // the operations a history verdict names

	Evidence evidence.Evidence `json:"-"` // for simctl; it is not part of the API
}

// Counts are the operations of a history by outcome.
type Counts struct {
	Ops     int `json:"ops"`
	OK      int `json:"ok"`
	Failed  int `json:"failed"`
	Unknown int `json:"unknown"`
}

// CutShort is a workload that was not done when the run ended.
type CutShort struct {
	Asked int `json:"asked"` // operations, by the parameters or the plan
	Begun int `json:"begun"` // of those
}

// Phase is a stretch of a run: chaos, core, quiet.
type Phase struct {
	Name   string `json:"name"`
	FromNS int64  `json:"from_ns"`
	ToNS   int64  `json:"to_ns"`
}

// MarshalJSON prints parameters as an object, in the scenario's order.
func (v Values) MarshalJSON() ([]byte, error) {
	out := []byte{'{'}
	for i, x := range v {
		if i > 0 {
			out = append(out, ',')
		}
		name, err := json.Marshal(x.Name)
		if err != nil {
			return nil, err
		}
		text, err := json.Marshal(x.Text)
		if err != nil {
			return nil, err
		}
		out = append(append(append(out, name...), ':'), text...)
	}
	return append(out, '}'), nil
}

// Violated finds the violated property that the report is about; see [run.Result.Headline].
func (r *Report) Violated() (PropertyReport, bool) {
	if i := slices.IndexFunc(r.Properties, func(p PropertyReport) bool { return p.Name == r.headline && p.verdict.Broken() }); i >= 0 {
		return r.Properties[i], true
	}
	for _, p := range r.Properties {
		if p.Undeclared() {
			return p, true
		}
	}
	for _, p := range r.Properties {
		if p.verdict.Broken() {
			return p, true
		}
	}
	return PropertyReport{}, false
}

// Undeclared reports a violation, or a stall, of a property that must hold.
func (p PropertyReport) Undeclared() bool { return p.verdict.Broken() && p.promise == Holds }

// IsViolated reports whether the property was violated, or stalled.
func (p PropertyReport) IsViolated() bool { return p.verdict.Broken() }

// Exit is the exit code a single run deserves.
func (r *Report) Exit() int {
	switch {
	case r.AsDeclared != nil && *r.AsDeclared:
		return 0
	case r.undecided():
		return 3
	case r.overTime():
		return 2
	case r.Verdict == "violated" || r.Verdict == "stalled" || r.AsDeclared != nil:
		return 1
	case r.Verdict == "unknown":
		return 3
	default:
		return 0
	}
}

// overTime reports whether a step has reached its limit of time, and no other property is violated that must hold.
func (r *Report) overTime() (reached bool) {
	for _, p := range r.Properties {
		if hanglimit.Reached(p.Name, p.Detail) {
			reached = true
		} else if p.verdict.Broken() && p.promise == Holds {
			return false
		}
	}
	return reached
}

// undecided reports that nobody knows whether the outcome is as declared, for want of a
// verdict; whatever else was violated was declared.
func (r *Report) undecided() bool { return r.AsDeclared == nil && r.OutsideOf == "" }

// whyUndecided is the detail of the first property without a verdict.
func (r *Report) whyUndecided() string {
	for _, p := range r.Properties {
		if p.verdict == checker.Unknown {
			return p.Name + ": " + p.Detail
		}
	}
	return ""
}

// reportOf is the report on a finished run.
func reportOf(r *run.Result) *Report {
	out := &Report{
		Scenario: r.Plan.Scenario, Seed: r.Plan.Seed, Params: Values(paramsOf(r.Plan.Params)), Verdict: r.Verdict().String(),
		Events: r.Events, VirtualNS: int64(r.End), TraceHash: hex16(r.Hash), Fingerprint: r.Trace.Fingerprint,
		History: Counts(r.History), Liveness: livenessOf(r.Liveness), Measures: measuresOf(r.Measures),
		Unapplied: unappliedOf(r.Unapplied), DrawnUnapplied: r.DrawnUnapplied, Coverage: coverageOf(r.Coverage),
	}
	if f := r.Headline(); f != nil {
		out.headline = f.Property
	}
	for _, p := range r.Phases {
		out.Phases = append(out.Phases, Phase{p.Name, int64(p.From), int64(p.To)})
	}
	out.Properties = slices.Grow(out.Properties, len(r.Properties))
	for i := range r.Properties {
		out.Properties = append(out.Properties, propertyReport(&r.Properties[i]))
		if f := r.Properties[i].Finding; f != nil && r.Evidence().Stacks && !ofSimulator(f.Stack) {
			out.Properties[i].Stack = f.Stack
		}
	}
	if c := r.CutShort; c != nil {
		out.CutShort = &CutShort{Asked: c.Asked, Begun: c.Begun}
	}
	if r.OutsideModel != nil {
		out.OutsideOf = r.OutsideModel.Error()
	} else if yes, decided := run.AsDeclared(r.Properties); decided {
		out.AsDeclared = &yes
	}
	return out
}

// ofSimulator reports whether a stack is that of a handler or a checker, whose addresses differ between equal runs.
func ofSimulator(stack string) bool { return strings.Contains(stack, self.Prefix+"sim.(*World).") }

func propertyReport(p *run.Property) PropertyReport {
	out := PropertyReport{Name: p.Name, Declared: p.Promise.String(), Verdict: p.Verdict.String(), Nodes: []string{},
		Vacuous: p.Vacuous, promise: Promise(p.Promise), verdict: p.Verdict}
	if f := p.Finding; f != nil {
		out.Detail, out.Nodes, out.Ops = f.Detail, nodeNames(f.Nodes), f.Ops
		out.Evidence = f.Evidence
		out.Cycle = story.CycleOf(f.Ops, f.Cycle)
		if f.Ops == nil && f.Seq != 0 {
			out.Violation = f.Violation
		}
		if f.Seq != 0 { // otherwise the history as a whole was judged
			out.AtNS = int64(f.At)
		}
	}
	return out
}

func nodeNames(ids []sim.NodeID) []string {
	out := make([]string, len(ids))
	for i, id := range ids {
		out[i] = id.String()
	}
	return out
}

// Unapplied is a part of a plan that its run was not touched by, and why.
type Unapplied struct {
	Key    string `json:"key"`    // of the plan: faults, overrides, workload or reseed
	Number int    `json:"number"` // in that list, from 1
	What   string `json:"what"`   // the part, nearly as a plan spells it
	Why    string `json:"why"`

	text string
}

// String is all of it in one line.
func (u Unapplied) String() string { return u.text }

func unappliedOf(list []planerr.Unapplied) []Unapplied {
	var out []Unapplied
	for _, u := range list {
		out = append(out, Unapplied{u.Key, u.Index + 1, u.What, u.Why, u.String()})
	}
	return out
}

// coverageOf is a run's as JSON has it: with lists that are empty, not null.
func coverageOf(c *run.Coverage) *run.Coverage {
	if c == nil {
		return nil
	}
	out := noCoverage()
	out.Add(c)
	out.Lacking = c.Lacking
	return &out
}

// noCoverage is that of no run.
func noCoverage() run.Coverage {
	return run.Coverage{Faults: []faults.Tally{}, Marks: []run.Mark{}}
}

func hex16(h uint64) string { return fmt.Sprintf("%016x", h) }
