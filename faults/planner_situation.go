package faults

import (
	"slices"

	"distsim/sim"
)

// situation is a way for a scene to put its victims out of reach of the rest: the other servers or, if
// the clients coordinate the protocol, some clients.
type situation struct {
	name    string
	kind    Kind
	weights []int // of which a run's style takes one
	fault   func(s *scenes, victims, rest []sim.NodeID) Fault
}

var rarely = []int{0, 0, 1, 4}

var situations = []situation{
	{"cut", "partition", []int{2, 8, 32}, (*scenes).partition},
	{"partial", "partition", rarely, func(s *scenes, victims, rest []sim.NodeID) Fault { // the other servers reach both sides
		return Partition{Groups: [][]sim.NodeID{victims, {oneOf(&s.rand, rest...)}}}
	}},
	{"isolate", "isolate", []int{0, 1, 1}, func(s *scenes, victims, rest []sim.NodeID) Fault {
		return Isolate{Target: On(victims...), Clients: rest[0].IsClient() || s.rand.chance(s.clients)}
	}},
	{"oneway", "partition_one_way", []int{0, 0, 2, 8}, func(s *scenes, victims, rest []sim.NodeID) Fault {
		return PartitionOneWay{Scope: Scope{Target: On(victims...), Way: oneOf(&s.rand, In, Out), Peers: rest}}
	}},
	{"hold", "hold", []int{0, 0, 2, 8}, func(s *scenes, victims, rest []sim.NodeID) Fault {
		return Hold{Scope{Target: On(victims...), Way: oneOf(&s.rand, "", "", In, Out), Peers: rest}}
	}},
	{"crash", "crash", rarely, func(s *scenes, victims, _ []sim.NodeID) Fault { return s.crash(victims...) }},
	{"pause", "pause", rarely, func(s *scenes, victims, _ []sim.NodeID) Fault { return Pause{Target: s.stoppable(victims)} }},
	{"stall", "disk_stall", rarely, func(_ *scenes, victims, _ []sim.NodeID) Fault { return DiskStall{Storage{Target: On(victims...)}} }},
	{"terminate", "terminate", rarely, func(s *scenes, victims, _ []sim.NodeID) Fault { return Terminate{Target: s.stoppable(victims)} }},
}

// possible reports whether the model allows the situation.
func (x situation) possible(m Model) bool {
	switch x.kind {
	case "crash":
		return m.Allows(x.kind) && m.MaxDown > 0 && m.MinDowntime == 0
	case "pause", "terminate":
		return m.Allows(x.kind) && m.MaxDown > 0
	case "disk_stall":
		return m.Allows(x.kind)
	}
	return m.Allows(x.kind) && m.Servers > 1
}

// next plans the next scene: old faults end, some servers restart, and new faults begin.
func (s *scenes) next() {
	s.at = (s.w.Now()/tick + 1) * tick
	s.begun = append(s.begun, s.at)
	s.spent = s.events > 0 && s.w.Events() >= s.events || s.once && len(s.begun) > len(s.stages)
	n, last := len(s.begun), s.playedAll()
	if s.excerpt != nil && !last {
		n = s.excerpt.Scenes[n-1]
	}
	if s.rand.seek(n, "late"); s.rand.chance(s.late) {
		s.at += sim.Time(s.rand.below64(int64(min(2*sim.Time(s.w.Net().Latency.Usual()), s.longest()/8)/tick)+1)) * tick
	}
	s.todo, s.steps.replaced = s.todo[:0], 0
	for _, o := range s.open {
		if last || o.until <= len(s.begun) || o.ages() && s.at-s.in.entries[o.index].At >= s.longest() {
			s.todo = append(s.todo, action{end: o.index, wait: o.lingers})
		}
	}
	switch {
	case last:
	case s.dense != nil || len(s.cued) > 0:
		s.playDense(n)
	case s.sequence != nil:
		s.planStage(n)
	case s.script != nil:
		s.script.play(n)
	case s.lag > 0:
		s.planLagging(n)
	case s.rounds != nil:
		s.planRound(n)
	case s.patterns != nil:
		s.playPattern(n)
	default:
		s.planFaults(n)
	}
	if s.rand.seek(n, "steps"); len(s.todo) == 0 {
		s.steps.newScene()
	} else {
		s.at += s.todo[0].wait
	}
}

