package remote

import (
	"distsim/faults"
	"distsim/internal/hunt/experiment"
)

// experimentRequest asks a test for the table of its experiment.
type experimentRequest struct {
	Params []faults.Param
	From   uint64
}

func (q *experimentRequest) answer(x experiment.Runner) *reply {
	table, err := x.Run(q.Params, q.From)
	if err != nil {
		return replyOf(nil, err)
	}
	return &reply{Table: table}
}

// Experiment is that of the test, if it is one.
func (h *Host) Experiment() experiment.Runner {
	param := h.all[0].said.Varies
	if param == "" {
		return experiment.Runner{}
	}
	return experiment.Runner{Param: param, Run: func(params []faults.Param, from uint64) (*experiment.Table, error) {
		r, err := h.ask(&request{Version: version, Experiment: &experimentRequest{params, from}})
		if err == nil && r.Problem != nil {
			_, err = r.result()
		}
		if err != nil {
			return nil, err
		}
		return r.Table, nil
	}}
}
