package reenact

import (
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/kernel"
	"distsim/internal/plan/down"
	"distsim/sim"
)

// An injection is the fault of a step that has run.
type injection struct {
	*Fault
	step    int32
	since   sim.Time
	heal    func() // nil once it has ended
	overdue bool
}

// makeRoom reports whether one more server may go down. It resumes a paused one if that helps.
func (p *player) makeRoom(s *Step) bool {
	for i := 0; i < len(p.all) && p.stopped >= p.Model.MaxDown && p.strict(); i++ {
		if n := &p.all[i]; n.paused && n.allowed && n.ID.IsServer() {
			p.resume(n)
			if !p.reach(s, 0) {
				return false
			}
		}
	}
	return p.stopped < p.Model.MaxDown || p.misses()
}

// awaitsRecovery reports whether the model forbids a node's crash until other servers have recovered.
func (p *player) awaitsRecovery(n *node) bool {
	return down.Check(p.World, p.Model.MaxDown, down.Stop{Nodes: []sim.NodeID{n.ID}}, nil) != nil
}

func (p *player) runCrash(n *node, s *Step) {
	if !p.reach(s, 0) || !p.World.Up(n.ID) {
		return
	}
	counts := n.ID.IsServer() && !(n.paused && n.allowed)
	if counts && !p.makeRoom(s) || !(n.crashes && slices.Contains(p.Model.CrashModels, s.Model)) && !p.misses() {
		return
	}
	if p.awaitsRecovery(n) {
		return
	}
	p.endPause(n)
	p.begin(n, s, None, CrashCost).Nth = 0
	p.beginDowntime(n, faults.Entry{Fault: faults.Crash{Target: faults.On(n.ID), Model: s.Model}, At: p.now()})
	p.World.Crash(n.ID, s.Model)
	p.end(n)
}

// prepareCrash arranges the crash within a step that begins, if the list has one next.
func (p *player) prepareCrash(n *node, s *Step) {
	i := n.listed
	for i != None && (p.used[i] || &p.list[i] == s) {
		i = p.next[i]
	}
	if i == None || p.list[i].Kind != Crash || p.list[i].Nth == 0 || s.ID == None || !n.crashes || p.awaitsRecovery(n) {
		return
	}
	c, at, record := &p.list[i], i, p.World.Trace().Len+1
	strike := sim.Strike{On: sim.Identity{Subject: sim.OfRecord, K: record}, Node: n.ID, Effect: int(c.Nth), Model: c.Model}
	strike.Begins = func(w *sim.World) {
		p.used[at], p.midStep = true, true
		p.begin(n, c, None, CrashCost+holdCost)
		f := faults.Crash{Target: faults.On(n.ID), Model: c.Model, BeforeEffect: int64(c.Nth)}
		p.beginDowntime(n, faults.Entry{Fault: f, After: runningStep(w)})
	}
	p.World.StrikeAt(strike, nil)
}

// runningStep is the event by which a plan names the step that is running.
func runningStep(w *sim.World) sim.Identity {
	c, _ := w.Trigger()
	if c.Kind == sim.KindBoot {
		return sim.Identity{Subject: sim.OfNode, Node: c.Node, Name: "sim.Boot", K: uint64(c.Inc)}
	}
	return w.Trace().Identity(&sim.Record{Core: c})
}

func (p *player) beginDowntime(n *node, e faults.Entry) {
	n.crashed, n.overdue, n.since, n.crash = true, false, p.now(), e
	p.stop(n, 1)
}

func (p *player) endDowntime(n *node) {
	if !n.crashed {
		return
	}
	n.crashed, n.crash.For = false, time.Duration(max(p.now()-n.since, p.downtime, 1))
	p.Debt += times(p.now()-n.since-1, p.Most)
	p.entries = append(p.entries, n.crash)
	p.stop(n, -1)
}

func (p *player) restart(n *node, s *Step) {
	p.World.Restart(n.ID)
	p.collect()
	i := slices.IndexFunc(p.fixed, func(e kernel.Event) bool { return e.Kind == kernel.Boot && e.To == uint32(n.ID) })
	p.event = p.fixed[i]
	p.fixed = slices.Delete(p.fixed, i, i+1)
	p.boot(n, s, &p.event)
}

