package counterfactual

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/faults"
	"distsim/internal/describe/causalslice"
	"distsim/internal/describe/faultindex"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// tries is how many messages are let through, one at a time.
const tries = 60

// nearest looks for little that would have saved the run: one message that did not arrive, or a fault
// that is over a little sooner.
func (e *explainer) nearest() *Nearest {
	for _, r := range e.stopped() {
		if e.over() {
			return nil
		}
		p := e.plan.Clone()
		id := e.trace.Identity(r)
		id.Purpose = sim.ForCut
		if r.Fate == sim.Lost {
			id.Purpose = sim.ForLoss
		}
		p.Overrides = slices.DeleteFunc(p.Overrides, func(o faults.Override) bool { return o.ID == id })
		p.Overrides = append(p.Overrides, faults.Override{ID: id, Kind: sim.Chance})
		if seen, fails := e.fails(p); !fails && !seen.Open {
			sent := e.trace.At(r.Message())
			text, _ := e.teller.Event(sent.Seq, "")
			_, message, _ := strings.Cut(text, ": ") // after "n1 sends to n2"
			return &Nearest{AtNS: int64(sent.At), Text: fmt.Sprintf("%v's message to %v at %s (%s) is delivered", sent.Node, sent.Peer, phrase.Seconds(sent.At), message)}
		}
	}
	return e.sooner()
}

// stopped are the messages that did not arrive: those first that the end rests on, and the latest first.
func (e *explainer) stopped() []*sim.Record {
	var named, others []*sim.Record
	if e.result.Evidence().Packets { // TCP resends them
		return nil
	}
	start := causalslice.OfViolation(e.finding.Violation)
	if len(e.finding.Ops) > 0 {
		start = causalslice.OfHistory(e.finding.Ops)
	}
	slice := causalslice.Slice(e.trace, start)
	for seq := min(e.seen.Records, e.trace.Len); seq > 0; seq-- {
		r := e.trace.At(seq)
		if r.Fate != sim.Cut && r.Fate != sim.Lost || r.Copy != 0 || r.Kind != sim.KindSend && r.Kind != sim.KindMiss {
			continue
		}
		if slice.Contains(r.Seq) {
			named = append(named, r)
		} else {
			others = append(others, r)
		}
	}
	all := append(named, others...)
	return all[:min(len(all), tries)]
}

// sooner ends a fault a little earlier.
func (e *explainer) sooner() *Nearest {
	struck := e.injected()
	for _, part := range []time.Duration{16, 8, 4, 2} {
		for _, f := range struck {
			planned := e.plan.Faults[f.entry].For
			if planned < 10*time.Microsecond || e.over() { // so short a fault only orders steps
				continue
			}
			p := e.plan.Clone()
			less := planned / part
			if less > time.Millisecond {
				less = less.Round(time.Millisecond)
			}
			p.Faults[f.entry].For -= less
			if seen, fails := e.fails(p); !fails && !seen.Open {
				return e.shortened(f.Fault, planned-e.least(f.entry, less/2, less))
			}
		}
	}
	return nil
}

// shortened describes a fault that lasts only so long. Its times come from the trace: a fault may
// start later than planned, when it waits for an event, and end sooner, when the fault phase does.
func (e *explainer) shortened(f *faultindex.Fault, lasts time.Duration) *Nearest {
	kind := strings.NewReplacer("_connection", " of a connection", "_", " ").Replace(f.Kind)
	if f.Ended == 0 {
		return &Nearest{AtNS: int64(f.BeganAt), Text: fmt.Sprintf("the %s ends %v after it began", kind, lasts)}
	}
	began := phrase.Seconds(f.EffectAt) // as in its row
	return &Nearest{AtNS: int64(f.EndedAt), Text: fmt.Sprintf("the %s that began at %s ends %v earlier", kind, began, f.Lasts()-lasts)}
}

// least narrows down by how much a fault must be shorter: enough is, little may not be.
func (e *explainer) least(fault int, little, enough time.Duration) time.Duration {
	const grain = time.Millisecond
	for enough-little > grain && !e.over() {
		mid := (little + (enough-little)/2).Round(grain)
		if mid <= little || mid >= enough {
			break
		}
		p := e.plan.Clone()
		p.Faults[fault].For -= mid
		if seen, fails := e.fails(p); fails || seen.Open {
			little = mid
		} else {
			enough = mid
		}
	}
	return enough
}
