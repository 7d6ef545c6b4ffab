package consistency

import (
	"fmt"

	"distsim/checker"
	"distsim/checker/levels"
	"distsim/internal/hunt/engine"
	"distsim/nodes/kv/eventual"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// counterExact is the promise that in the end every replica counts each acknowledged addition once.
const counterExact = "counter-exact"

// kvCRDT is counters that merge without conflict (Shapiro et al. 2011).
func kvCRDT() *engine.Scenario {
	s := eventualStore{name: "kv-crdt", shows: "CRDT counters: every increment counts once", twin: "kv-lww",
		cfg: eventual.Config{Resolve: eventual.CRDTs{}}}.scenario()
	s.Build = func(b *engine.Build) {
		cfg := eventual.Config{Resolve: eventual.CRDTs{}}
		for range b.Values.Int("nodes") {
			b.World.AddServer(cfg.Server)
		}
		b.World.AddInvariant(cfg.Converges(b.Values.Int("nodes")))
		addPlainClients(b, func(n, keys int) sim.Node {
			return eventual.Client{Ops: n, Draw: eventual.Counters(keys), Think: storeThink(), Workload: b.Operations()}.Node()
		})
		for _, id := range b.World.Servers() {
			b.World.AddClient(eventual.Auditor{Replica: id, At: auditsAt(b.Values), Keys: b.Values.Int("keys"),
				Read: func(key string) ops.Operation { return ops.CRDT{Kind: ops.Total, Key: key} }}.Node)
		}
	}
	s.Judge = func(v engine.Values, w *sim.World) ([]checker.Result, error) {
		return judgeCounters(w.History(), byAuditor(v)), nil
	}
	s.Operations = ops.Vocabulary{ops.CRDT{Kind: ops.Add}, ops.CRDT{Kind: ops.Total}}
	return s
}

// span is what a counter can be: an addition that was not answered may count or not.
type span struct{ least, most int64 }

// judgeCounters compares the totals at the end with what was added, and with each other.
func judgeCounters(h []history.Op, last func(*history.Op) bool) []checker.Result {
	exact := checker.Result{Property: counterExact, Verdict: checker.Holds}
	same := checker.Result{Property: levels.Converges, Verdict: checker.Holds}
	sums, first := map[string]*span{}, map[string]*history.Op{}
	for i := range h {
		o := &h[i]
		in := o.Input.(ops.CRDT)
		if sums[in.Key] == nil {
			sums[in.Key] = &span{}
		}
		if !last(o) {
			sums[in.Key].add(in.Amount, o.Outcome)
			continue
		}
		out, answered := o.Output.(ops.CRDTValue)
		if !answered {
			continue
		}
		exact.Checked, same.Checked = exact.Checked+1, same.Checked+1
		if s := sums[in.Key]; out.Total < s.least || out.Total > s.most {
			exact.Verdict, exact.Anomaly, exact.Ops = checker.Violated, "wrong count", []history.Op{*o}
			exact.Detail = fmt.Sprintf("wrong count: at the end %v, although clients added %v", *o, *s)
		}
		if before := first[in.Key]; before == nil {
			first[in.Key] = o
		} else if before.Output.(ops.CRDTValue).Total != out.Total {
			same.Verdict, same.Anomaly, same.Ops = checker.Violated, "replicas differ", []history.Op{*o, *before}
			same.Detail = fmt.Sprintf("replicas differ: at the end %v, and %v", *before, *o)
		}
	}
	exact.Vacuous = exact.Checked == 0
	same.Vacuous = same.Checked == len(first) // no key was read twice
	return []checker.Result{same, exact}
}

func (s *span) add(amount int64, outcome history.Outcome) {
	if outcome == history.Failed {
		return
	}
	if outcome == history.OK || amount < 0 {
		s.least += amount
	}
	if outcome == history.OK || amount > 0 {
		s.most += amount
	}
}

// String prints 5, or 5 to 8 if the outcome of some additions is unknown.
func (s span) String() string {
	if s.least == s.most {
		return fmt.Sprint(s.least)
	}
	return fmt.Sprintf("%d to %d", s.least, s.most)
}
