package remote

import (
	"distsim/faults"
	"distsim/internal/explain/counterfactual"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
)

// rankRequest asks for the unusual steps of a request's plan. Only the process of the nodes can read them.
type rankRequest struct {
	Budget uint64
	Shown  []uint64
}

func (q *rankRequest) answer(s reduce.Subject, plan faults.Plan, property string) *reply {
	failing, err := s.Run(plan, run.Options{Records: true})
	if err != nil {
		return replyOf(nil, err)
	}
	return &reply{Unusual: counterfactual.Rank(s, failing, property, counterfactual.RankOptions{Budget: q.Budget, Shown: q.Shown})}
}

// Rank is [counterfactual.Rank] in the test's process. It returns nil if the test does not answer.
// The ranking cannot be stopped once it has begun.
func (h *Host) Rank(failing *run.Result, property string, o counterfactual.RankOptions) *counterfactual.Unusual {
	q, err := requestOf(failing.Plan, run.Options{Property: property})
	if err != nil || o.Stop != nil && o.Stop() {
		return nil
	}
	q.Rank = &rankRequest{o.Budget, o.Shown}
	r, err := h.ask(q)
	if err != nil {
		return nil
	}
	return r.Unusual
}
