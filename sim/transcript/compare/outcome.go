package compare

import (
	"slices"

	"distsim/sim"
	"distsim/sim/transcript/portable"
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
	p := &Parting{Before: []Event{}, Differs: []string{"step"}}
	if last != nil {
		p.Before = append(p.Before, *contextOf(last.Record))
	}
	if x != nil && y != nil {
		p.Differs = c.outcome(x, y)
	}
	p.A, p.B = c.tell(x, y, p.Differs)
	if p.Only = only(p.A, p.B); p.Only == "" {
		p.Only = busier(x, y, len(without(c.both(x.View), c.both(y.View))), len(without(c.both(y.View), c.both(x.View))))
	}
	p.Why = c.why(x, y, p.Only)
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
		{"kind", x.Kind == y.Kind}, {"name", x.Name == y.Name}, {"peer", x.Peer == y.Peer}, {"text", x.Text == y.Text},
		{"view", x.Kind == sim.KindBoot.String() && x.Inc == 1 || sameFields(c.both(x.View), c.both(y.View))},
		{"effects", slices.EqualFunc(x.effects, y.effects, c.sameEffect)},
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
	if c.bytes && x.Digest != "" && y.Digest != "" && x.Digest != y.Digest {
		return false
	}
	sent := func(r *portable.Record) bool { return r.Peer != "" }
	return (x.Kind == y.Kind || sent(x) && sent(y)) && x.Name == y.Name && x.Peer == y.Peer && x.Text == y.Text
}
