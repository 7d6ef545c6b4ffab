// Package account lists every step of a failing run of handlers, as a model checker prints a counterexample.
// A step is a delivery, a timer, a crash or a restart.
//
// An account depends only on the run, not on how its plan was made. Its texts are for people, and may change.
//
// Contents: account.go the data · index.go what the trace says about each step · faults.go which faults count ·
// rows.go a step in words · once.go the fields that a View repeats · effects.go what it wrote and sent · fold.go idle steps · stall.go a liveness violation ·
// comments.go the steps of a plan's entries · single.go one step · text.go the layout.
package account

import (
	"slices"
	"strings"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/run"
	"distsim/internal/text/english"
)

// Account is a run from the start of its fault phase up to a violation.
type Account struct {
	Size
	Property string `json:"-"` // that is violated

	Rows  []Row    `json:"rows,omitempty"`  // nil: the steps would take more than 150
	Stall *Stall   `json:"stall,omitempty"` // of a liveness violation, or of a run that only repeats itself in the end
	End   Row      `json:"end"`             // the violation
	Notes []string `json:"notes,omitempty"` // sentences

	// FaultRecords has a record for each fault that Size counts: that of its beginning, or of its message or sync.
	FaultRecords []uint64 `json:"fault_records,omitempty"`

	// Comments are for faults.Plan.Comments: they name the steps of the plan's overrides and faults.
	Comments map[string]string `json:"-"`

	index *index // for StepAt
}

// Size is how much happened.
type Size struct {
	Steps      int `json:"steps"`      // of a liveness violation: until the fault phase ends
	Faults     int `json:"faults"`     // including lost, duplicated and late messages, but not what only silences idle nodes
	Operations int `json:"operations"` // that clients began
}

// Row is a step, several idle steps, or another event such as a partition.
type Row struct {
	Step     int    `json:"step,omitempty"`      // from 1; 0: it is no step
	LastStep int    `json:"last_step,omitempty"` // of a row for several
	AtNS     int64  `json:"at_ns"`
	Record   uint64 `json:"record"`
	Node     string `json:"node,omitempty"`
	Text     string `json:"text"` // what happened; a message has its fields

	Notes   []string `json:"notes,omitempty"`   // such as which step sent the message
	Changes []Change `json:"changes,omitempty"` // of a restart: from before the crash
	Effects []string `json:"effects,omitempty"` // writes, messages, log lines and operations, in order

	Fault uint64 `json:"fault,omitempty"` // the record of the plan's fault that it shows
	Times int    `json:"times,omitempty"` // how often it happens, in Stall.Exchange
}

// Change is that of a node's field, or of a part of one, such as peers[n2].match or log[3:5].
type Change struct {
	Field string `json:"field"`
	From  string `json:"from,omitempty"` // "": it was added
	To    string `json:"to,omitempty"`   // "": it was removed
}

// Stall is what a run does instead of making progress.
type Stall struct {
	Rows     []Row `json:"rows,omitempty"` // from the end of the fault phase until the steps only repeat
	States   []Row `json:"states"`         // of the healthy servers at the end, with their fields as Changes
	Exchange []Row `json:"exchange"`       // one of each kind of step that repeats

	// MoreKinds counts those for which Exchange has no room.
	MoreKinds int `json:"more_kinds,omitempty"`
}

// An account lists its steps if they fold into mostRows. It does not try with more than mostSteps.
const (
	mostRows  = 150
	mostSteps = 1500
)

// Of returns the account of a run that violates a property. It runs the plan once more to read the nodes' fields,
// and before that if the run has no records. It returns nil for a run with guests, or if the property holds.
func Of(again func(faults.Plan, run.Options) (*run.Result, error), r *run.Result, property string) *Account {
	if !r.Evidence().Memory || !r.Verdict().Broken() || property == run.HangProperty {
		return nil
	}
	if len(r.Trace.Records()) == 0 {
		var err error
		if r, err = again(r.Plan, run.Options{Records: true}); err != nil {
			return nil
		}
	}
	i := slices.IndexFunc(r.Findings, func(f run.Finding) bool { return f.Property == property && f.Verdict != checker.Unknown })
	if i < 0 {
		return nil
	}
	x := newIndex(r, &r.Findings[i])
	stall := x.findStall()
	a := &Account{Property: property, End: x.violation(), index: x}
	unread := x.readValues(again, stall)
	counts, records := x.countFaults()
	a.FaultRecords = records
	a.Size = Size{len(x.steps), len(counts), x.operations()}
	if x.mayFit() {
		a.Rows = x.folded(x.rows(x.first, x.listed), mostRows)
	}
	if rowsOfSteps(a.Rows) > mostRows {
		a.Rows = nil
	}
	if stall != nil {
		a.Stall = stall.describe()
	}
	if a.Rows != nil {
		a.Notes, a.Comments = x.faultNotes(counts), x.comments()
	}
	if unread != "" {
		a.Notes = append(a.Notes, unread)
	}
	x.dateHiddenSteps(a)
	x.polish(a)
	return a
}

// CountFaults is Size.Faults of the account that [Of] returns, if there is one. The shrinker ranks its results by it.
func CountFaults(again func(faults.Plan, run.Options) (*run.Result, error), r *run.Result, property string) (n int, ok bool) {
	if a := Of(again, r, property); a != nil {
		return a.Faults, true
	}
	return 0, false
}

func rowsOfSteps(rows []Row) (n int) {
	for _, r := range rows {
		n += min(r.Step, 1)
	}
	return n
}

// Whole reports whether there is an account, and it lists all steps.
func (a *Account) Whole() bool { return a != nil && a.Rows != nil }

// String is the size for a heading above the rows. If those go on after the fault phase, it counts their steps too, and
// leaves out the operations, which are counted only until then.
func (a Account) String() string {
	size := a.Size
	if a.Stall == nil {
		return size.String()
	}
	for _, r := range a.Stall.Rows {
		if last := max(r.Step, r.LastStep); last > size.Steps {
			size.Steps, size.Operations = last, 0
		}
	}
	return size.String()
}

// String is for a heading: "9 steps, 1 fault, 2 operations".
func (s Size) String() string {
	parts := []string{english.Plural(s.Steps, "step"), "no faults"}
	if s.Faults > 0 {
		parts[1] = english.Plural(s.Faults, "fault")
	}
	if s.Operations > 0 {
		parts = append(parts, english.Plural(s.Operations, "operation"))
	}
	return strings.Join(parts, ", ")
}
