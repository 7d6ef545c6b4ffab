package minimize

import (
	"slices"

	"distsim/internal/describe/steps"
	"distsim/sim"
)

// simplify removes from a recorded schedule what hardly ever matters: most injected faults, and the exact
// times at which syncs end and timers fire.
func (s *search) simplify() {
	s.try(s.causalPast(), manner{exact: true}, 0)
	for _, edit := range []func([]step) bool{dropFaults, endIdleSyncs, ownMessagesFirst, endSyncs, fireOnTime} {
		s.bisect(edit, 0, len(s.current.steps), 4)
	}
}

// bisect applies an edit to a stretch, or else to its halves. The edit reports whether it has changed anything.
func (s *search) bisect(edit func([]step) bool, from, to, depth int) {
	list := s.copy()
	to = min(to, len(list))
	if from >= to || s.exhausted() || !edit(list[from:to]) || s.try(list, manner{exact: true}, s.current.cost/10) || depth == 0 {
		return
	}
	s.bisect(edit, (from+to)/2, to, depth-1)
	s.bisect(edit, from, (from+to)/2, depth-1)
}

// causalPast returns the steps that the last one depends on.
func (s *search) causalPast() []step {
	list := s.copy()
	needed, active := make([]bool, len(list)+1), make([]bool, len(s.byPlace))
	for i, x := range slices.Backward(list) {
		if needed[i+1] || i == len(list)-1 || active[place(x.node)] || x.kind >= boot {
			needed[i+1], needed[x.source+1], active[place(x.node)] = true, true, true
		}
	}
	return slices.DeleteFunc(list, func(x step) bool { return !needed[x.id+1] })
}

// skipped is a step that cannot happen.
var skipped = step{id: none, source: none}

func dropFaults(list []step) (changed bool) {
	for i := range list {
		if list[i].kind == inject {
			list[i], changed = skipped, true
		}
	}
	return changed
}

// endIdleSyncs lets those syncs end at once during which their node does nothing.
func endIdleSyncs(list []step) (changed bool) {
	var ends []int32 // by place: 1 if the node's next steps end all its syncs
	for i := len(list) - 1; i >= 0; i-- {
		x := &list[i]
		if x.hold && get(ends, place(x.node)) == 1 {
			x.hold, changed = false, true
		}
		ends = set(ends, place(x.node), none)
		if x.kind == syncEnd && !x.hold {
			ends[place(x.node)] = 1
		}
	}
	return changed
}

func ownMessagesFirst(list []step) bool { return unset(list, func(x *step) *bool { return &x.ahead }) }
func endSyncs(list []step) bool         { return unset(list, func(x *step) *bool { return &x.hold }) }
func fireOnTime(list []step) bool       { return unset(list, func(x *step) *bool { return &x.late }) }

func unset(list []step, flag func(*step) *bool) (changed bool) {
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
	s.how.Observer = fields
	before := s.spent
	fails := s.reprice()
	s.how.Observer, s.inspected = nil, len(s.current.steps)
	s.spent += 4 * (s.spent - before) // for the reflection
	for i := 0; fails && i < len(s.current.steps); i++ {
		x, seen := &s.current.steps[i], fields.StepOf(s.facts[i].record)
		x.changes = 0
		if seen == nil {
			continue
		}
		for field := range max(len(seen.Before), len(seen.After)) {
			if seen.Before.At(field) != seen.After.At(field) {
				x.changes |= 1 << (field % 64)
			}
		}
	}
}
