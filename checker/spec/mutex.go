package spec

import (
	"fmt"

	"distsim/checker"
	"distsim/sim/history"
)

// MutexOp is an operation on a mutex.
type MutexOp uint8

// The operations.
const (
	Acquire MutexOp = iota + 1
	Release
)

// String names the operation.
func (o MutexOp) String() string {
	if o == Acquire {
		return "acquire()"
	}
	return "release()"
}

// Done is the answer to an operation that did what was asked.
type Done struct{}

// String prints ok.
func (Done) String() string { return "ok" }

// Mutex specifies a lock that one holds until somebody releases it. Lock has leases, tokens and
// owners.
func Mutex() checker.Spec[bool, MutexOp, Done] {
	return checker.Spec[bool, MutexOp, Done]{
		Name: "mutex",
		Init: func() bool { return false },
		Step: func(held bool, in MutexOp, _ Done, known bool) (bool, bool) {
			next := in == Acquire
			return next, !known || next != held // unknown: perhaps it changed nothing
		},
		Explain: explainMutex,
	}
}

// explainMutex counts: whoever acquires needs that all but one of the acquisitions before were
// released, and whoever releases needs an acquisition.
func explainMutex(culprit history.Op, part []history.Op) checker.Explanation {
	did, asked := 0, 0
	for _, o := range part {
		switch same := o.Input == culprit.Input; {
		case o.Outcome == history.Failed:
		case same && o.Outcome == history.OK && o.Returned <= culprit.Returned:
			did++
		case !same && o.Invoked <= culprit.Returned:
			asked++
		}
	}
	switch in := culprit.Input.(MutexOp); {
	case in == Acquire && did > asked+1:
		return checker.Explanation{Anomaly: "two holders", Ops: []history.Op{culprit},
			Sentence: fmt.Sprintf("%v was the %s acquisition, although only %d releases had been invoked", culprit, ordinal(did), asked)}
	case in == Release && did > asked:
		return checker.Explanation{Anomaly: "release of a free mutex", Ops: []history.Op{culprit},
			Sentence: fmt.Sprintf("%v was the %s release, although only %d acquisitions had been invoked", culprit, ordinal(did), asked)}
	}
	return checker.Explanation{}
}

// ordinal prints 1st, 2nd, 3rd, 4th.
func ordinal(n int) string {
	suffix := "th"
	if n/10%10 != 1 && n%10 < 4 {
		suffix = [...]string{"th", "st", "nd", "rd"}[n%10]
	}
	return fmt.Sprint(n, suffix)
}
