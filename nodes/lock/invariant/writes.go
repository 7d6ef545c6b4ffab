package invariant

import (
	"distsim/internal/check/safety"
	"distsim/sim"
)

// staleWrite is L2 at a resource: it accepts no write under a smaller token than one that
// it has accepted before, in this incarnation or, if somebody was told of that, in an
// earlier one. What nobody was told of may have been forgotten in a crash.
type staleWrite struct {
	name      string
	resources sim.PerNode[resource]
}

// resource is the mirror of one.
type resource struct {
	incarnation uint32
	seen        uint64
	fences      map[string]*fence // by lock
}

// fence is the writes with the largest tokens, of one lock at one resource.
type fence struct {
	incarnation    uint32
	accepted, told Acceptance // in that incarnation
	toldBefore     Acceptance // in earlier ones
}

// fence is that of a lock, in the present incarnation.
func (r *resource) fence(lock string) *fence {
	f := r.fences[lock]
	if f == nil {
		f = &fence{}
		r.fences[lock] = f
	}
	if f.incarnation != r.incarnation {
		*f = fence{incarnation: r.incarnation, toldBefore: larger(f.told, f.toldBefore)}
	}
	return f
}

func larger(a, b Acceptance) Acceptance {
	if a.Token > b.Token {
		return a
	}
	return b
}

// Name is the invariant's name.
func (s *staleWrite) Name() string { return s.name }

// Check judges what the resource has accepted in the event.
func (s *staleWrite) Check(w *sim.World, id sim.NodeID) *sim.Violation {
	node, ok := w.Node(id).(fencedResource)
	if !ok {
		return nil
	}
	r := s.resource(id, w.Incarnation(id))
	var found *sim.Violation
	for n := node.Accepted(); r.seen < n; {
		r.seen++
		a := node.Acceptance(r.seen)
		f := r.fence(a.Lock)
		if v := f.stale(id, a); v != nil && found == nil {
			found = v
		}
		f.accepted = larger(a, f.accepted)
	}
	return found
}

func (s *staleWrite) resource(id sim.NodeID, incarnation uint32) *resource {
	r := s.resources.Of(id)
	if r.fences == nil {
		r.fences = map[string]*fence{}
	}
	if r.incarnation != incarnation {
		r.incarnation, r.seen = incarnation, 0
	}
	return r
}

// stale judges a write by those before it. What is found on the disk was accepted before
// anything that has been told since.
func (f *fence) stale(at sim.NodeID, a Acceptance) *sim.Violation {
	before := f.accepted
	if !a.Recovered {
		before = larger(f.toldBefore, before)
	}
	if !safety.Stale(a.Token, before.Token) {
		return nil
	}
	v := violation([]sim.NodeID{at}, a.Lock, "%v accepts a write to %s by %v with token %d after one by %v with token %d",
		at, a.Lock, a.By, a.Token, before.By, before.Token)
	return rests(v.Titled("%v accepts a write to %s from %v, a former holder", at, a.Lock, a.By), "written")
}

// Leaves takes note of what the resource tells. Within the incarnation the order in which
// it accepts says more: an answer may leave in the middle of a step, or late.
func (s *staleWrite) Leaves(w *sim.World, from, _ sim.NodeID, m sim.Message) *sim.Violation {
	answer, ok := m.(AcceptedWrite)
	if !ok {
		return nil
	}
	if a, ok := answer.AcceptedWrite(); ok {
		f := s.resource(from, w.Incarnation(from)).fence(a.Lock)
		f.told = larger(f.told, a)
	}
	return nil
}
