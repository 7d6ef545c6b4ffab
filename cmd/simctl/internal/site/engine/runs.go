package engine

import (
	"fmt"
	"slices"
	"time"

	"distsim/cmd/simctl/internal/whatif"
	"distsim/faults"
	"distsim/internal/explain/account"
	"distsim/internal/explain/outline"
	"distsim/internal/plan/planfile"
	"distsim/internal/report/page"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/scenarios"
	"distsim/sim"
)

const (
	mostChanges = 100 // of one run
	cached      = 4   // runs, each with all its records
)

// outcome is a run as the site shows it.
type outcome struct {
	Scenario string            `json:"scenario"`
	Verdict  string            `json:"verdict"`
	Hash     string            `json:"hash"`
	Packed   []byte            `json:"packed"`
	Plan     string            `json:"plan"` // in YAML
	Params   map[string]string `json:"params"`
	Faults   []fault           `json:"faults"`
	Notes    []string          `json:"notes"`              // why the verdict may prove less than it seems to
	Untested []string          `json:"untested,omitempty"` // properties that no operation could have violated
	Source   string            `json:"source,omitempty"`   // the line of a panic or a hang, as a sentence
	Hands    *hands            `json:"hands"`
	PartsNS  *sim.Time         `json:"parts_ns,omitempty"` // from the run beside it; nil: never
}

// fault is one of the plan, with its times as changes write them.
type fault struct {
	Text string `json:"text"`
	At   string `json:"at"`  // "": after an event
	For  string `json:"for"` // "": until the chaos ends
}

// branch follows a path, from the longest beginning of it that is cached.
func (e *Engine) branch(p whatif.Path) (b *whatif.Branch, err error) {
	n := len(p.Changes)
	switch i := slices.IndexFunc(e.recent, func(b *whatif.Branch) bool { return same(b.Path, p) }); {
	case n > mostChanges:
		return nil, fmt.Errorf("a run can have %d changes here; save its plan and edit that", mostChanges)
	case i >= 0:
		b = e.recent[i]
		e.recent = slices.Delete(e.recent, i, i+1)
	case n == 0:
		b, err = e.follow(p, nil)
	default:
		if b, err = e.branch(whatif.Path{Origin: p.Origin, Changes: p.Changes[:n-1]}); err == nil {
			b, err = e.follow(p, b)
		}
	}
	if err != nil {
		return nil, err
	}
	e.recent = append(slices.Delete(e.recent, 0, max(0, len(e.recent)+1-cached)), b)
	return b, nil
}

func (e *Engine) follow(p whatif.Path, parent *whatif.Branch) (*whatif.Branch, error) {
	switch {
	case e.Follow != nil:
		return e.Follow(p, parent)
	case parent == nil:
		return whatif.StartDisplayed(e.Scenarios, p.Origin)
	}
	return parent.With(p.Changes[len(p.Changes)-1])
}

func same(a, b whatif.Path) bool {
	return a.Scenario == b.Scenario && a.Seed == b.Seed && slices.Equal(a.Set, b.Set) && slices.Equal(a.Changes, b.Changes)
}

func (e *Engine) execute(p whatif.Path) (*scenarios.Run, error) {
	b, err := e.branch(p)
	if err != nil {
		return nil, err
	}
	return b.Run()
}

// run executes one, and compares it with another unless that is nil.
func (e *Engine) run(p whatif.Path, beside *whatif.Path) (*outcome, error) {
	run, err := e.execute(p)
	if err != nil {
		return nil, err
	}
	o, err := describe(e.page(p, run.Result))
	if err != nil {
		return nil, err
	}
	o.Hands, err = e.hands(p)
	if err != nil || beside == nil {
		return o, err
	}
	other, err := e.execute(*beside)
	if err != nil {
		return nil, err
	}
	o.PartsNS = parting(other.Result.Trace, run.Result.Trace)
	return o, nil
}

// page has the outline and the steps of a failing run. A quiet cluster of Scenarios gets neither: most of its steps are
// heartbeats, and its faults are the visitor's own moves.
func (e *Engine) page(p whatif.Path, r *run.Result) page.Run {
	shown := page.Run{Title: fmt.Sprintf("%s, seed %d", r.Plan.Scenario, r.Plan.Seed), Result: r}
	b, err := e.branch(p)
	if err != nil || e.Follow == nil && slices.Contains(p.Changes, "quiet") {
		return shown
	}
	subject, property := b.Scenario.Subject(), reduce.Broken(r, nil)
	shown.Account = account.Of(subject.Run, r, property)
	if told := outline.Of(subject, r, property, outline.Options{}); told != nil {
		shown.Stories = outline.First(told, r.Stories())
	}
	return shown
}

func describe(shown page.Run) (*outcome, error) {
	r := shown.Result
	packed, err := page.Pack(shown)
	if err != nil {
		return nil, err
	}
	plan, err := planfile.Encode(r.Recorded())
	if err != nil {
		return nil, err
	}
	o := &outcome{Scenario: r.Plan.Scenario, Verdict: r.Verdict().String(), Hash: fmt.Sprintf("%016x", r.Hash),
		Packed: packed, Plan: string(plan), Params: map[string]string{}, Faults: []fault{}, Notes: []string{}}
	for _, p := range r.Plan.Params {
		o.Params[p.Name] = p.Value
	}
	for _, entry := range r.Plan.Faults {
		o.Faults = append(o.Faults, faultOf(entry))
	}
	for _, p := range r.Properties {
		if p.Vacuous {
			o.Untested = append(o.Untested, p.Name)
		}
	}
	for i := range r.Findings {
		if place := page.Source(r, &r.Findings[i]); place != "" && o.Source == "" {
			o.Source = fmt.Sprintf("The %s is in %s.", r.Findings[i].Property, place)
		}
	}
	if r.OutsideModel != nil {
		o.Notes = append(o.Notes, fmt.Sprintf("This run is outside the scenario's fault model: %v.", r.OutsideModel))
	}
	for _, u := range r.Unapplied {
		o.Notes = append(o.Notes, fmt.Sprintf("No effect: %s: %s.", u.What, u.Why))
	}
	return o, nil
}

func faultOf(e faults.Entry) fault {
	f := fault{Text: e.Fault.String(), At: time.Duration(e.At).String()}
	if e.After.Subject != 0 {
		f.Text, f.At = f.Text+" after "+e.After.String(), ""
	}
	if e.Moment.Of != 0 {
		f.Text += " when " + e.Moment.String()
	}
	if e.For > 0 {
		f.For = e.For.String()
	}
	return f
}

// parting is the first instant at which two runs differ; nil if they do not.
func parting(a, b *sim.Trace) (at *sim.Time) {
	d := sim.Diverge(a, b)
	for _, r := range []*sim.Record{d.A, d.B} {
		if r != nil && (at == nil || r.At < *at) {
			at = new(r.At)
		}
	}
	return at
}

// name is what changes call the message that a record sends.
func (e *Engine) name(p whatif.Path, record uint64) (string, error) {
	run, err := e.execute(p)
	if err != nil {
		return "", err
	}
	send := run.Result.Trace.At(record)
	if send == nil || send.Kind != sim.KindSend {
		return "", fmt.Errorf("record %d sends no message", record)
	}
	return whatif.Name(run.Result.Trace, send), nil
}
