package ids

import (
	"slices"

	"distsim/checker"
	"distsim/internal/hunt/engine"
	"distsim/nodes/snowflake/invariant"
	"distsim/sim"
	"distsim/sim/history"
)

// idsDisjoint is the property that the holders of one worker id use disjoint ranges of time.
const idsDisjoint = "snowflake.disjoint-ranges"

func disjointRanges() sim.Witness { return invariant.DisjointRanges(invariant.System{}) }

// judgeRanges gives the verdict of disjointRanges after the run. It is for a scenario that is known to violate it: an
// invariant's violation is a record of the trace, and would change the trace hashes in stored plans.
func judgeRanges(b *engine.Build) {
	var found *sim.Violation
	rule, latest := disjointRanges(), map[sim.NodeID]answer{} // by server, until something is found
	b.World.AddInvariant(sim.ObserveSends(func(w *sim.World, from, to sim.NodeID, m sim.Message) {
		if _, ok := m.(invariant.Answer); ok && found == nil {
			latest[from], found = answer{to, w.Trace().Len}, rule.Leaves(w, from, to, m)
		}
	}))
	b.JudgeBy(func() ([]checker.Result, error) {
		r := checker.Result{Property: idsDisjoint, Verdict: checker.Holds}
		if found != nil {
			r.Verdict, r.Detail = checker.Violated, found.Headline+"; "+found.Detail
			for _, server := range found.Nodes {
				r.Ops = append(r.Ops, latest[server].operation(b.World.History())...)
			}
		}
		return []checker.Result{r}, nil
	})
}

// answer is to whom a server has sent ids, and at which record.
type answer struct {
	to  sim.NodeID
	seq uint64
}

// operation returns the operation that it answers, if there is one.
func (a answer) operation(h []history.Op) []history.Op {
	for _, op := range slices.Backward(h) {
		if sim.Client(op.ID.Client) == a.to && op.Invoked <= a.seq {
			return []history.Op{op}
		}
	}
	return nil
}
