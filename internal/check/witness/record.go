package witness

import (
	"maps"
	"slices"
	"strings"
	"unicode"

	"distsim/sim/history"
)

// A Status says how well something was tested. Of those of several runs, the highest counts.
type Status int

// The statuses, as JSON has them.
const (
	Idle    Status = iota // no run had anything to check
	Missing               // the checker has accepted every falsified history
	Found
)

// Anonymous is the property of a checker that returns no result unless it finds a violation.
const Anonymous = "history"

// A Record is what the examined runs of a test have shown. Its methods accept nil, which stands for no run.
type Record struct {
	Version int `json:"version"`

	Runs      int `json:"runs,omitempty"`      // whose history has passed
	Restarted int `json:"restarted,omitempty"` // those of them with a restart after a successful operation

	Properties map[string]Status `json:"properties,omitempty"`
	Checker    Status            `json:"checker,omitempty"` // the highest status of the checker's properties

	Order   Status `json:"order,omitempty"`   // an answer depends on earlier operations
	Races   Status `json:"races,omitempty"`   // on a client that overlaps with another
	Restart Status `json:"restart,omitempty"` // on operations before the restart of a server

	Dependent bool `json:"dependent,omitempty"` // some cut has shown that an answer depends on another operation

	// These stand in for Races and Restart if no answer depends on earlier operations, as with the total of a bank.
	Overlapped bool `json:"overlapped,omitempty"` // two clients got answers at the same time
	Resumed    bool `json:"resumed,omitempty"`    // operations succeeded both before and after a restart

	Operations map[string]Tally `json:"operations,omitempty"` // by kind
	Kindless   bool             `json:"kindless,omitempty"`   // there are too many kinds to count, so they are data

	// Unasked says why the checker gets no falsified histories, so that its properties count as checked; "": it gets them.
	Unasked string `json:"unasked,omitempty"`

	HasJudge bool `json:"has_judge,omitempty"`
	HasCheck bool `json:"has_check,omitempty"`
	Kit      bool `json:"kit,omitempty"` // the workload is distsim's own, so each of its operations should succeed
}

// A Tally counts the operations of one kind.
type Tally struct {
	Tried int `json:"tried"`
	OK    int `json:"ok"`

	Optional bool `json:"optional,omitempty"` // a kit's service need not offer them
}

const (
	version   = 1
	mostKinds = 32
)

// New returns an empty record.
func New() *Record { return &Record{Version: version} }

// Plus returns the sum of two records, and changes neither.
func (r *Record) Plus(other *Record) *Record {
	if other == nil {
		return r
	}
	if r == nil {
		return other
	}
	sum := *r
	sum.Properties, sum.Operations = maps.Clone(r.Properties), maps.Clone(r.Operations)
	for name, status := range other.Properties {
		sum.Raise(name, status)
	}
	sum.Runs += other.Runs
	sum.Restarted += other.Restarted
	sum.Checker = max(r.Checker, other.Checker)
	sum.Order = max(r.Order, other.Order)
	sum.Races = max(r.Races, other.Races)
	sum.Restart = max(r.Restart, other.Restart)
	sum.Dependent = r.Dependent || other.Dependent
	sum.Overlapped = r.Overlapped || other.Overlapped
	sum.Resumed = r.Resumed || other.Resumed
	sum.Unasked = max(r.Unasked, other.Unasked)
	sum.HasJudge = r.HasJudge || other.HasJudge
	sum.HasCheck = r.HasCheck || other.HasCheck
	sum.Kit = r.Kit || other.Kit
	if other.Kindless {
		sum.Operations, sum.Kindless = nil, true
	}
	for kind, tally := range other.Operations {
		sum.count(kind, tally)
	}
	return &sum
}

// Learns reports whether another record shows more than this one, apart from its counts.
func (r *Record) Learns(other *Record) bool {
	was := New().Plus(r)
	sum := was.Plus(other)
	statuses := func(x *Record) [4]Status { return [4]Status{x.Checker, x.Order, x.Races, x.Restart} }
	return statuses(sum) != statuses(was) || !maps.Equal(sum.Properties, was.Properties) || sum.Dependent != was.Dependent || sum.Unasked != was.Unasked
}

// Raise sets the status of a property, unless it has a higher one.
func (r *Record) Raise(property string, status Status) {
	if r.Properties == nil {
		r.Properties = map[string]Status{}
	}
	r.Properties[property] = max(r.Properties[property], status)
}

// NotePass enters what a run that has passed shows without a checker. Its servers have restarted at some records.
func (r *Record) NotePass(h []history.Op, restarts []uint64) {
	o := originalOf(h)
	r.Runs = 1
	r.Overlapped = len(o.racers()) > 0
	for _, restart := range restarts {
		if slices.ContainsFunc(o.ok, o.before(restart)) {
			r.Restarted = 1
		}
		r.Resumed = r.Resumed || o.divides(o.before(restart))
	}
}

// Count adds the operations of a history, except those of the setup. The map gives names to the optional kinds.
func (r *Record) Count(h []history.Op, optional map[string]string) {
	for i := range h {
		kind, tally := kindOf(h[i].Call()), Tally{Tried: 1}
		if name, ok := optional[kind]; ok {
			kind, tally.Optional = name, true
		}
		if h[i].Outcome == history.OK {
			tally.OK = 1
		}
		if !h[i].Setup {
			r.count(kind, tally)
		}
	}
}

func (r *Record) count(kind string, more Tally) {
	if r.Kindless || kind == "" {
		return
	}
	if r.Operations == nil {
		r.Operations = map[string]Tally{}
	}
	was := r.Operations[kind]
	r.Operations[kind] = Tally{was.Tried + more.Tried, was.OK + more.OK, more.Optional}
	if len(r.Operations) > mostKinds {
		r.Operations, r.Kindless = nil, true
	}
}

// kindOf is the first word of a request: put for put(k1,"x").
func kindOf(call string) string {
	end := strings.IndexFunc(call, func(c rune) bool { return !unicode.IsLetter(c) && c != '_' && c != '-' })
	if end < 0 {
		return call
	}
	return call[:end]
}

// Is reports whether a property is known and has a status.
func (r *Record) Is(property string, status Status) bool {
	if r == nil {
		return false
	}
	has, known := r.Properties[property]
	return known && has == status
}

// A checker that does not notice the order of operations would not notice the other cuts either. So it lacks a race or
// a restart only if the runs had none.
func (r *Record) lacksRaces() bool   { return r.Races != Found && (r.Order == Found || !r.Overlapped) }
func (r *Record) lacksRestart() bool { return r.Restart != Found && (r.Order == Found || !r.Resumed) }

// Untested lists the properties that have no witness.
func (r *Record) Untested() []string {
	if r == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Sorted(maps.Keys(r.Properties)), func(name string) bool {
		return r.Is(name, Found) || name == Anonymous
	})
}

// A hunt examines its first runs, and one in every so many of the others. That number is prime, so that the
// examined seeds take all planners in turn.
const (
	firstRuns = 32
	every     = 61
)

// Examines reports whether a hunt that begins with one number examines the run with another.
func Examines(first, n uint64) bool { return n-first < firstRuns || n%every == 0 }
