package reenact

import (
	"distsim/faults"
	"distsim/internal/plan/settings"
	"distsim/sim"
)

// A Recording lists the steps of an ordinary run, from its fault phase on.
type Recording struct {
	Steps   []Step
	Records []uint64 // by step
	Phases  []int    // the number of steps before each later phase
}

// A recorder is the observer and the chooser that makes a Recording.
type recorder struct {
	Recording
	restrictions Restrictions
	ofPlan       sim.Chooser // may be nil
	world        *sim.World  // nil before the fault phase
	limits       *limits
	start        sim.Time
	luck         luck // of its latencies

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

// Record runs a plan. If that fails, the judge takes from it the limits of later schedules. Otherwise the recording is nil.
func (j *Judge) Record(plan faults.Plan) (*Recording, Verdict) {
	plan.Expect = nil
	r := &recorder{restrictions: j.restrictions, origins: map[uint64]origin{}, sends: map[sendKey]int32{}, latest: map[sim.NodeID]int{}}
	v := j.RunPlan(&plan, &How{Patience: 1, Observer: r, Begin: r.begin, Chooser: func(ofPlan sim.Chooser) sim.Chooser {
		r.ofPlan = ofPlan
		return r
	}})
	if !v.Fails || r.world == nil {
		return nil, v
	}
	j.limits, j.start, j.Base = r.limits, r.start, plan
	j.latencies = r.luck.allowance().streaks
	j.Base.Faults, j.Base.Overrides, j.Base.Reseed, j.Base.MaxChaos = []faults.Entry{}, nil, nil, 0
	j.How = How{Chooser: func(sim.Chooser) sim.Chooser { return &j.player }, Direct: j.direct, Patience: 1}
	return &r.Recording, v
}

func (r *recorder) begin(s Stage) {
	r.world, r.limits, r.start = s.World, limitsOf(s, r.restrictions), s.World.Now()
	settings.Of(s.World).Injected = func(entry any) {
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
		from.step = None
	}
	s := Step{Node: c.Node, Source: from.step, At: c.At, Type: r.world.Internals().TypeHash(c.Type), Ahead: true, Hold: true}
	switch c.Kind {
	case sim.KindPhase:
		r.Phases = append(r.Phases, len(r.Steps))
		return
	case sim.KindSend:
		key := sendKey{c.Cause, c.Peer, c.Type}
		if c.Copy == 0 {
			r.sends[key]++
		}
		r.origins[seq] = origin{from.step, r.sends[key] - 1}
		if c.Fate.Gone() && known {
			r.Steps[from.step].lost |= Bit(s.Type, c.Peer)
		}
		return
	case sim.KindMiss:
		if (c.Fate == sim.Corrupted || c.Fate == sim.Cut) && from.step != None {
			r.Steps[from.step].lost |= Bit(s.Type, c.Node)
		}
		return
	case sim.KindDeliver:
		s.Kind, s.From, s.Nth, s.Again = Deliver, c.Peer, from.nth, true
	case sim.KindTimer:
		s.Kind, s.Late = Timer, true
	case sim.KindSynced:
		s.Kind, s.Type = SyncEnd, 0
	case sim.KindBoot:
		s.Kind = Boot
	case sim.KindCrash:
		if r.crash == nil { // another kind of fault, or the test, will do it again
			return
		}
		s.Kind, s.Model, s.Nth = Crash, r.crash.Model, int32(r.crash.BeforeEffect)
	case sim.KindFault:
		if !r.injects(&s) {
			return
		}
	case sim.KindHeal:
		s.Kind = Heal
		if !known {
			return
		}
	default:
		return
	}
	if s.Kind != Crash {
		r.crash = nil
	}
	s.ID = int32(len(r.Steps))
	r.origins[seq] = origin{step: s.ID}
	r.latest[s.Node] = len(r.Steps)
	r.Steps, r.Records = append(r.Steps, s), append(r.Records, seq)
}

// injects fills in the step of the fault that begins, and reports whether that needs one.
func (r *recorder) injects(s *Step) bool {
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
	s.Kind, s.Key = Inject, r.limits.faultOf(*e)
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
	d := draw{Name: id.Name, purpose: id.Purpose, value: v}
	if v == drawn {
		d.origin, d.seeded = OriginOf(id), true
	}
	r.Steps[i].Draws = append(r.Steps[i].Draws, d)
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
	if last := len(r.Steps) - 1; last >= 0 && r.Steps[last].Kind == Timer {
		r.Steps[last].Key = m
	}
	return true
}

func (*recorder) Send(sim.NodeID, sim.Message, bool) {}
func (*recorder) EndStep(bool)                       {}
