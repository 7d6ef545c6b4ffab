package faults

import (
	"cmp"
	"slices"
	"time"

	"distsim/sim"
)

// A pattern is a few faults that belong together, such as a restart with the clock set back. A run repeats one or two
// patterns, each time right after a step of a node, so they fall where there is work. The scenes planner plays them:
// a scene is one repetition, and its faults last for a time instead of a number of steps.
type pattern struct {
	weight   int
	follows  cue
	possible func(m Model, w *sim.World) bool
	play     func(s *scenes, node sim.NodeID)
}

// A cue is the kind of step that a pattern follows.
type cue int

const (
	serverStep cue = iota
	serverSync     // mostly one that syncs, if the server has any
	clientStep     // mostly one that receives a reply
	anyMessage     // the run has dense holds, in place of all other patterns
)

func patterns() []*pattern {
	return append([]*pattern{
		{12, serverSync, func(m Model, _ *sim.World) bool { return m.mayStop("crash") }, (*scenes).restartAtStep},
		{3, anyMessage, mayStraggle, nil},
		{5, clientStep, func(m Model, _ *sim.World) bool { return m.Clients > 0 && len(m.clientStoppers()) > 0 }, (*scenes).stopClient},
		{3, serverStep, func(m Model, _ *sim.World) bool { return len(m.outages()) > 0 }, (*scenes).outage},
	}, clockPatterns()...)
}

func clockPatterns() []*pattern {
	return []*pattern{
		{8, serverStep, func(m Model, _ *sim.World) bool { return m.offsets() }, (*scenes).offsetClock},
		{4, serverStep, func(m Model, _ *sim.World) bool { return m.drifts() && m.Servers > 1 }, (*scenes).driftApart},
		{4, serverStep, maySkew, (*scenes).skewApart},
		{8, clientStep, maySkewClient, (*scenes).skewApart},
	}
}

// drawPatterns chooses the patterns of a run, by their weights; nil if the model allows none.
func drawPatterns(m Model, w *sim.World, r *stream) []*pattern { return drawAmong(patterns(), m, w, r) }

func drawAmong(all []*pattern, m Model, w *sim.World, r *stream) (chosen []*pattern) {
	var urn []*pattern
	for _, p := range all {
		if p.possible(m, w) {
			urn = append(urn, slices.Repeat([]*pattern{p}, p.weight)...)
		}
	}
	for n := oneOf(r, 1, 2, 2); n > 0 && len(urn) > 0; n-- {
		chosen = append(chosen, oneOf(r, urn...))
	}
	return chosen
}

func (p *pattern) isDense() bool { return p.follows == anyMessage }

func mayStraggle(m Model, w *sim.World) bool { return m.Allows("straggler") && !w.Net().FIFO }

func (m Model) mayStop(k Kind) bool { return m.Allows(k) && m.MaxDown > 0 }

// clientStoppers are the kinds by which the model lets a client be stopped.
func (m Model) clientStoppers() []Kind {
	return slices.DeleteFunc([]Kind{"pause", "crash"}, func(k Kind) bool { return !m.aimsAtClients(k) })
}

// outages are the situations that the model allows, and that a server outlives.
func (m Model) outages() []situation {
	return slices.DeleteFunc(slices.Clone(situations), func(x situation) bool { return !x.possible(m) || x.kind == "terminate" })
}

// playPattern plans scene n, unless the pattern's previous faults have yet to heal. A long fault does not hold up the run's other pattern.
func (s *scenes) playPattern(n int) {
	p, node := s.steps.pattern, s.steps.cue
	if s.w.Now() < s.healed[p] {
		return
	}
	if s.rand.seek(n, "pattern"); node == 0 { // the nodes are idle
		if node = sim.Server(1 + s.rand.below(s.model.Servers)); p.follows == clientStep {
			node = sim.Client(1 + s.rand.below(s.model.Clients))
		}
	}
	p.play(s, node)
	if !s.rand.chance(s.overlap) {
		for _, a := range s.todo {
			if a.timed != nil {
				s.healed[p] = max(s.healed[p], s.w.Now()+sim.Time(a.timed.For))
			}
		}
	}
}

// then plans a fault with a length of its own, a while after the previous action.
func (s *scenes) then(wait time.Duration, e Entry) {
	s.todo = append(s.todo, action{wait: sim.Time(wait), timed: &e})
}

// beginTimed injects a fault that ends by itself, unless the model forbids it now.
func (s *scenes) beginTimed(e Entry, free bool) {
	e.At = s.w.Now()
	if !s.sparesFirst() && e.Check() == nil && e.Fault.blocked(&s.in.stage) == nil && s.model.within(append(s.in.entries, e), e) == nil && (free || s.affords(e.Fault)) {
		s.in.arrange(s.in.add(e))
	}
}

