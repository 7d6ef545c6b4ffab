package shrink

import (
	"slices"
	"time"

	"distsim/faults"
	"distsim/sim"
)

// The fault that causes a failure must hit a certain write, sync or message, and the faults before it only decide when that
// comes. Without them it misses. But runs with few faults have occasions of the same sort, and it can be aimed at those.

// An Occasion is a write, a sync or a message of a node.
type Occasion struct {
	At         sim.Time
	Node, Peer sim.NodeID // Peer is the receiver of a message
	What       string     // equal for occasions of one sort, such as the syncs of a file
	Lost       sim.Time   // of the last write to a file that a crash has damaged: the time of that crash
}

// A stage is a plan, and the occasions of its run.
type stage struct {
	plan      faults.Plan
	occasions []Occasion
}

// aimer moves the last faults of one failure.
type aimer struct {
	*searcher
	d    dice
	all  []faults.Entry // of the failure, in the order of time
	own  stage          // the failure
	calm stage          // a run with at most one fault; it has no plan until it is needed
}

// aimWhile tries the last faults of the best plan at other occasions of the sort that they have followed, while too many are left.
func (s *searcher) aimWhile(tooMany func() bool) {
	for s.Occasions != nil && !s.Bounds.Script && tooMany() && !s.over() {
		a := &aimer{searcher: s, d: dice(s.runs), all: s.effective(), own: s.stage(s.best.Plan)}
		if !a.search() {
			return
		}
		s.trim()
	}
}

func (s *searcher) stage(p faults.Plan) stage {
	occasions, took := s.Occasions(p.Clone(), s.most())
	s.count(Seen{Took: took})
	return stage{p, occasions}
}

// search reports whether it has found a failure with fewer faults.
func (a *aimer) search() bool {
	const patience = 100 // candidates in a row that could not be made, or have been tried
	for idle := 0; idle < patience && len(a.all) > 0 && !a.over(); idle++ {
		before := a.runs
		if p, ok := a.candidate(); ok && len(p.Faults) < len(a.best.Plan.Faults) && a.try(p, anyWeight) {
			return true
		}
		if a.runs > before {
			idle = 0
		}
	}
	return false
}

// candidate has the faults of a stage up to an occasion, and then a group of the failure's faults. If there is room,
// the group comes again at later occasions.
func (a *aimer) candidate() (p faults.Plan, ok bool) {
	group := a.group()
	cue, ok := a.cueOf(group[0])
	if !ok {
		return p, false
	}
	if cue.Peer == 0 && a.d.below(2) == 0 { // the other sync may be a faster one
		cue.At = max(cue.At, group[0].At-sim.Time(time.Microsecond))
	}
	on, like := a.choose(cue, handful-len(group))
	if len(like) == 0 {
		return p, false
	}
	p = on.plan.Clone()
	p.Quotas = nil
	p.Faults = only(p.Faults, func(e faults.Entry) bool { return e.At <= like[0].At && !slices.Contains(a.best.Seen.Idle, e.String()) })
	stretch := time.Duration(1 + a.d.below(2)*a.d.below(3))
	for len(like) > 0 {
		o := like[0]
		p.Faults = append(p.Faults, a.moved(group, cue, o, stretch)...)
		if len(p.Faults)+len(group) > handful {
			break
		}
		like = a.after(like)
	}
	slices.SortStableFunc(p.Faults, byTime)
	return p, true
}

// after skips the first of some occasions, and either all of its node or a random number.
func (a *aimer) after(like []Occasion) []Occasion {
	if first := like[0]; first.Peer == 0 && a.d.below(4) > 0 { // other nodes often save the same news at once
		return slices.DeleteFunc(slices.Clone(like), func(o Occasion) bool { return o.Node == first.Node })
	}
	return like[1+a.d.below(len(like))/2:]
}

// group draws the faults to move: the last, often with some that come before it or are still in force.
func (a *aimer) group() []faults.Entry {
	n := len(a.all)
	switch a.d.below(4) {
	case 0:
		return a.all[max(n-2-a.d.below(handful-1), 0):]
	case 1:
		inForce := only(a.all[:n-1], func(e faults.Entry) bool { return overlaps(e, a.all[n-1]) })
		for len(inForce) >= handful {
			i := a.d.below(len(inForce))
			inForce = slices.Delete(inForce, i, i+1)
		}
		return append([]faults.Entry{a.all[n-1]}, inForce...)
	}
	return a.all[n-1:]
}

