package minimize

import (
	"cmp"
	"slices"

	"distsim/sim"
)

// Many debts come only from the times and the order that the list gives to independent steps. What the steps need of
// their times is a system of difference constraints. Its least solution is a schedule with the same causes and fewer debts.

// A bound says that one step happens at least a gap after another. With a negative gap it is a deadline for the other.
type bound struct {
	from, to int32
	gap      sim.Time
}

// A wait is a timer that was armed when a step of its node began, or when the run ended.
type wait struct {
	armed, step int32 // step is none at the end
	period      sim.Time
	fires       bool // in that step
}

// timing collects the constraints of a run, and solves them.
type timing struct {
	causes    []bound // in the order of their later steps
	deadlines []bound
	waits     []wait

	times []sim.Time
	after [][]bound // by bound.from
	undo  []bound   // earlier times, as gaps
}

// noteStep adds the constraints of a step that begins.
func (p *player) noteStep(n *node, o *step) {
	o.previous = n.latest
	if n.latest != none {
		gap := max(n.busyUntil-p.out[n.latest].at, 0)
		if o.kind == boot {
			gap = p.downtime
		}
		p.causes = append(p.causes, bound{n.latest, o.id, gap})
	}
	if o.kind != crash || !p.sleeps(n) {
		p.noteWaits(n, o.id)
	}
}

// sleeps reports whether the model lets a node be paused at any time.
func (p *player) sleeps(n *node) bool {
	return n.pauses && (n.id.IsClient() || p.model.MaxDown >= p.model.Servers)
}

func (p *player) noteWaits(n *node, step int32) {
	for i := range n.timers {
		t := &n.timers[i]
		if armed := get(p.byRecord, int(t.Step)); armed != none {
			p.waits = append(p.waits, wait{armed: armed, step: step, period: sim.Time(t.Due) - p.out[armed].at, fires: t == p.firing})
		}
	}
}

// noteDelivery adds the constraints of the message of the latest step.
func (p *player) noteDelivery(m *message) {
	step, held, flight := int32(len(p.out)-1), min(m.sent-p.out[m.source].at, 2*p.sync.usual), p.message
	if m.From == m.To {
		flight = span{most: 4 * p.margin()}
	}
	p.causes = append(p.causes, bound{m.after, step, m.sent - p.out[m.after].at + flight.least})
	p.deadlines = append(p.deadlines, bound{step, m.after, -held - flight.most})
}

// margin separates steps. It leaves room for the nanoseconds by which the player orders simultaneous ones.
func (p *player) margin() sim.Time { return p.message.least/500 + 20 }

// retimed returns the steps that have just run, at the earliest times that meet as many deadlines as possible.
// With later, no step happens earlier than it has, for nodes that read their clocks.
func (p *player) retimed(steps []step, later bool) []step {
	list, margin := slices.Clone(steps), p.margin()
	end := int32(len(list))
	p.times = zeros(p.times, len(list)+1)
	p.after = slices.Grow(p.after[:0], len(list)+1)[:len(list)+1]
	for i := range p.after {
		p.after[i] = p.after[i][:0]
	}
	for i := range list {
		p.times[i] = list[0].at
		if later {
			p.times[i] = list[i].at
		}
		p.causes = append(p.causes, bound{int32(i), end, 0})
	}
	p.orderFaults(list)
	p.orderOperations()
	optional := p.boundWaits(list)
	slices.SortFunc(p.causes, func(a, b bound) int { return int(a.to - b.to) })
	for _, b := range p.causes {
		b.gap += margin
		p.times[b.to] = max(p.times[b.to], p.times[b.from]+b.gap)
		p.after[b.from] = append(p.after[b.from], b)
	}
	p.rank(p.deadlines)
	p.rank(optional)
	for _, b := range append(p.deadlines, optional...) {
		b.gap += margin
		p.impose(b)
	}
	p.markLateTimers(list)
	for i := range list {
		list[i].at = p.times[i]
	}
	slices.SortStableFunc(list, func(a, b step) int { return cmp.Compare(a.at, b.at) })
	return list
}

