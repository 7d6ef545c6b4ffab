package run

import (
	"time"

	"distsim/faults"
	"distsim/internal/evidence"
	"distsim/internal/run/reenact"
)

// Shortcuts are what a search leaves out of its runs, because its failure does not need it. The zero value is none.
type Shortcuts struct {
	FirstViolation bool          // the audit does not go on past a violation
	Until          string        // the run ends once this property is certain to be violated, or for progress, decided
	NoProof        bool          // a run that stalls ends there, without the search for a lasso
	NoNote         bool          // a run that misses a deadline does not go on to say whether the work was late or lost
	NoTexts        bool          // the records do not have the texts of messages, which take a fifth of the time
	Hang           time.Duration // if positive, it bounds the CPU time of a step of any guest

	// Early marks a run that is made beside others, before it is certain to be needed. A subject may refuse it with an error.
	Early bool

	AllHealthy bool // the liveness check stops no server

	Uncached bool // the run does not even take the shortcut of all others, which is the cache of boots
	Messages bool // nor does it trust nodes to leave the messages alone that they share

	Minimize *Minimize  // nil: the plan runs as it is
	Test     Assertions `json:"-"` // nil: the run belongs to no go test
}

// Assertions are those that a go test makes with its testing.T.
type Assertions interface {
	// TakeBack reports whether one has failed since the last call, and clears the test's flag.
	TakeBack() bool
}

// Minimize asks a run to minimize the schedule of its failing plan first, and to run the result in its place. It
// travels with the options of a run, because only the process of the nodes can direct them.
type Minimize struct {
	reenact.Restrictions

	FaultPrice int // in steps, of each lost or late message and each pause that ends; 0: only the last stage counts them

	Property  string
	Budget    uint64             // in trace records
	Salt      uint64             // selects the random choices of the search
	Allowance evidence.Allowance // zero: any time and memory

	// Functions do not reach another process, so that one supplies its own Search.
	Search Search
	Stop   func() bool         // may be nil
	Keeps  func(*Finding) bool // whether it has the cause that must be preserved; may be nil
}

// A Search looks for a plan of few steps that fails as a given one does, and calls better with each that it finds.
// The caller of a run supplies it, because shrinking is a later stage.
type Search func(system reenact.System, plan faults.Plan, ask *Minimize, better func(faults.Plan)) Minimized

// Minimized is the answer to a Minimize.
type Minimized struct {
	Found     bool // false: the plan has run as it was
	Converged bool // the search has ended before its budget did
	Runs      int
	Work      uint64 // of those, in records
	Overrun   string // why the allowance has ended the search, if it has
}
