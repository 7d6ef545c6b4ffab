package service

import (
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// decisions returns what an operation that succeeded says about transactions, by their ID.
func decisions(o *history.Op) (states map[string]ops.Decision, err error) {
	switch in := o.Input.(type) {
	case ops.Atomic:
		d, ok := answered(o.Output)
		if !ok {
			return nil, wrongOutput(o, "an ops.Decision, or a bool that says whether it committed")
		}
		states = map[string]ops.Decision{in.ID: d}
	case ops.Decisions:
		var ok bool
		if states, ok = listed(o.Output); !ok {
			return nil, wrongOutput(o, "a map[string]ops.Decision or a map[string]string, by the ID of the transaction")
		}
	}
	var wrong *string // the smallest, so that the error is the same every time
	for id, d := range states {
		if d != ops.Committed && d != ops.Aborted && d != ops.Undecided && (wrong == nil || id < *wrong) {
			wrong = new(id)
		}
	}
	if wrong != nil {
		return nil, misused(o, "says that %q is %q; want %q, %q or %q", *wrong, states[*wrong], ops.Committed, ops.Aborted, ops.Undecided)
	}
	return states, nil
}

func answered(output any) (ops.Decision, bool) {
	switch out := output.(type) {
	case ops.Decision:
		return out, true
	case string:
		return ops.Decision(out), true
	case bool:
		if out {
			return ops.Committed, true
		}
		return ops.Aborted, true
	}
	return "", false
}

func listed(output any) (map[string]ops.Decision, bool) {
	switch out := output.(type) {
	case map[string]ops.Decision:
		return out, true
	case map[string]string:
		states := make(map[string]ops.Decision, len(out))
		for id, d := range out {
			states[id] = ops.Decision(d)
		}
		return states, true
	}
	return nil, false
}
