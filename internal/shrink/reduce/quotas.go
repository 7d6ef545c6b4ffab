package reduce

import (
	"fmt"
	"slices"
	"sync"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/plan/recovery"
	"distsim/internal/plan/settings"
	"distsim/internal/run"
	"distsim/internal/shrink"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// A quota ends a client early. That is a crash, which the fault model may not allow, so correct code may fail under it.
// It cannot make a checker find a violation in the history, but it can leave work undone.

// expectsAllWork reports whether a finding is about what is left at the end of a run.
func expectsAllWork(r *run.Result, f *run.Finding) bool {
	return f.Property == "check" || f.Property == run.RestProperty || f.Verdict == checker.Stalled && !r.Takes().Workloads
}

// isOfOneStep reports whether a finding is that of an invariant, which judges a step and not the work that was done.
func isOfOneStep(r *run.Result, f *run.Finding) bool {
	return f.Verdict == checker.Violated && f.Seq != 0 && len(f.Ops) == 0 && !auditFails(r, f)
}

// mustFinish reports whether a client may have no quota. One would end a test command in the middle. And an audit, a check
// of guests, or any program beside a native client may expect all that the client is written to do, such as a release.
func mustFinish(r *run.Result, f *run.Finding, id sim.NodeID) bool {
	if !r.Takes().Workloads && expectsAllWork(r, f) && (len(f.Ops) == 0 && len(f.Nodes) == 0 || f.Property == run.RestProperty || isOfLocks(f)) {
		return true
	}
	if r.Takes().StrandsLocks && f.Verdict == checker.Stalled { // a holder that is ended keeps its lock, which may stall correct code too
		return true
	}
	if _, reruns := r.Plan.Param(settings.LeadParam); reruns || slices.Contains(recovery.Properties, f.Property) {
		return true
	}
	if r.World == nil {
		return false
	}
	if r.World.Internals().State().Probe == uint32(id) {
		return true
	}
	hasCommands := r.World.Internals().State().Commands.RunOn(uint32(id))
	return hasCommands || len(f.Ops) == 0 && (auditFails(r, f) && !auditsAnyWork(r, f) || r.World.Internals().Guest(uint32(id)).Native())
}

func auditFails(r *run.Result, f *run.Finding) bool {
	return r.Auditor != 0 && slices.Contains(f.Nodes, r.Auditor)
}

// auditsAnyWork reports whether a finding is that of an audit which must pass wherever the clients have ended.
func auditsAnyWork(r *run.Result, f *run.Finding) bool {
	if r.World == nil || !auditFails(r, f) {
		return false
	}
	_, says := r.World.Node(r.Auditor).(interface{ ClientsMayEnd() })
	return says
}

func isOfLocks(f *run.Finding) bool {
	if len(f.Ops) == 0 {
		return false
	}
	_, is := f.Ops[0].Input.(ops.Lock)
	return is
}

// A bareRun is what has come of some quotas without faults.
type bareRun struct {
	fails bool
	took  uint64
}

// failsWithoutFaults reports whether the quotas of a candidate are enough for its failure. It adds what that costs, also if
// the answer is known, since parallel candidates come to it in any order.
func (j *judge) failsWithoutFaults(plan faults.Plan, seen *shrink.Seen) bool {
	plan.Faults, plan.Overrides, plan.Reseed = []faults.Entry{}, nil, nil
	key := fmt.Sprint(plan.Seed, plan.Params, plan.Quotas, plan.Calm, plan.Start)
	once, _ := j.bareRuns.LoadOrStore(key, sync.OnceValue(func() (bare bareRun) {
		j.result(plan, run.Options{Property: j.property}, func(r *run.Result) {
			f := found(r, j.property)
			bare = bareRun{f != nil && j.same(r, f), r.Work()}
		})
		return bare
	}))
	bare := once.(func() bareRun)()
	seen.Took += bare.took
	return bare.fails
}

// A quotaRule says which quotas a minimized plan may have.
type quotaRule int

const (
	anyQuotas  quotaRule = iota
	zeroQuotas           // a client does all of its work, or none
	noQuotas
)

// isLeftOver reports whether a finding may be about work that a client has not done.
func isLeftOver(r *run.Result, f *run.Finding) bool {
	afterFaults := len(r.Phases) > 1 && f.At >= r.Phases[0].To
	return f.Verdict == checker.Stalled || f.Verdict == checker.Violated && len(f.Ops) == 0 && afterFaults
}

// leavesWork reports whether a plan has such a finding without any fault. If the failure needs none, that one does not count.
func (m *minimizer) leavesWork(plan faults.Plan, quotas []faults.Quota) (left bool) {
	plan.Faults, plan.Overrides, plan.Reseed, plan.Expect = []faults.Entry{}, nil, nil, nil
	plan.Quotas, plan.MaxChaos = quotas, 0
	m.runs++
	m.result(plan, run.Options{Brief: true, Bound: 30 * time.Second}, func(r *run.Result) {
		left = slices.ContainsFunc(r.Findings, func(f run.Finding) bool {
			isTheFailure := m.faultless && f.Property == m.property && signature(&f) == m.alike
			return isLeftOver(r, &f) && !isTheFailure
		})
	})
	return left
}

// harms reports whether some quotas alone make a run fail, as they would with corrected code. A stall or a panic that
// needs no fault says nothing about them.
func (m *minimizer) harms(r *run.Result, quotas []faults.Quota) bool {
	excusable := m.property == faults.ProgressProperty || m.property == "panic"
	return m.leavesWork(r.Plan, quotas) && !(excusable && m.leavesWork(r.Plan, nil))
}

// withoutFaults is the failure under a seed without faults and quotas, or nil. It tries more seeds if they are cheap.
func (m *minimizer) withoutFaults(r *run.Result) *failure {
	const fewestSeeds, mostSeeds, records = 12, 200, 100_000
	plan := r.Plan.Clone()
	plan.Faults, plan.Overrides, plan.Reseed, plan.Expect, plan.Quotas = []faults.Entry{}, nil, nil, nil, nil
	plan.Calm, plan.MaxChaos = plan.Calm && len(r.Plan.Overrides) == 0, 0
	var spent uint64
	for i := 0; (i < fewestSeeds || i < mostSeeds && spent < records) && !m.stopped(); i++ {
		m.runs++
		seen, fails := m.run(plan, shrink.Ask{})
		if fails {
			return m.consider(plan, nil)
		}
		spent += max(seen.Took, leastCost)
		plan.Seed++
	}
	return nil
}

// quotaRule ends the clients of a run after their first few operations. One may then keep a lock, for example.
func (m *minimizer) quotaRule(r *run.Result) quotaRule {
	const few = 5
	for ops := 0; ops <= few && r.Plan.Workload == nil && !m.stopped(); ops++ {
		quotas := make([]faults.Quota, r.WorkloadClients())
		for i := range quotas {
			quotas[i] = faults.Quota{Client: i + 1, Ops: ops}
		}
		switch {
		case !m.harms(r, quotas):
		case ops == 0:
			return noQuotas
		default:
			return zeroQuotas
		}
	}
	return anyQuotas
}