func (p *player) runInject(s *Step) {
	f := s.Key.(*Fault)
	if !p.reach(s, 0) {
		return
	}
	if f.stops && p.strict() {
		p.makeRoom(s) // the model decides in the end, since the node may be down already
	}
	id := p.enter(s, None, FaultCost).ID
	heal := p.stage.Faults.Internals().Inject(f.Fault)
	if heal == nil {
		return
	}
	if f.stops {
		p.stopped++
	}
	p.injected = append(p.injected, injection{Fault: f, step: id, since: p.now(), heal: heal})
	p.collect()
	p.refreshAll()
}

func (p *player) runHeal(s *Step) {
	source := get(p.became, int(s.Source))
	for i := range p.injected {
		x := &p.injected[i]
		if x.step == source && x.heal != nil && !x.forever && p.reach(s, x.since+p.leastOf(x)) && x.heal != nil {
			p.heal(x, s)
		}
	}
}

func (p *player) leastOf(x *injection) sim.Time { return sim.Time(p.least[string(x.Kind())]) }

func (p *player) heal(x *injection, s *Step) {
	p.noteMissable()
	p.enter(s, x.step, holdCost)
	p.endInjection(x)()
	p.collect()
	p.refreshAll()
}

// endInjection lists a fault that ends now, and returns the function that ends it.
func (p *player) endInjection(x *injection) func() {
	e, heal := faults.Entry{Fault: x.Fault, At: x.since}, x.heal
	if !x.forever {
		e.For = time.Duration(max(p.now()-x.since, p.leastOf(x), 1))
	}
	if x.stops {
		p.stopped, p.freed = p.stopped-1, p.now()
	}
	p.entries, x.heal = append(p.entries, e), nil
	return heal
}

// outlastFaults lets time pass until the crashes and the injected faults may end.
func (p *player) outlastFaults() {
	var end sim.Time
	for i := range p.all {
		if n := &p.all[i]; n.crashed {
			end = max(end, n.since+p.downtime)
		}
	}
	for i := range p.injected {
		if x := &p.injected[i]; x.heal != nil {
			end = max(end, x.since+p.leastOf(x))
		}
	}
	if end > p.now() {
		p.reach(&Step{}, end)
	}
}

// finish ends all faults right after the last step. With release, the scheduler then goes on.
func (p *player) finish(release bool) {
	p.chargeLosses()
	p.kernel.Advance(int64(p.now() + 1))
	p.loseRestByChance()
	p.noteFates()
	for i := range p.all {
		n := &p.all[i]
		if !p.sleeps(n) {
			p.noteWaits(n, None)
		}
		if release && n.paused {
			p.World.Resume(n.ID)
		}
		if release && n.crashed {
			p.World.Restart(n.ID)
		}
		if release && p.mayQuit(n) {
			p.World.AskMost(n.ID, p.kernel.Operation(uint32(n.ID)))
		}
		p.endPause(n)
		p.endDowntime(n)
	}
	for i := range p.injected {
		if x := &p.injected[i]; x.heal != nil {
			if heal := p.endInjection(x); release && !x.forever {
				heal()
			}
		}
	}
	if !release && p.compiler == nil {
		return
	}
	p.collect()
	events := p.appendInFlight(p.fixed)
	for i := range p.all {
		events = p.appendSyncs(events, &p.all[i])
	}
	p.fixed = events
	if release {
		p.kernel.Release(events)
	}
	p.compiler.finish(p)
}

// appendSyncs appends the ends of a node's unfinished syncs.
func (p *player) appendSyncs(events []kernel.Event, n *node) []kernel.Event {
	for _, s := range n.syncs {
		start := max(s.issued, n.freeAt)
		n.freeAt = start + p.sync.possible(max(p.sync.usual, p.now()-start))
		p.compiler.synced(&s, n.freeAt-start)
		s.At = int64(n.freeAt)
		events = append(events, s.Event)
	}
	return events
}

// withinModel checks what the player does not keep track of: injected faults, and crashes within steps.
func (p *player) withinModel() bool {
	return len(p.injected) == 0 && !p.midStep || p.Model.Check(p.entries) == nil
}