// rank orders deadlines, of which the first win a conflict: mostly those of long timers, which do the most harm.
func (p *player) rank(deadlines []bound) {
	for i := range deadlines {
		j := p.random.intn(i + 1)
		deadlines[i], deadlines[j] = deadlines[j], deadlines[i]
	}
	if !p.random.oneIn(4) {
		slices.SortStableFunc(deadlines, func(a, b bound) int { return cmp.Compare(a.gap, b.gap) })
	}
}

// orderFaults keeps each step on its side of the injected faults, and limited crashes in their order.
func (p *player) orderFaults(list []step) {
	barrier, down := int32(0), int32(0)
	for i := int32(p.boots); i < int32(len(list)); i++ {
		if i > 0 {
			p.causes = append(p.causes, bound{barrier, i, 0})
		}
		switch k := list[i].kind; {
		case k == inject || k == heal:
			for ; barrier < i; barrier++ {
				p.causes = append(p.causes, bound{barrier, i, 0})
			}
		case (k == crash || k == boot) && p.model.MaxDown < p.model.Servers && i > 0:
			p.causes = append(p.causes, bound{down, i, 0})
			down = i
		}
	}
}

// orderOperations keeps an operation of the violation after those of them that had returned when it was invoked.
func (p *player) orderOperations() {
	stepOf := func(record uint64) int32 {
		i, _ := slices.BinarySearchFunc(p.facts, record, func(f stepFacts, r uint64) int { return cmp.Compare(f.record, r) })
		return int32(i - 1)
	}
	ops := p.world.PeekHistory()
	if len(p.blamed) == 0 || p.random.oneIn(2) {
		ops = p.blamed
	}
	for i := range ops {
		for j := range ops {
			if r := ops[i].Returned; r != 0 && r < ops[j].Invoked && stepOf(r) != none && stepOf(r) < stepOf(ops[j].Invoked) {
				p.causes = append(p.causes, bound{stepOf(r), stepOf(ops[j].Invoked), 0})
			}
		}
	}
}

// boundWaits adds the constraints of timers. It returns the deadlines that only spare a pause.
func (p *player) boundWaits(list []step) (optional []bound) {
	for _, w := range p.waits {
		switch {
		case w.step == none:
			optional = append(optional, bound{int32(len(list)), w.armed, -w.period})
		case w.fires:
			p.causes = append(p.causes, bound{w.armed, w.step, w.period - p.margin()})
			onTime := bound{w.step, w.armed, -w.period - p.margin()}
			if p.node(list[w.step].node).pauses {
				optional = append(optional, onTime)
				onTime.gap = -w.period - p.most
			}
			p.deadlines = append(p.deadlines, onTime)
		default:
			p.deadlines = append(p.deadlines, bound{w.step, w.armed, -w.period})
		}
	}
	return optional
}

// impose adds a deadline and delays steps to meet it, unless that is impossible.
func (p *player) impose(deadline bound) {
	p.undo = p.undo[:0]
	possible := true
	delay := func(b bound) {
		if at := p.times[b.from] + b.gap; at > p.times[b.to] {
			possible = possible && b.to != deadline.from && int(b.to) >= p.boots
			p.undo = append(p.undo, bound{to: b.to, gap: p.times[b.to]})
			p.times[b.to] = at
		}
	}
	delay(deadline)
	for i := 0; i < len(p.undo) && possible; i++ {
		for _, b := range p.after[p.undo[i].to] {
			delay(b)
		}
	}
	if possible {
		p.after[deadline.from] = append(p.after[deadline.from], deadline)
		return
	}
	for _, old := range slices.Backward(p.undo) {
		p.times[old.to] = old.gap
	}
}

// markLateTimers lets the timers wait whose steps now come after they are due.
func (p *player) markLateTimers(list []step) {
	for _, w := range p.waits {
		if w.fires {
			list[w.step].late = p.times[w.step] > p.times[w.armed]+w.period
		}
	}
}
