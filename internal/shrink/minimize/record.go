package minimize

import (
	"distsim/faults"
	"distsim/internal/evidence"
	"distsim/sim"
)

// A recorder lists the steps of an ordinary run, from its fault phase on.
type recorder struct {
	ask    *evidence.Minimize
	ofPlan sim.Chooser // may be nil
	world  *sim.World  // nil before the fault phase
	limits *limits
	start  sim.Time
	luck   luck // of its latencies

	steps   []step
	records []uint64 // by step
	phases  []int    // the number of steps before each later phase

	origins map[uint64]origin  // by the record of a step or a send
	sends   map[sendKey]int32  // counts like messages
	latest  map[sim.NodeID]int // each node's step
	entry   *faults.Entry      // whose record comes next
	crash   *faults.Crash      // that is being injected
}

type origin struct{ step, nth int32 }

type sendKey struct {
	step uint64
	to   sim.NodeID
	name int32
}

// record runs a plan, and lists its steps.
func record(system System, plan *faults.Plan, ask *evidence.Minimize) (*recorder, Verdict) {
	r := &recorder{ask: ask, origins: map[uint64]origin{}, sends: map[sendKey]int32{}, latest: map[sim.NodeID]int{}}
	return r, system(plan, &How{Patience: 1, Observer: r, Begin: r.begin, Chooser: func(ofPlan sim.Chooser) sim.Chooser {
		r.ofPlan = ofPlan
		return r
	}})
}

func (r *recorder) begin(s Stage) {
	r.world, r.limits, r.start = s.World, limitsOf(s, r.ask), s.World.Now()
	s.World.Internals().State().Injected = func(entry any) {
		e := entry.(faults.Entry)
		r.entry = &e
	}
}

func (r *recorder) Record(seq uint64, c *sim.Core) {
	if r.world == nil {
		return
	}
	from, known := r.origins[c.Cause]
	if !known {
		from.step = none
	}
	s := step{node: c.Node, source: from.step, at: c.At, typ: r.world.Internals().TypeHash(c.Type), ahead: true, hold: true}
	switch c.Kind {
	case sim.KindPhase:
		r.phases = append(r.phases, len(r.steps))
		return
	case sim.KindSend:
		key := sendKey{c.Cause, c.Peer, c.Type}
		if c.Copy == 0 {
			r.sends[key]++
		}
		r.origins[seq] = origin{from.step, r.sends[key] - 1}
		if c.Fate.Gone() && known {
			r.steps[from.step].lost |= bit(s.typ, c.Peer)
		}
		return
	case sim.KindMiss:
		if (c.Fate == sim.Corrupted || c.Fate == sim.Cut) && from.step != none {
			r.steps[from.step].lost |= bit(s.typ, c.Node)
		}
		return
	case sim.KindDeliver:
		s.kind, s.from, s.nth, s.again = deliver, c.Peer, from.nth, true
	case sim.KindTimer:
		s.kind, s.late = timer, true
	case sim.KindSynced:
		s.kind, s.typ = syncEnd, 0
	case sim.KindBoot:
		s.kind = boot
	case sim.KindCrash:
		if r.crash == nil { // another kind of fault, or the test, will do it again
			return
		}
		s.kind, s.model, s.nth = crash, r.crash.Model, int32(r.crash.BeforeEffect)
	case sim.KindFault:
		if !r.injects(&s) {
			return
		}
	case sim.KindHeal:
		s.kind = heal
		if !known {
			return
		}
	default:
		return
	}
	if s.kind != crash {
		r.crash = nil
	}
	s.id = int32(len(r.steps))
	r.origins[seq] = origin{step: s.id}
	r.latest[s.node] = len(r.steps)
	r.steps, r.records = append(r.steps, s), append(r.records, seq)
}

// injects fills in the step of the fault that begins, and reports whether that needs one.
func (r *recorder) injects(s *step) bool {
	e := r.entry
	r.entry, r.crash = nil, nil
	if e == nil { // the liveness check stops a server
		r.crash = &faults.Crash{}
		return false
	}
	if c, is := e.Fault.(faults.Crash); is {
		r.crash = &c
		return false
	}
	if r.limits.expresses(e.Fault) {
		return false
	}
	s.kind, s.key = inject, r.limits.faultOf(*e)
	return true
}

func (r *recorder) Choose(id sim.Identity, o sim.Outcomes, drawn int64) int64 {
	v := drawn
	if r.ofPlan != nil {
		v = r.ofPlan.Choose(id, o, drawn)
	}
	if id.Purpose == sim.ForLatency && r.world != nil {
		r.noteLatency(&id, sim.Time(v))
	}
	i, ok := r.latest[id.Node]
	if !ok || !isDraw(&id, &o) {
		return v
	}
	d := draw{name: id.Name, purpose: id.Purpose, value: v}
	if v == drawn {
		d.origin, d.seeded = originOf(id), true
	}
	r.steps[i].draws = append(r.steps[i].draws, d)
	if key := (namedValue{id.Name, v}); spreadOf(&o) > 0 {
		_, seen := r.limits.collided[key]
		r.limits.collided[key] = seen
	}
	return v
}

func (r *recorder) noteLatency(id *sim.Identity, took sim.Time) {
	if id.Subject == sim.OfSync {
		r.luck.noteDuration(ofSyncs(id.Node), took, &r.limits.sync)
		return
	}
	r.luck.noteDuration(seriesKey{topic{id.Name, sim.ForLatency}, id.Node, id.Peer}, took, &r.limits.message)
}

func (r *recorder) Passes(id sim.Identity) bool {
	p, ok := r.ofPlan.(sim.Passer)
	return ok && p.Passes(id)
}

func (r *recorder) BeginStep(_ uint64, _ sim.Node, m sim.Message) bool {
	if last := len(r.steps) - 1; last >= 0 && r.steps[last].kind == timer {
		r.steps[last].key = m
	}
	return true
}

func (*recorder) Send(sim.NodeID, sim.Message, bool) {}
func (*recorder) EndStep(bool)                       {}
