package reorder

import (
	"slices"

	"distsim/internal/describe/steps"
	"distsim/internal/run/reenact"
	"distsim/sim"
)

// simplify removes from a recorded schedule what hardly ever matters: most injected faults, and the exact
// times at which syncs end and timers fire.
func (s *search) simplify() {
	s.try(s.causalPast(), reenact.Manner{Exact: true}, 0)
	for _, edit := range []func([]reenact.Step) bool{dropFaults, endIdleSyncs, ownMessagesFirst, endSyncs, fireOnTime} {
		s.bisect(edit, 0, len(s.current.steps), 4)
	}
}

// bisect applies an edit to a stretch, or else to its halves. The edit reports whether it has changed anything.
func (s *search) bisect(edit func([]reenact.Step) bool, from, to, depth int) {
	list := s.copy()
	to = min(to, len(list))
	if from >= to || s.exhausted() || !edit(list[from:to]) || s.try(list, reenact.Manner{Exact: true}, s.current.cost/10) || depth == 0 {
		return
	}
	s.bisect(edit, (from+to)/2, to, depth-1)
	s.bisect(edit, from, (from+to)/2, depth-1)
}

// causalPast returns the steps that the last one depends on.
func (s *search) causalPast() []reenact.Step {
	list := s.copy()
	needed, active := make([]bool, len(list)+1), make([]bool, len(s.ByPlace))
	for i, x := range slices.Backward(list) {
		if needed[i+1] || i == len(list)-1 || active[reenact.Place(x.Node)] || x.Kind >= reenact.Boot {
			needed[i+1], needed[x.Source+1], active[reenact.Place(x.Node)] = true, true, true
		}
	}
	return slices.DeleteFunc(list, func(x reenact.Step) bool { return !needed[x.ID+1] })
}

// skipped is a step that cannot happen.
var skipped = reenact.Step{ID: reenact.None, Source: reenact.None}

func dropFaults(list []reenact.Step) (changed bool) {
	for i := range list {
		if list[i].Kind == reenact.Inject {
			list[i], changed = skipped, true
		}
	}
	return changed
}

// endIdleSyncs lets those syncs end at once during which their node does nothing.
func endIdleSyncs(list []reenact.Step) (changed bool) {
	ends := map[sim.NodeID]bool{} // the node's next steps end all its syncs
	for i := len(list) - 1; i >= 0; i-- {
		x := &list[i]
		if x.Hold && ends[x.Node] {
			x.Hold, changed = false, true
		}
		ends[x.Node] = x.Kind == reenact.SyncEnd && !x.Hold
	}
	return changed
}

func ownMessagesFirst(list []reenact.Step) bool {
	return unset(list, func(x *reenact.Step) *bool { return &x.Ahead })
}
func endSyncs(list []reenact.Step) bool {
	return unset(list, func(x *reenact.Step) *bool { return &x.Hold })
}
func fireOnTime(list []reenact.Step) bool {
	return unset(list, func(x *reenact.Step) *bool { return &x.Late })
}

func unset(list []reenact.Step, flag func(*reenact.Step) *bool) (changed bool) {
	for i := range list {
		f := flag(&list[i])
		changed = changed || *f
		*f = false
	}
	return changed
}

// inspect notes which fields each step changes. Most steps of a long run change none, or only a few timestamps.
func (s *search) inspect() {
	fields := steps.NewRecorder()
	fields.Start(steps.Options{Until: sim.Never})
	s.How.Observer = fields
	before := s.Spent
	fails := s.reprice()
	s.How.Observer, s.inspected = nil, len(s.current.steps)
	s.Spent += 4 * (s.Spent - before) // for the reflection
	for i := 0; fails && i < len(s.current.steps); i++ {
		x, seen := &s.current.steps[i], fields.StepOf(s.Facts[i].Record)
		x.Changes = 0
		if seen == nil {
			continue
		}
		for field := range max(len(seen.Before), len(seen.After)) {
			if seen.Before.At(field) != seen.After.At(field) {
				x.Changes |= 1 << (field % 64)
			}
		}
	}
}