// timeout is the unit of lengths: the model's longest fault is to outlast a few of the system's timeouts.
func (s *scenes) timeout() time.Duration {
	_, most := s.model.lengths()
	return most / 4
}

// length draws a length with each octave about as likely as any other, in steps that read well.
func (s *scenes) length(least, most time.Duration) time.Duration {
	least = max(least, time.Duration(tick))
	d := time.Duration(s.rand.spread(int64(least), int64(max(least, most))))
	step := time.Duration(tick)
	for step*1000 <= d {
		step *= 10
	}
	return max(d.Truncate(step), least)
}

// outlasting draws a length above the system's timeouts, and in some runs one of up to Model.Long.
func (s *scenes) outlasting() time.Duration {
	if most := 4 * s.timeout(); s.model.Long > most && s.rand.chance(s.long) {
		return s.length(oneOf(&s.rand, most, max(most, s.model.Long/2)), s.model.Long)
	}
	return s.length(3*s.timeout()/2, 8*s.timeout())
}

// restartEntry is a crash of some servers, mostly a short one that loses all unsynced writes.
func (s *scenes) restartEntry(ids ...sim.NodeID) Entry {
	f := s.crash(ids...).(Crash)
	first := s.script != nil && !s.script.repeats && !s.once
	if (s.rand.chance(50) || first) && slices.Contains(s.model.crashModels(), sim.LoseAll) {
		f.Model = sim.LoseAll
	}
	down := s.length(s.timeout()/1000, s.timeout()/10)
	if s.rand.chance(s.slowRestart) {
		down = s.length(s.timeout()/10, 4*s.timeout())
	}
	return Entry{Fault: f, For: max(down, s.model.MinDowntime)}
}

// A timing is when a server restarts, relative to its step.
type timing int

const (
	atOnce     timing = iota // during the step's sync, if it has one
	syncEnds                 // when its next sync is durable, before any reply
	soon                     // after its reply has arrived
	afterStall               // at the end of a stall of its disk
)

var (
	allTimings  = []timing{atOnce, syncEnds, syncEnds, soon, afterStall}
	aroundSyncs = []timing{syncEnds, atOnce, syncEnds, soon}
	afterStalls = []timing{afterStall, afterStall, syncEnds}
)

// restartAtStep restarts a server at one of the run's timings. In some runs all servers lose power together.
func (s *scenes) restartAtStep(node sim.NodeID) {
	victims := []sim.NodeID{node}
	if s.rand.chance(s.blackout) {
		victims = s.w.Servers()
	}
	e, latency := s.restartEntry(victims...), s.w.Net().Latency.Usual()
	switch when := oneOf(&s.rand, s.timings...); {
	case when == syncEnds && len(victims) == 1:
		e.Moment.Of = sim.Synced
		s.then(0, e)
	case when == soon:
		s.then(s.length(latency, 50*latency), e)
	case when == afterStall && s.model.Allows("disk_stall"):
		stall := s.length(s.timeout()/4, 2*s.timeout())
		s.then(0, Entry{Fault: DiskStall{Storage{Target: On(victims...)}}, For: stall + e.For/2 + 2*time.Duration(tick)})
		s.then(stall, e)
	default:
		s.then(0, e)
	}
}

// stopClient pauses or crashes a client right after it has sent a request or received a reply.
func (s *scenes) stopClient(client sim.NodeID) {
	if oneOf(&s.rand, s.model.clientStoppers()...) == "crash" {
		s.then(0, Entry{Fault: Crash{Target: On(client), Model: s.model.crashModels()[0]}, For: s.length(s.timeout()/100, 4*s.timeout())})
		return
	}
	s.then(0, Entry{Fault: Pause{Target: On(client)}, For: s.bounded(s.outlasting())})
}

// bounded cuts a length down to what the model allows.
func (s *scenes) bounded(d time.Duration) time.Duration {
	return min(d, max(4*s.timeout(), s.model.Long))
}

// outage puts a server out of reach for longer than the system's timers run.
func (s *scenes) outage(node sim.NodeID) {
	s.cutOff(oneOf(&s.rand, s.model.outages()...), node, s.bounded(s.outlasting()))
}

func (s *scenes) cutOff(x situation, node sim.NodeID, length time.Duration) {
	victims := []sim.NodeID{node}
	s.then(0, Entry{Fault: x.fault(s, victims, without(s.w.Servers(), victims)), For: length})
}

// offsetClock sets a server's wall clock back, or less often ahead, and then restarts it or cuts it off.
func (s *scenes) offsetClock(node sim.NodeID) {
	by, outages := s.model.Offset*oneOf[time.Duration](&s.rand, -1, -1, -1, 1), s.model.outages()
	if s.model.mayStop("crash") && s.rand.chance(70) {
		restart := s.restartEntry(node)
		length := s.bounded(restart.For + s.length(s.timeout()/4, s.timeout()))
		s.then(0, Entry{Fault: ClockOffset{On(node), by}, For: length})
		s.then(0, restart)
		return
	}
	length := s.length(s.timeout(), 4*s.timeout())
	if s.then(0, Entry{Fault: ClockOffset{On(node), by}, For: length}); len(outages) > 0 && s.rand.chance(70) {
		s.cutOff(oneOf(&s.rand, outages...), node, length)
	}
}

