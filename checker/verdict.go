package checker

import (
	"cmp"
	"fmt"
	"slices"

	"distsim/internal/advice"
	"distsim/internal/evidence"
	"distsim/sim/history"
)

// Verdict is what a check concluded.
type Verdict uint8

const (
	// Unknown: the budget ran out first. It is the zero value, so that a result
	// nobody filled in claims nothing.
	Unknown Verdict = iota
	// Holds: the property was shown to hold on this history.
	Holds
	// Violated: the property was shown not to.
	Violated
	// Stalled: progress did not come within its bound. Like Violated it is no
	// answer that a promise to hold can take.
	Stalled
)

// Broken reports whether the verdict breaks a promise that a property holds.
func (v Verdict) Broken() bool { return v == Violated || v == Stalled }

// String names the verdict as plans and reports spell it.
func (v Verdict) String() string {
	if v > Stalled {
		return fmt.Sprintf("verdict(%d)", uint8(v))
	}
	return [...]string{"unknown", "holds", "violated", "stalled"}[v]
}

// Combine is the verdict over several: violated if any is, else stalled if any is,
// else unknown if any is, else holds.
func Combine(verdicts ...Verdict) Verdict {
	for _, worst := range []Verdict{Violated, Stalled} {
		if slices.Contains(verdicts, worst) {
			return worst
		}
	}
	for _, v := range verdicts {
		if v != Holds {
			return Unknown
		}
	}
	return Holds
}

// Result is one verdict and its grounds.
type Result struct {
	Property string // the promise: "linearizable"
	Verdict  Verdict
	Key      string       // the partition judged: a key, or "" when there is only one
	Anomaly  string       // what kind of violation, in the field's terms: "stale read"; "" unless Violated
	Detail   string       // one sentence: what was impossible, or why it is unknown and what to do
	Ops      []history.Op // the operations Detail names, the culprit first; empty unless Violated or Stalled
	Checked  int          // operations judged: neither failed nor reads that were never answered
	Steps    int64        // steps of the specification spent on the verdict; a measure of difficulty

	// Vacuous is set if the property holds only because the history has no operations that could violate it, such as
	// a counter that was never read. A test does not list such a property as checked.
	Vacuous bool

	// Witnessed declares that this history could have violated the property. Without it, a test lists the property as
	// checked only once the checker has rejected a falsified copy of some history. Set it if a test wrongly says that a
	// property could not have failed, such as one that compares each answer with a constant.
	Witnessed bool

	// Cycle is set if the violation is a cycle of dependencies between transactions. Cycle[i] leads from
	// Ops[i] to Ops[i+1], and the last one back to Ops[0]. Ops may go on with other operations.
	Cycle []Dependency

	// These are for distsim's own packages, and not part of the API.
	Evidence evidence.Evidence `json:"-"`
	Wordings *advice.Wordings  `json:"-"` // of a Detail that has advice; nil: it has none

	again func(Budget) Result // judges with another budget; nil unless Unknown
}

// Dependency is the reason why one transaction must be ordered before another.
type Dependency struct {
	// Kind is ww (the other overwrote its write), wr (the other read its write), rw (the other overwrote
	// what it read), process (one client ran both) or realtime (it completed before the other began).
	Kind string `json:"kind"`
	Key  string `json:"key,omitempty"` // of ww, wr and rw
	Text string `json:"text"`          // one sentence: "c2#1 read x and missed the 7 that c5#3 appended"

	// Inferred says that no read shows this order. Text gives the reason for it.
	Inferred bool `json:"inferred,omitempty"`

	// Missing is a sentence if the other's append is in no read, although a read began after its commit, or its reader has another of
	// its appends. Lost says that a read has a later append to the same key, so that it is not merely stale.
	Missing string `json:"missing,omitempty"`
	Lost    bool   `json:"lost,omitempty"`
}

// WithRetry returns r with the function that Retry calls if r is undecided. It is for checkers in other packages.
func (r Result) WithRetry(again func(Budget) Result) Result {
	if r.Verdict == Unknown {
		r.again = again
	}
	return r
}

// CanRetry reports whether Retry would judge r again. It is not part of the API.
func (r Result) CanRetry() evidence.Retryable { return r.Verdict == Unknown && r.again != nil }

// Retry judges an undecided result again, with another budget. Others stay as they are.
func (r Result) Retry(budget Budget) Result {
	if !r.CanRetry() {
		return r
	}
	return r.again(budget)
}

// Merge condenses the results of one property, one per partition, into a single
// one: the combined verdict, told by the first result that has it.
func Merge(results []Result) Result {
	if len(results) == 0 {
		return Result{Verdict: Holds, Vacuous: true, Detail: "there are no operations to check"}
	}
	merged := results[0]
	for _, r := range results[1:] {
		checked, steps := merged.Checked+r.Checked, merged.Steps+r.Steps
		vacuous, witnessed := merged.Vacuous && r.Vacuous, merged.Witnessed || r.Witnessed
		work, first := merged.Evidence.Work+r.Evidence.Work, cmp.Or(merged.Evidence.Doubt, r.Evidence.Doubt)
		if total := Combine(merged.Verdict, r.Verdict); total != merged.Verdict || total == Unknown && r.Evidence.Suspect {
			merged = r
		}
		merged.Checked, merged.Steps = checked, steps
		merged.Vacuous, merged.Witnessed = vacuous, witnessed
		merged.Evidence.Work, merged.Evidence.Doubt = work, first
	}
	if merged.Verdict == Unknown {
		merged.again = func(budget Budget) Result {
			more := make([]Result, len(results))
			for i, r := range results {
				more[i] = r.Retry(budget)
			}
			return Merge(more)
		}
	}
	if merged.Verdict == Holds && len(results) > 1 {
		merged.Key = ""
		merged.Detail = fmt.Sprintf("each of the %d partitions, %d operations in all, has a legal order",
			len(results), merged.Checked)
	}
	return merged
}
