package engine

import (
	"strings"
	"time"

	"distsim/faults"
	"distsim/internal/run"
	"distsim/sim"
)

// Liveness is a promise of progress: once faults have stopped and a core of servers is
// well, the others having failed for good, one operation of a fresh client is
// answered within Bound. Failing that the run is stalled.
type Liveness struct {
	Core  []faults.Group // who is well: faults.AnyOf(n), or so many of each group
	Bound time.Duration  // for the answer
	Why   string         // how the bound is derived, and how likely a false alarm is

	// Partial says whether failing servers may still reach a part of the core; nil: none does. See
	// faults.Core.
	Partial func(w *sim.World) bool

	Cuts *faults.UnderCuts // what is promised while partial cuts last; nil: nothing

	// Probe adds the client that asks, and gives up after the time given.
	Probe func(b *Build, patience time.Duration) sim.NodeID
}

// LivenessReport is how the core fared.
type LivenessReport struct {
	Core       []string     `json:"core"`
	Stopped    []string     `json:"stopped,omitempty"` // the servers that were stopped for the check
	BoundNS    int64        `json:"bound_ns"`
	Why        string       `json:"bound_why"`          // how the bound is derived
	AnsweredNS *int64       `json:"answered_ns"`        // after this long; null: not within the bound
	Lasso      *LassoReport `json:"lasso,omitempty"`    // the proof that it never will
	NoLasso    string       `json:"no_lasso,omitempty"` // why there is none
}

// LassoReport is the proof that a stalled run goes round in circles, or stands still.
type LassoReport struct {
	FromNS int64    `json:"from_ns"`
	ToNS   int64    `json:"to_ns"`
	Events uint64   `json:"events"` // of one round
	State  []string `json:"state"`  // that comes back
	Still  bool     `json:"still"`  // nothing is under way between servers, and no timer of theirs will ever be due

	From, To sim.Time `json:"-"`
}

// livenessOf is the report on the core of a run; nil if there was none.
func livenessOf(l *run.Liveness) *LivenessReport {
	if l == nil {
		return nil
	}
	r := &LivenessReport{Core: nodeNames(l.Core), Stopped: nodeNames(l.Stopped), BoundNS: int64(l.Bound), Why: l.Why, NoLasso: l.NoLasso,
		AnsweredNS: known(int64(l.After), l.Answered)}
	if x := l.Lasso; x != nil {
		r.Lasso = &LassoReport{FromNS: int64(x.From), ToNS: int64(x.To), Events: x.Events, Still: x.Still,
			State: strings.Split(x.State, "\n"), From: x.From, To: x.To}
	}
	return r
}