// cueOf draws the occasion that a fault has followed on its nodes. For a crash that is mostly a write that it has damaged,
// and for any fault of a disk a recent write or sync. Otherwise it is the latest, and of several at one instant the rarest.
func (a *aimer) cueOf(e faults.Entry) (cue Occasion, ok bool) {
	const recent = 32
	nodes := nodesOf(e)
	before := slices.DeleteFunc(slices.Clone(a.own.occasions), func(o Occasion) bool {
		return o.At > e.At || len(nodes) > 0 && !slices.Contains(nodes, o.Node) && !slices.Contains(nodes, o.Peer)
	})
	if len(before) == 0 || e.After.Subject != 0 {
		return cue, false
	}
	lost := slices.DeleteFunc(slices.Clone(before), func(o Occasion) bool { return o.Lost < e.At })
	kind := e.Fault.Kind()
	if kind == "crash" && len(lost) > 0 && a.d.below(8) > 0 {
		return lost[a.d.below(len(lost))], true
	}
	if (kind == "crash" || kind == "disk_stall") && a.d.below(4) > 0 {
		for _, o := range slices.Backward(before[max(len(before)-recent, 0):]) {
			if o.Peer == 0 {
				return o, true
			}
		}
	}
	latest := before[len(before)-1].At
	before = slices.DeleteFunc(before, func(o Occasion) bool { return o.At < latest })
	return slices.MinFunc(before, func(x, y Occasion) int { return len(a.own.like(x)) - len(a.own.like(y)) }), true
}

// like lists the occasions of a cue's sort.
func (st *stage) like(cue Occasion) (all []Occasion) {
	for _, o := range st.occasions {
		if o.What == cue.What && o.Node.IsClient() == cue.Node.IsClient() && o.Peer.IsClient() == cue.Peer.IsClient() {
			all = append(all, o)
		}
	}
	return all
}

// choose draws a stage, and its occasions like a cue from some point on. In the failure's own run that point follows
// as few faults as possible: at most room, or at times up to half of all.
func (a *aimer) choose(cue Occasion, room int) (*stage, []Occasion) {
	if a.d.below(3) > 0 {
		if a.calm.plan.Faults == nil || len(a.calm.like(cue)) == 0 || a.d.below(12) == 0 {
			a.rehearse(cue)
		}
		if like := a.calm.like(cue); len(like) > 0 {
			return &a.calm, like[a.d.below(len(like)):]
		}
	}
	if a.d.below(3) == 0 {
		room = max(room, len(a.all)/2)
	}
	like := a.own.like(cue)
	early := slices.IndexFunc(like, func(o Occasion) bool { return len(a.upTo(o)) > max(room, len(a.upTo(like[0]))) })
	if early < 0 {
		early = len(like)
	}
	return &a.own, like[a.d.below(early):]
}

// upTo lists the failure's faults that have begun by an occasion of its run.
func (a *aimer) upTo(o Occasion) []faults.Entry {
	return only(a.all, func(e faults.Entry) bool { return e.At <= o.At })
}

// rehearse makes a new calm stage, under another seed from the second on. It has no faults, unless the previous one
// has shown that occasions like a cue need some.
func (a *aimer) rehearse(cue Occasion) {
	p := a.own.plan.Clone()
	p.Faults, p.Overrides, p.Reseed, p.Quotas = []faults.Entry{}, nil, nil, nil
	if previous := a.calm.plan.Faults; previous != nil {
		p.Seed = uint64(1 + a.d.below(100_000))
		if len(previous) > 0 || len(a.calm.like(cue)) == 0 {
			p.Faults = a.provoking(cue)
		}
	}
	a.calm = a.stage(p)
}

// provoking draws a fault that may lead to occasions like a cue: the longer of two that came before one.
func (a *aimer) provoking(cue Occasion) []faults.Entry {
	like := a.own.like(cue)
	o := like[a.d.below(len(like))]
	earlier := a.upTo(o)
	if inForce := only(earlier, func(e faults.Entry) bool { return e.For > 0 && e.At+sim.Time(e.For) >= o.At }); len(inForce) > 0 {
		earlier = inForce
	}
	if len(earlier) == 0 {
		return earlier
	}
	e, other := earlier[a.d.below(len(earlier))], earlier[a.d.below(len(earlier))]
	if other.For > e.For {
		e = other
	}
	e.At = a.all[0].At
	return []faults.Entry{e}
}

// moved is a group of faults at another occasion, on its nodes, and maybe longer.
func (a *aimer) moved(group []faults.Entry, from, to Occasion, stretch time.Duration) (out []faults.Entry) {
	for _, e := range group {
		e.Fault = faults.Rename(e.Fault, swapping(from.Node, to.Node))
		e.Fault = faults.Rename(e.Fault, swapping(swapping(from.Node, to.Node)(from.Peer), to.Peer))
		e.For = max(e.For, min(e.For*stretch, a.longest(e.Fault.Kind())))
		if e.After.Subject == 0 {
			e.At = max(e.At-from.At+to.At, a.own.plan.Start)
		}
		out = append(out, e)
	}
	return out
}

// longest is how long the failure's faults of a kind last at most. The fault model may allow no more.
func (a *aimer) longest(kind faults.Kind) (most time.Duration) {
	for _, e := range a.all {
		if e.Fault.Kind() == kind {
			most = max(most, e.For)
		}
	}
	return most
}

// swapping exchanges the names of two nodes.
func swapping(a, b sim.NodeID) func(sim.NodeID) sim.NodeID {
	return func(id sim.NodeID) sim.NodeID {
		switch id {
		case a:
			return b
		case b:
			return a
		}
		return id
	}
}
