package minimize

import (
	"math"
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/evidence"
	"distsim/internal/resources/overrun"
	"distsim/sim"
)

// A judge says whether schedules and plans fail, and counts the work.
type judge struct {
	system System
	ask    *evidence.Minimize
	guard  *overrun.Guard // may be nil
	player
	how   How
	base  faults.Plan // the failing plan without its faults
	start sim.Time    // of the fault phase

	// whole says that the failure needs the phases after the schedule, which the ordinary scheduler runs.
	whole bool

	endsFaults bool // the fault phase ends with the schedule

	// A schedule may have the luck of the failing run. Its first replay seems to have more if faults have delayed
	// messages, so that much is only a debt.
	allowed, tolerated allowance

	last  uint64 // the record with which the schedule has ended
	spent uint64
	runs  int
}

const (
	fullPatience = 20 // the caller confirms the result with the whole bound
	unlimited    = math.MaxInt32
	runWork      = 100 // of building a world, in records
)

func (j *judge) count(v Verdict) Verdict {
	j.runs++
	j.spent += v.Work + runWork
	j.guard.Count(v.Work + runWork)
	return v
}

// fails plays a schedule. If it reports true, the player has the steps that have run, and their cost.
func (j *judge) fails(list []step, m manner) bool {
	j.list, j.manner, j.world = list, m, nil
	j.how.EndsEarly, j.how.Unjudged = !j.whole, false
	v := j.count(j.system(&j.base, &j.how))
	if !v.Fails || j.world == nil {
		return false
	}
	j.blamed = v.Ops
	if v.Record > j.last && !v.Stalled && j.whole {
		j.cost += recordCost * int(v.Record-j.last)
	}
	if !j.whole && m.tail > 0 { // a checker has not ended the run at the violation
		if i := slices.IndexFunc(j.facts, func(f stepFacts) bool { return f.record > v.Record }); i > 0 {
			m.exact, m.tail, m.novel = true, 0, false
			return j.fails(j.kept()[:i], m)
		}
	}
	if !m.lucky && j.luck.exceeds(&j.tolerated, j.most) {
		return false
	}
	if !m.lucky && j.luck.exceeds(&j.allowed, j.most) {
		j.debt += 2
	}
	if j.cost <= m.limit && !j.withinModel() {
		j.debt += 2
	}
	return j.cost <= m.limit
}

// direct implements How.Direct.
func (j *judge) direct(s Stage) (goOn bool) {
	defer func() { // also after a panic of a node, which may be the failure
		j.finish(goOn)
		j.last = s.World.Trace().Len
		j.endFaultPhase(s.Plan)
		if j.compiler != nil {
			j.endFaultPhase(&j.compiler.plan)
		}
	}()
	j.play(s)
	if j.whole {
		j.outlastFaults()
	}
	j.how.Unjudged = j.cost > j.limit && (j.whole || j.pos < len(j.list))
	return j.whole && !j.over()
}

// endFaultPhase lets a plan's fault phase last until now, and until each fault has had its least length.
func (j *judge) endFaultPhase(p *faults.Plan) {
	end := j.now()
	for _, e := range j.entries {
		end = max(end, e.At+sim.Time(e.For))
	}
	p.MinChaos = time.Duration(end - j.start)
	if j.endsFaults {
		p.MaxChaos = p.MinChaos
	}
}

// A candidate is a schedule that fails.
type candidate struct {
	steps      []step
	cost, debt int
	owed       uint64 // as in the player
	usual      bool   // as in its manner
}

func (j *judge) candidate() candidate { return candidate{j.kept(), j.cost, j.debt, j.owed, j.usual} }

// replay is the manner in which a candidate without debts runs as it has.
func (c *candidate) replay() manner {
	return manner{exact: true, usual: c.usual, strictTo: unlimited, limit: unlimited}
}

// confirm compiles a candidate, and reports whether its plan fails under the ordinary scheduler.
func (j *judge) confirm(c *candidate) (r result, ok bool) {
	j.compiler = &compiler{player: &j.player, plan: j.base.Clone(), drawn: map[sim.Identity]int64{}, origins: map[sim.Identity]uint64{}}
	ok = j.fails(c.steps, c.replay())
	plan, moved := j.compiler.plan, j.compiler.origins
	j.compiler = nil
	if !ok {
		return r, false
	}
	r, ok = j.measure(plan, moved)
	return r, ok && r.steps*stepCost <= c.cost+c.cost/4+3*stepCost // or else it fails in some other way
}

// A result is a plan that fails.
type result struct {
	plan  faults.Plan
	steps int

	moved  map[sim.Identity]uint64 // the origins of its overridden draws
	reused int                     // how often it has used one again before it fails
}

// measure runs a plan under the ordinary scheduler.
func (j *judge) measure(plan faults.Plan, moved map[sim.Identity]uint64) (r result, fails bool) {
	var c counter
	v := j.count(j.system(&plan, &How{Patience: fullPatience, Observer: &c, Begin: func(Stage) { c = counter{moved: moved, origins: origins{}} }, Chooser: c.watch}))
	if v.Stalled {
		v.Record = c.endOfFaults
	}
	steps, _ := slices.BinarySearch(c.steps, v.Record+1)
	reused, _ := slices.BinarySearch(c.reuses, v.Record+1)
	return result{plan, steps, moved, reused}, v.Fails && !(c.lateFault && j.whole)
}

// A counter is an observer that lists the records of deliveries, timers, crashes and restarts.
type counter struct {
	steps       []uint64
	endOfFaults uint64
	healed      bool
	lateFault   bool // an override has lost or delayed something after the fault phase

	moved   map[sim.Identity]uint64 // as in a result
	origins origins                 // nil before the fault phase
	latest  uint64                  // record
	reuses  []uint64                // the records after which a draw has had the origin of an earlier one
}

// watch implements How.Chooser.
func (c *counter) watch(ofPlan sim.Chooser) sim.Chooser {
	if ofPlan == nil {
		return nil
	}
	return sim.ChooserFunc(func(id sim.Identity, o sim.Outcomes, drawn int64) int64 {
		v := ofPlan.Choose(id, o, drawn)
		c.lateFault = c.lateFault || c.healed && v > drawn && id.Purpose != sim.ForValue
		if c.origins != nil && id.Purpose == sim.ForValue && id.Subject == sim.OfNode {
			c.noteDraw(id, v != drawn)
		}
		return v
	})
}

func (c *counter) noteDraw(id sim.Identity, overridden bool) {
	origin := originOf(id)
	if overridden {
		origin = c.moved[id]
	}
	if c.origins.reuses(origin) {
		c.reuses = append(c.reuses, c.latest)
	}
}

func (c *counter) Record(seq uint64, r *sim.Core) {
	if r.Kind == sim.KindDeliver || r.Kind == sim.KindTimer || r.Kind == sim.KindCrash || r.Kind == sim.KindBoot && r.Inc > 1 {
		c.steps = append(c.steps, seq)
	}
	c.latest = seq
	c.healed = c.healed || r.Kind == sim.KindPhase
	if !c.healed {
		c.endOfFaults = seq
	}
}

func (*counter) BeginStep(uint64, sim.Node, sim.Message) bool { return true }
func (*counter) Send(sim.NodeID, sim.Message, bool)           {}
func (*counter) EndStep(bool)                                 {}
