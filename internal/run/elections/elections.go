// Package elections finds the steps of a run at which a server begins to lead.
package elections

import (
	"cmp"
	"slices"

	"distsim/internal/describe/story"
	"distsim/sim"
)

// An Election is a step at which a running server takes the role of leader.
type Election struct {
	Won   *sim.Record
	Since uint64 // the record from which it had its previous role and term
}

// Of lists those of a trace, in their order. A server that leads from its start has had none.
func Of(trace *sim.Trace, teller *story.Teller) (all []Election) {
	var was story.Belief
	for _, now := range teller.Beliefs() {
		if now.Node == was.Node && now.Leads && !was.Leads && trace.At(now.Record).Kind != sim.KindBoot {
			all = append(all, Election{trace.At(now.Record), was.Record})
		}
		was = now
	}
	slices.SortFunc(all, func(x, y Election) int { return cmp.Compare(x.Won.Seq, y.Won.Seq) })
	return all
}
