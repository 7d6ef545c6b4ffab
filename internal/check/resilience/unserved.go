package resilience

import (
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/guests"
	"distsim/internal/plan/faultkind"
	"distsim/internal/plan/recovery"
	"distsim/internal/semantics"
	"distsim/sim"
	"distsim/sim/history"
)

// Clients that count their attempts end even if the cluster is dead. Without a probe, an audit or episodes, nothing else
// would notice. So if each has ended with a failure, they run again. The cluster is to blame only if:
//
//   - no operation succeeds within the recovery phase and the extra time for late work;
//   - the clients have tried every server, so they have not just missed the leader;
//   - in a run without faults that is as long, the clients succeed when they run again.

// EndsUnserved reports whether the clients must run again.
func (c *Checker) EndsUnserved() bool {
	return c.Account.Rules.Has(semantics.UnservedClients) && c.LacksService()
}

// LacksService reports whether the clients of replicas have ended, each with a failure, and may run again.
func (c *Checker) LacksService() bool {
	w := c.World
	damaging := faultkind.In[faults.Kind](faultkind.MayEndService)
	if !c.MayRerun || c.baseline != nil || slices.ContainsFunc(damaging, c.Model.Allows) {
		return false
	}
	if !w.ClientsDone() || !guests.HasReplicas(w.Internals().Guests(), func(id uint32) bool { return sim.NodeID(id).IsServer() }) {
		return false
	}
	var failed sim.PerNode[bool]
	for _, op := range w.PeekHistory() {
		*failed.Of(sim.Client(op.ID.Client)) = op.Outcome != history.OK
	}
	exempt := func(id sim.NodeID) bool { return !*failed.Of(id) || w.Internals().Guest(uint32(id)) == nil }
	return len(c.Clients()) > 0 && !slices.ContainsFunc(c.Clients(), exempt)
}

// AwaitAnySuccess runs the clients again until an operation succeeds. The caller takes that back unless it has a violation.
func (c *Checker) AwaitAnySuccess(healed sim.Time) {
	w := c.World
	length := recovery.Length{Rounds: 2, Age: roundedAge(w.Now()), Idle: time.Second}
	isUnfit := func(b *recovery.Baseline) bool { return b.Unfit != "" }
	if b := c.Longer.Known(length); b != nil && isUnfit(b) || !w.RunUntil(w.Now()) {
		return
	}
	c.healed = healed
	r := c.watchRetries()
	resume := c.pursue(promise{kept: r.isExcused, prompt: r.round})
	if !resume(max(healed+sim.Time(c.Quiet), w.Now())) && len(w.Violations()) == 0 && w.RunUntil(w.Now()) {
		v := c.unserved(r.lastFailure())
		v.Property = recovery.Recovers
		v.Detail = c.blame(&v, span{}) + ", the clients have run again and tried every server without a success; " + v.Detail
		c.Overdue(&v, "an operation succeeds again", resume)
	}
	if len(w.Violations()) > 0 {
		c.withoutFaults(length, isUnfit)
	}
}

// retries are the further rounds of clients that have ended unserved.
type retries struct {
	*Checker
	first   int          // the index of their first operation in the history
	untried []sim.NodeID // the servers to which no client has sent anything since
	began   bool
}

func (c *Checker) watchRetries() *retries {
	r := &retries{Checker: c, first: c.World.Invoked(), untried: c.World.Servers()}
	c.World.AddInvariant(sim.ObserveSends(func(_ *sim.World, from, to sim.NodeID, m sim.Message) {
		if segment, ok := m.(guests.Segment); ok && from.IsClient() && segment.Opens() {
			r.untried = slices.DeleteFunc(r.untried, func(id sim.NodeID) bool { return id == to })
		}
	}))
	return r
}

func (r *retries) operations() []history.Op { return r.World.PeekHistory()[r.first:] }

func (r *retries) succeeded() bool {
	return slices.ContainsFunc(r.operations(), func(op history.Op) bool { return op.Outcome == history.OK })
}

// isExcused reports whether the cluster serves, or the clients cannot show that it does not.
func (r *retries) isExcused() bool {
	return r.succeeded() || r.began && (len(r.untried) > 0 || r.lastFailure() == nil)
}

func (r *retries) lastFailure() *history.Op {
	for _, op := range slices.Backward(r.operations()) {
		if op.ReturnedAt != 0 {
			return &op
		}
	}
	return nil
}

// round runs the clients until they end or succeed, and reports whether the run goes on.
func (r *retries) round(until sim.Time) bool {
	const step = 100 * time.Millisecond
	r.began = true
	r.OfferRound()
	end := max(until, r.World.Now()+r.probeLimit())
	for r.pause(step) {
		if !r.inRound() || r.succeeded() || r.World.Now() >= end {
			return true
		}
	}
	return false
}
