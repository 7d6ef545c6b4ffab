package counterfactual

import (
	"distsim/faults"
	"distsim/internal/describe/story"
	"distsim/internal/explain/account"
	"distsim/internal/run"
)

// Explanation is why a run broke a promise.
type Explanation struct {
	Property string `json:"property"`
	Headline string `json:"headline"`
	Promise  string `json:"promise,omitempty"` // what the property promises
	Detail   string `json:"detail"`            // the checker's exact words

	// Of a violation of isolation, as in story.Story.
	Cycle   story.Cycle `json:"cycle,omitempty"`
	Meaning string      `json:"meaning,omitempty"`

	// Of a liveness violation of guests, as in story.Story.
	Waits []story.Wait `json:"waits,omitempty"`

	appendix []string // see guesttrace.Appendix

	// Account has every step of a run of handlers; nil with guests.
	Account *account.Account `json:"account,omitempty"`

	// Tested is as in story.Story.
	Tested string `json:"tested,omitempty"`

	outline *story.Story // nil if the violation has no record
	finding *run.Finding

	Size  Size   `json:"size"`
	Steps []Step `json:"steps"` // the outline, in the order of time; the last is what must never happen

	// MoreFaults counts the needed faults that the steps do not show. If none was tested, any may be needed.
	MoreFaults int `json:"more_faults,omitempty"`

	// IdleFaults counts, with guests, the faults of the plan that were not injected before the violation. Size leaves them out.
	IdleFaults int `json:"idle_faults,omitempty"`

	// Seeds is how the same plan ends under other seeds. NoReturn is the first step, from 0, after which
	// every future that was tried broke the promise; nil: there is none before the last.
	Seeds    Share `json:"other_seeds"`
	NoReturn *int  `json:"no_return,omitempty"`

	// Nearest is a small change with which the promise is kept; nil: none was found.
	Nearest *Nearest `json:"nearest,omitempty"`

	Unusual *Unusual `json:"unusual,omitempty"` // nil: the steps were not ranked

	Plan faults.Plan `json:"-"` // of the run that is explained
	Runs int         `json:"runs"`

	packets bool // the messages of the trace are packets, which say little; see traits.Evidence
}

// Size is how much happened until the promise was broken.
type Size struct {
	Servers    int    `json:"servers"`
	Clients    int    `json:"clients"`
	Faults     int    `json:"faults"` // as the Account counts them, if there is one
	Operations int    `json:"operations"`
	Records    uint64 `json:"records"`
}

// Step is one thing that happened.
type Step struct {
	AtNS       int64   `json:"at_ns"`
	Record     uint64  `json:"record"`
	Node       string  `json:"node,omitempty"`
	Text       string  `json:"text"`
	Note       string  `json:"note,omitempty"`
	Clocks     string  `json:"clocks,omitempty"` // what wall clocks read, if a step is a clock fault
	Without    Without `json:"without,omitempty"`
	Alike      int     `json:"alike,omitempty"`   // how many of its sort there are, if it is one of several
	Futures    *Share  `json:"futures,omitempty"` // drawn anew from here on
	Impossible bool    `json:"impossible,omitempty"`

	Fault bool `json:"fault,omitempty"` // with guests, also if it was not tested

	Instead string `json:"instead,omitempty"`  // with guests, the property that the run violates without this fault, although this violation is gone
	SameRow bool   `json:"same_row,omitempty"` // always false
}

// Without is what becomes of the run without a step.
type Without string

// What a run without something may come to.
const (
	Untried    Without = ""           // nothing could be taken away
	Needed     Without = "holds"      // the promise is kept
	Later      Without = "later"      // it is broken later
	Several    Without = "several"    // it is broken all the same, but not without all that are like it
	Irrelevant Without = "irrelevant" // it is broken all the same
)

// Share counts runs that broke the promise.
type Share struct {
	Broken int `json:"broken"`
	Of     int `json:"of"`
}

// Nearest is a change that would have saved the run.
type Nearest struct {
	AtNS int64  `json:"at_ns"`
	Text string `json:"text"` // completes "This does not happen if"
}
