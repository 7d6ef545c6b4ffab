package compare

import (
	"slices"
	"time"

	"distsim/internal/describe/portable"
	"distsim/sim"
)

// step finds the first one that came out differently: of each machine the first, and of those the
// earliest.
func (c *comparison) step() *Parting {
	var x, y, last *step
	for _, m := range c.a.machines {
		other := c.b.machine(m.name)
		i := 0
		for i < min(len(m.steps), len(other.steps)) && len(c.outcome(m.steps[i], other.steps[i])) == 0 {
			i++
		}
		p, q := at(m.steps, i), at(other.steps, i)
		if p == nil && (q == nil || q.At > c.a.Header.End) || q == nil && p.At > c.b.Header.End { // the run was over
			continue
		}
		if x == nil && y == nil || first(p, q) < first(x, y) {
			x, y, last = p, q, at(m.steps, i-1)
		}
	}
	if x == nil && y == nil {
		return nil
	}
	differs := []string{"step"}
	if x != nil && y != nil {
		differs = c.outcome(x, y)
	}
	p := c.parting(x, y, differs)
	if last != nil {
		p.Before = append(p.Before, *contextOf(last.Record))
	}
	p.Why = c.why(x, y, p.Only)
	return p
}

// parting tells two steps that differ, one of which may be missing.
func (c *comparison) parting(x, y *step, differs []string) *Parting {
	p := &Parting{Before: []Event{}, Differs: differs}
	p.A, p.B = c.tell(x, y, p.Differs)
	if p.Only = only(p.A, p.B); p.Only == "" {
		p.Only = busier(x, y, len(without(c.both(x.View), c.both(y.View))), len(without(c.both(y.View), c.both(x.View))))
	}
	return p
}

func at(steps []*step, i int) *step {
	if i < 0 || i >= len(steps) {
		return nil
	}
	return steps[i]
}

// first is when the earlier of two steps happened, one of which may be missing.
func first(x, y *step) sim.Time {
	if x == nil || y != nil && y.At < x.At {
		return y.At
	}
	return x.At
}

// busier says in which run a step of one instant did what it did not do in the other: by the fields that
// only it changed, then by its effects.
func busier(x, y *step, changedA, changedB int) string {
	if changedB > changedA || changedB == changedA && len(y.effects) > len(x.effects) {
		return "B"
	}
	return "A"
}

// outcome names what differs between two steps.
func (c *comparison) outcome(x, y *step) (keys []string) {
	for _, f := range []struct {
		key  string
		same bool
	}{
		{"kind", x.Kind == y.Kind}, {"name", x.Name == y.Name}, {"peer", x.Peer == y.Peer}, {"text", c.sameText(x.Record, y.Record)},
		{"view", x.Kind == sim.KindBoot.String() && x.Inc == 1 || sameFields(c.both(x.View), c.both(y.View))},
		{"effects", slices.EqualFunc(x.effects, y.effects, c.sameEffect)},
		{"timers", c.retimed(x, y) == [2]*portable.Record{}},
	} {
		if !f.same {
			keys = append(keys, f.key)
		}
	}
	return keys
}

// both are the fields that both runs show.
func (c *comparison) both(v portable.Values) (out portable.Values) {
	for _, f := range v {
		if c.a.fields[f.Name] && c.b.fields[f.Name] {
			out = append(out, f)
		}
	}
	return out
}

// sameEffect compares what a step did. Whether a message left before a crash is not up to the step.
func (c *comparison) sameEffect(x, y *portable.Record) bool {
	if c.fine && otherBytes(x, y) {
		return false
	}
	sent := func(r *portable.Record) bool { return r.Peer != "" }
	writes := x.Kind == sim.KindWrite.String() // a stored export may have no text for a rename
	return (x.Kind == y.Kind || sent(x) && sent(y)) && x.Name == y.Name && x.Peer == y.Peer && (writes || c.sameText(x, y))
}

// otherBytes reports whether two records are writes with different contents. A stored export may have only their lengths.
func otherBytes(x, y *portable.Record) bool {
	return x.Kind == sim.KindWrite.String() && y.Kind == x.Kind && (x.K != y.K || x.Digest != "" && y.Digest != "" && x.Digest != y.Digest)
}

// retimed finds a timer that two steps set to different durations. It looks only at steps of one instant
// and seed, as others may have generated other random durations.
func (c *comparison) retimed(x, y *step) (timers [2]*portable.Record) {
	if !c.fine || x.At != y.At || c.a.Header.Seed != c.b.Header.Seed {
		return timers
	}
	for _, t := range x.timers {
		for _, u := range y.timers {
			if t.Name == u.Name && x.duration(t) != y.duration(u) {
				return [2]*portable.Record{t, u}
			}
		}
	}
	return timers
}

// duration is what a step set a timer to.
func (s *step) duration(timer *portable.Record) time.Duration {
	return time.Duration(timer.Due - s.At - s.Skew)
}
