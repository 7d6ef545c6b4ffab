package remote

import (
	"distsim/faults"
	"distsim/internal/shrink/reduce"
)

// sizesRequest asks for reduce.Sizes.Worlds or Smaller of some parameters.
type sizesRequest struct {
	Params  []faults.Param
	Smaller bool
}

func (q *sizesRequest) answer(s reduce.Sizes) [][]faults.Param {
	switch {
	case s == nil:
		return nil
	case q.Smaller:
		return s.Smaller(q.Params)
	}
	return s.Worlds(q.Params)
}

// Sizes are those of the test's system; nil if it has none.
func (h *Host) Sizes() reduce.Sizes {
	if !h.all[0].said.Sized {
		return nil
	}
	return hostSizes{h}
}

// hostSizes asks the other process.
type hostSizes struct{ host *Host }

func (s hostSizes) Worlds(params []faults.Param) [][]faults.Param { return s.ask(params, false) }

func (s hostSizes) Smaller(params []faults.Param) [][]faults.Param { return s.ask(params, true) }

// ask returns nothing if the test is gone: the next run reports that.
func (s hostSizes) ask(params []faults.Param, smaller bool) [][]faults.Param {
	r, err := s.host.ask(&request{Version: version, Sizes: &sizesRequest{params, smaller}})
	if err != nil {
		return nil
	}
	return r.Sizes
}
