package faults

import (
	"time"

	"distsim/sim"
)

// Delay adds a random time from Extra to the latency of every message, on all links or those of its
// Scope, so that messages can overtake each other.
//
// It applies when a message is sent: those in flight keep their latency. After healing, new messages
// have the normal latency again; delayed ones still arrive late.
type Delay struct {
	Extra sim.Dist
	Scope
}

func (Delay) Kind() Kind       { return "delay" }
func (f Delay) String() string { return spell(f) }
func (f Delay) tells() string  { return f.links() + " become slow" }

func (f Delay) visit(v fieldVisitor) Fault {
	v.Dist("extra", &f.Extra)
	f.Scope.fields(v)
	return f
}

func (f Delay) validate() error {
	if f.Extra == (sim.Dist{}) {
		return missing("extra", "the extra latency, such as 5ms or 1ms..50ms")
	}
	if f.Extra.Max() > MaxDuration {
		return outside("extra", f.Extra, "at most %v", maxDurationText())
	}
	return f.Scope.check()
}

func (Delay) blocked(*arena) error { return nil }

func (f Delay) apply(s *arena) func() { return f.disturb(s, sim.LinkRule{Delay: f.Extra}) }

func (f Delay) within(m Model) error { return atMost("extra", f.Extra.Max(), m.Delay) }

// weaker proposes the same span of time at a fraction, from the least value up.
func (f Delay) weaker() []Fault {
	var out []Fault
	for _, most := range halves(f.Extra.Max()) {
		out = append(out, Delay{sim.Uniform(0, most), f.Scope})
	}
	if len(out) > 0 && f.Extra != sim.Uniform(0, f.Extra.Max()) {
		out = append(out, Delay{sim.Uniform(0, f.Extra.Max()), f.Scope})
	}
	return out
}

func (Delay) needs(m Model) []need {
	return []need{atLeast("Delay", m.Delay, 2*time.Millisecond)}
}

func (Delay) draw(d *dice) Fault {
	hi := d.round(time.Millisecond + d.span("extra", d.model.Delay-time.Millisecond))
	lo := d.round(d.span("least", hi))
	return Delay{sim.Uniform(lo, hi), d.scope()}
}

func (f Delay) load() int64       { return int64(f.Extra.Max()) }
func (Delay) bound(m Model) int64 { return int64(m.Delay) }
