package faults

import (
	"time"

	"distsim/sim"
)

// SwizzleClog clogs the servers of its target one after another, one each Step, in a random order.
// When all are clogged it unclogs them in another random order, also one each Step (FoundationDB's
// swizzle).
//
// This happens once. Healing unclogs the remaining ones at once. Messages wait and arrive as with
// clog. With fewer than two servers it is an ordinary clog.
type SwizzleClog struct {
	Target Target
	Step   time.Duration
}

func (SwizzleClog) Kind() Kind       { return "swizzle_clog" }
func (f SwizzleClog) String() string { return spell(f) }
func (f SwizzleClog) tells() string {
	return "messages to and from " + people(f.Target.Known()) + " are held, one server after another"
}

func (f SwizzleClog) visit(v fieldVisitor) Fault {
	v.Target(&f.Target)
	v.Duration("step", &f.Step)
	return f
}

func (f SwizzleClog) validate() error {
	switch {
	case f.Step == 0:
		return missing("step", "the time from one clog to the next, such as 100ms")
	case f.Step < 0 || f.Step > MaxDuration:
		return outside("step", f.Step, "more than 0s and at most %v", maxDurationText())
	}
	return f.Target.required()
}

func (SwizzleClog) blocked(*arena) error { return nil }

func (f SwizzleClog) apply(s *arena) func() {
	in, out := s.shuffled(f.Target.Known()), s.shuffled(f.Target.Known())
	ends := map[sim.NodeID]func(){}
	over, hit := false, s.hit()
	at := sim.Time(0)
	step := func(do func()) {
		s.world.After(at, func(*sim.World) {
			if !over {
				do()
			}
		})
		at += sim.Time(f.Step)
	}
	for _, id := range in {
		step(func() { ends[id] = clog(s, []sim.NodeID{id}, "", hit) })
	}
	for _, id := range out {
		step(func() { ends[id](); delete(ends, id) })
	}
	return func() {
		over = true
		for _, id := range out { // a map has no order
			if end := ends[id]; end != nil {
				end()
			}
		}
	}
}

// shuffled is the nodes in an order drawn for the fault that is being applied.
func (s *arena) shuffled(ids []sim.NodeID) []sim.NodeID {
	name := s.name
	defer func() { s.name = name }()
	s.name += " order" // apart from the draws of its target, which a recorded plan does not make
	ids = append([]sim.NodeID{}, ids...)
	for i := len(ids) - 1; i > 0; i-- {
		j := s.pick(i + 1)
		ids[i], ids[j] = ids[j], ids[i]
	}
	return ids
}

func (SwizzleClog) serversOnly() {}

func (SwizzleClog) within(Model) error { return nil }

func (SwizzleClog) weaker() []Fault { return nil }

func (SwizzleClog) draw(d *dice) Fault {
	step := grain + d.round(d.span("step", 300*time.Millisecond))
	who := []Who{Majority, Minority}[d.below("who", 2)]
	return SwizzleClog{Aim(who), step}
}
