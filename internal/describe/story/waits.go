package story

import (
	"slices"

	"distsim/internal/describe/waits"
	facts "distsim/internal/evidence"
	"distsim/sim"
)

// Wait is one link in the chain of waits behind a liveness violation of guests.
type Wait struct {
	Node    string `json:"node"`
	SinceNS int64  `json:"since_ns"` // virtual time
	Record  uint64 `json:"record"`   // of the trace, where the wait began
	Text    string `json:"text"`     // one sentence

	// Key is the same fact without times, identifiers, node numbers and line numbers, so that it is
	// equal for other seeds and after edits: "waits for a mutex in store.(*Pool).Get".
	Key string `json:"key"`

	// Aside is set if it only adds to the wait before it. The last wait without it is the root.
	Aside bool `json:"aside,omitempty"`

	// Hint is set if the trace has no path of events from the wait to the violation. It is true all the same.
	Hint bool `json:"hint,omitempty"`

	// Evidence.Records are those of the trace that show it; its other fields are not part of the API.
	// A wait of a thread has none, but is in the last of Trace.Snapshots.
	Evidence *facts.Proof `json:"evidence,omitempty"`
}

// WaitLines are a heading and a line for each wait, and then the same for the hints; none if there are no waits.
func WaitLines(chain []Wait) []string {
	section := func(heading string, hints bool) (lines []string) {
		for _, w := range chain {
			if w.Hint == hints {
				lines = append(lines, "  "+w.Text)
			}
		}
		if len(lines) == 0 {
			return nil
		}
		return slices.Insert(lines, 0, heading)
	}
	return slices.Concat(section("Where it is stuck:", false), section("Hints, which may or may not be the cause:", true))
}

// waits is the chain behind a liveness violation of guests, and a moment for each of the two faults nearest to its root.
// A fault outside the suspect stretch counts only if a node still waits on a connection, or is down.
// halfOpen are the waits on half-open connections.
func (t *Teller) waits(v sim.Violation) (chain []Wait, faults []moment, halfOpen []halfOpenWait) {
	const mostFaults = 2
	suspect := t.suspectStretch(v)
	for _, w := range waits.Of(t.trace, v) {
		chain = append(chain, Wait{
			Node: t.names.In(w.Node.String()), SinceNS: int64(w.Since), Record: w.Record, Text: t.names.In(w.Text), Key: w.Key,
			Aside: w.Aside, Hint: w.Hint(), Evidence: w.Proof,
		})
		if w.HalfOpen {
			halfOpen = append(halfOpen, halfOpenWait{fault: w.Fault, hint: w.Hint()})
		}
		if w.HalfOpen && w.Aside && len(faults) >= mostFaults { // it would displace those of the chain
			continue
		}
		lasting := slices.Contains([]facts.Claim{facts.Unanswered, facts.NoData, facts.Down}, w.Proof.Claim)
		if f := t.faults.At(w.Fault); f != nil && (lasting || !suspect.excludes(f)) {
			m := t.weighted(f, final-1)
			faults = append(slices.DeleteFunc(faults, func(x moment) bool { return x.seq == m.seq }), m)
		}
	}
	return chain, faults[max(0, len(faults)-mostFaults):], halfOpen
}

// A halfOpenWait is the wait of a node on a connection that its peer has lost.
type halfOpenWait struct {
	fault uint64 // the record of the fault that has caused it
	hint  bool   // it may be unrelated to the stall
}

// halfOpenAfter reports whether a crash has left a node waiting on a half-open connection, and whether such a wait is
// known to cause the stall in hand. The writes that it erased would then only read as the cause.
func (t *Teller) halfOpenAfter(crash *sim.Record) (waits, causes bool) {
	f := t.stoppedBy(crash)
	for _, w := range t.halfOpen {
		if f != nil && w.fault == f.Fault {
			waits = true
			causes = causes || !w.hint
		}
	}
	return waits, causes
}
