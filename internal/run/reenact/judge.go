package reenact

import (
	"math"
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/resources/overrun"
	"distsim/sim"
)

// A Judge says whether schedules and plans fail, and counts the work.
type Judge struct {
	system       System
	restrictions Restrictions
	Guard        *overrun.Guard // may be nil
	player
	How   How
	Base  faults.Plan // the failing plan without its faults
	start sim.Time    // of the fault phase

	// Whole says that the failure needs the phases after the schedule, which the ordinary scheduler runs.
	Whole bool

	EndsFaults bool // the fault phase ends with the schedule

	// A schedule may have the luck of the failing run. Its first replay seems to have more if faults have delayed
	// messages, so that much is only a debt.
	allowed, tolerated allowance
	latencies          map[topic]odds // the streaks of those that the failing run has drawn

	last  uint64 // the record with which the schedule has ended
	Spent uint64 // the work of all runs, in records
	Runs  int
}

// Unlimited is more than any cost or position in a schedule.
const Unlimited = math.MaxInt32

const runWork = 100 // of building a world, in records

// NewJudge returns one whose work a guard counts. The guard may be nil.
func NewJudge(system System, r Restrictions, guard *overrun.Guard) *Judge {
	return &Judge{system: system, restrictions: r, Guard: guard}
}

// RunPlan runs a plan, and counts the work.
func (j *Judge) RunPlan(plan *faults.Plan, how *How) Verdict {
	v := j.system(plan, how)
	j.Runs++
	j.Spent += v.Work + runWork
	j.Guard.Count(v.Work + runWork)
	return v
}

// Fails plays a schedule. If it reports true, the player has the steps that have run, and their cost.
func (j *Judge) Fails(list []Step, m Manner) bool {
	j.list, j.Manner, j.World = list, m, nil
	j.How.EndsEarly, j.How.Unjudged = !j.Whole, false
	v := j.RunPlan(&j.Base, &j.How)
	if !v.Fails || j.World == nil {
		return false
	}
	j.Blamed = v.Ops
	if v.Record > j.last && !v.Stalled && j.Whole {
		j.Cost += recordCost * int(v.Record-j.last)
	}
	if !j.Whole && m.Tail > 0 { // a checker has not ended the run at the violation
		if i := slices.IndexFunc(j.Facts, func(f StepFacts) bool { return f.Record > v.Record }); i > 0 {
			m.Exact, m.Tail, m.Novel = true, 0, false
			return j.Fails(j.Kept()[:i], m)
		}
	}
	if !m.Lucky && j.luck.exceeds(&j.tolerated, j.Most) {
		return false
	}
	if !m.Lucky && j.luck.exceeds(&j.allowed, j.Most) {
		j.Debt += 2
	}
	if j.Cost <= m.Limit && !j.withinModel() {
		j.Debt += 2
	}
	return j.Cost <= m.Limit
}

// AllowLuck follows the first replay of the failing run.
func (j *Judge) AllowLuck() {
	j.tolerated, j.allowed = j.luck.allowance(), j.luck.allowance()
	for _, x := range j.luck.series {
		if topic := x.key.topic; topic.purpose == sim.ForLatency {
			j.allowed.streaks[topic] = j.latencies[topic]
		}
	}
	if j.luck.exceeds(&j.allowed, j.Most) {
		j.Debt += 2
	}
}

// Compiled is like Fails, and also returns the plan under which the ordinary scheduler repeats the schedule,
// with the origins of the draws that it overrides.
func (j *Judge) Compiled(list []Step, m Manner) (_ faults.Plan, moved map[sim.Identity]uint64, fails bool) {
	c := &compiler{player: &j.player, plan: j.Base.Clone(), drawn: map[sim.Identity]int64{}, origins: map[sim.Identity]uint64{}}
	j.compiler = c
	fails = j.Fails(list, m)
	j.compiler = nil
	return c.plan, c.origins, fails
}

// direct implements How.Direct.
func (j *Judge) direct(s Stage) (goOn bool) {
	defer func() { // also after a panic of a node, which may be the failure
		j.finish(goOn)
		j.last = s.World.Trace().Len
		j.endFaultPhase(s.Plan)
		if j.compiler != nil {
			j.endFaultPhase(&j.compiler.plan)
		}
	}()
	j.play(s)
	if j.Whole {
		j.outlastFaults()
	}
	j.How.Unjudged = j.Cost > j.Limit && (j.Whole || j.pos < len(j.list))
	return j.Whole && !j.over()
}

// endFaultPhase lets a plan's fault phase last until now, and until each fault has had its least length.
func (j *Judge) endFaultPhase(p *faults.Plan) {
	end := j.now()
	for _, e := range j.entries {
		end = max(end, e.At+sim.Time(e.For))
	}
	p.MinChaos = time.Duration(end - j.start)
	if j.EndsFaults {
		p.MaxChaos = p.MinChaos
	}
}