// planFaults plans the faults that begin with scene n.
func (s *scenes) planFaults(n int) {
	s.rand.seek(n, "victim")
	victim := s.victim()
	s.rand.seek(n, "restarts")
	for i := 0; s.restart > 0 && i < s.model.Servers; i++ {
		restarts, evenVictim := s.rand.chance(s.restart), s.rand.chance(30)
		if id := sim.Server(i + 1); restarts && (id != victim || evenVictim) {
			s.plan(s.crash(id), 0)
		}
	}
	if s.rand.seek(n, "situation"); !s.rand.chance(s.calm) {
		s.separate(victim)
	}
	s.rand.seek(n, "stragglers")
	for k := 0; k < 3 && s.rand.chance(s.stragglers); k++ {
		s.plan(s.straggler(victim), 1+int(s.rand.spread(1, 8)))
	}
}

// plan adds a fault to the next scene, unless it has no target.
func (s *scenes) plan(f Fault, lasts int) {
	if f.validate() == nil {
		s.todo = append(s.todo, action{begin: f, lasts: lasts})
	}
}

// victim is the server that the next scene is about.
func (s *scenes) victim() sim.NodeID {
	if s.rand.chance(s.leader) {
		if id := s.steps.leader(&s.in.stage); id != 0 {
			return id
		}
	}
	if s.steps.last != 0 && s.rand.chance(50) {
		return s.steps.last
	}
	return sim.Server(1 + s.rand.below(s.model.Servers))
}

// separate puts the victim out of reach, mostly with as many others as leave a majority.
func (s *scenes) separate(victim sim.NodeID) {
	x, ok := s.situation()
	if !ok {
		return
	}
	size := max(1, s.model.Servers/2)
	if s.model.Servers%2 == 0 && size > 1 && s.rand.chance(50) {
		size--
	}
	if s.rand.chance(25) {
		size = 1 + s.rand.below(size)
	}
	fromClients := s.steps.clientsCoordinate()
	if fromClients && s.rand.chance(50) { // a majority, so that an operation takes effect only in part
		size = s.model.Servers - size
	}
	victims, rest := []sim.NodeID{victim}, without(s.w.Servers(), []sim.NodeID{victim})
	for len(victims) < size {
		victims = append(victims, s.rand.take(&rest))
	}
	slices.Sort(victims)
	lasts := 1
	for lasts < 3 && s.rand.chance(s.keep) {
		lasts++
	}
	others := rest
	if fromClients {
		others = s.someClients()
	}
	s.plan(x.fault(s, victims, others), lasts)
	if s.rand.chance(s.skew) {
		ppm := s.model.DriftPPM * oneOf[int64](&s.rand, 1, 1, 1, -1) // a lease outlasts its term if its holder's clock is slow
		s.plan(ClockDrift{On(victims...), max(-ppm, -million)}, lasts)
		s.plan(ClockDrift{On(rest...), max(ppm, -million)}, lasts)
	}
}

// someClients draws one client or more.
func (s *scenes) someClients() []sim.NodeID {
	all := workload(s.w)
	sure := oneOf(&s.rand, all...)
	return slices.DeleteFunc(all, func(id sim.NodeID) bool { return id != sure && s.rand.chance(50) })
}

// situation draws one by the style's weights; false if they are all zero.
func (s *scenes) situation() (situation, bool) {
	total := 0
	for _, weight := range s.weights {
		total += weight
	}
	x := s.rand.below(total)
	for i, weight := range s.weights {
		if x -= weight; x < 0 {
			return situations[i], true
		}
	}
	return situation{}, false
}

// partition cuts the victims off from the rest. Clients reach both sides, or are divided among them.
func (s *scenes) partition(victims, rest []sim.NodeID) Fault {
	groups := [][]sim.NodeID{slices.Clone(victims), slices.Clone(rest)}
	if rest[0].IsServer() && s.rand.chance(s.clients) {
		for _, id := range workload(s.w) {
			side := &groups[s.rand.below(2)]
			*side = append(*side, id)
		}
	}
	return Partition{Groups: groups}
}

func (s *scenes) crash(ids ...sim.NodeID) Fault {
	return Crash{Target: s.stoppable(ids), Model: oneOf(&s.rand, s.model.crashModels()...)}
}

// stoppable is as many of some servers as the model lets a fault stop.
func (s *scenes) stoppable(ids []sim.NodeID) Target {
	ids = without(ids, s.model.Protected)
	return On(ids[:min(len(ids), s.model.MaxDown)]...)
}

// straggler holds back messages of one type, mostly those of the victim or those to one server.
func (s *scenes) straggler(victim sim.NodeID) Fault {
	f := Straggler{Type: s.steps.messageType(), Count: oneOf[int64](&s.rand, 0, 0, 2, 4)}
	switch s.rand.below(3) {
	case 0:
		f.From = []sim.NodeID{victim}
	case 1:
		f.To = []sim.NodeID{sim.Server(1 + s.rand.below(s.model.Servers))}
	}
	return f
}