// driftApart has a server's clock run slow and all others fast, or less often the reverse, while it is cut off. A lease
// then lasts longer for its holder than for its grantor.
func (s *scenes) driftApart(node sim.NodeID) {
	if s.model.Allows("partition") && s.model.aimsAtClients("pause") && s.model.Clients > 1 && s.rand.chance(50) {
		s.raceFailover(cmp.Or(s.steps.serving, node))
		return
	}
	if s.rand.chance(s.leader) {
		node = s.victim()
	}
	ppm := s.model.DriftPPM * oneOf[int64](&s.rand, 1, 1, 1, -1)
	length := s.length(s.timeout(), 4*s.timeout())
	s.drift(0, node, ppm, length)
	if outages := s.model.outages(); len(outages) > 0 {
		s.cutOff(oneOf(&s.rand, outages...), node, length)
	}
}

// drift slows a server's clock down, and speeds those of the others up.
func (s *scenes) drift(wait time.Duration, node sim.NodeID, ppm int64, length time.Duration) {
	s.then(wait, Entry{Fault: ClockDrift{On(node), max(-ppm, -million)}, For: length})
	s.then(0, Entry{Fault: ClockDrift{On(without(s.w.Servers(), []sim.NodeID{node})...), max(ppm, -million)}, For: length})
}

// raceFailover aims the clients at the moment in which a slow server and its successor may both hold a lease, which
// is too short for them to meet by chance. Some clients lose the server first, so that they look for another. Then it
// is cut off, and all clients are paused until another server does something unusual. Those that have left resume first.
func (s *scenes) raceFailover(node sim.NodeID) {
	victim, stay, leave := []sim.NodeID{node}, workload(s.w), []sim.NodeID{}
	for n := 1 + s.rand.below(len(stay)/2); n > 0; n-- {
		leave = append(leave, s.rand.take(&stay))
	}
	lead, length := s.length(s.timeout()/2, s.timeout()), 2*s.timeout()
	s.then(0, Entry{Fault: Partition{Groups: [][]sim.NodeID{victim, sorted(leave)}}, For: lead + length})
	s.drift(lead, node, s.model.DriftPPM, length)
	s.then(0, Entry{Fault: Partition{Groups: [][]sim.NodeID{victim, without(s.w.Servers(), victim)}}, For: length})
	latency := s.w.Net().Latency.Usual()
	leave, stay = without(leave, s.model.Protected), without(stay, s.model.Protected)
	for i, client := range slices.Concat(leave, stay) {
		pause := action{begin: Pause{Target: On(client)}, lasts: 1}
		if i == len(leave) { // a write takes a few round trips
			pause.lingers = sim.Time(min(s.length(8*latency, 32*latency), s.timeout()/2))
		}
		s.todo = append(s.todo, pause)
	}
	s.steps.replaced = node
}

// RunLongFaults ends the fault phase, and generates no more faults. Model.Long lets some faults last longer than
// Model.Most, and RunLongFaults runs the world until those have healed. It reports whether the run can continue.
func (in *Installed) RunLongFaults(m Model) bool {
	w, ok := in.stage.world, true
	if s := in.scenes; s != nil && (in.longFaultsEnd(m) > w.Now()+sim.Time(s.timeout()/16) || s.hasLongAbsence()) {
		ok = s.endOpen()
	}
	for ok && in.longFaultsEnd(m) > w.Now() {
		ok = w.RunUntil(in.longFaultsEnd(m))
	}
	return ok
}

// endOpen heals the faults that would last until the next scene, since there is none. Long ones end last, because a replay
// waits only for those.
func (s *scenes) endOpen() bool {
	s.at, s.todo = (s.w.Now()/tick+1)*tick, nil
	var long []action
	for _, o := range s.open {
		switch {
		case s.isLong(o):
			long = append(long, action{end: o.index})
		case o.ages() || !s.isStaged(): // the clock faults of a script last for the whole phase
			s.todo = append(s.todo, action{end: o.index})
		}
	}
	s.todo = append(s.todo, long...)
	ok := true
	for ok && len(s.todo) > 0 {
		ok = s.act(func() bool { return true })
	}
	return ok
}

func (in *Installed) longFaultsEnd(m Model) (end sim.Time) {
	_, most := m.lengths()
	for i, e := range in.entries {
		if in.struck[i] && e.For > most && e.For <= m.Long {
			end = max(end, in.took[i]+sim.Time(e.For))
		}
	}
	return end
}
