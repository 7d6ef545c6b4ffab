package service

import (
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// answer is the output of an ops.Atomic.
func answer(o *history.Op) (d ops.Decision, err error) {
	switch out := o.Output.(type) {
	case ops.Decision:
		d = out
	case string:
		d = ops.Decision(out)
	case bool:
		if d = ops.Aborted; out {
			d = ops.Committed
		}
	default:
		return "", wrongOutput(o, "an ops.Decision, or a bool that says whether it committed")
	}
	if !valid(d) {
		return "", noDecision(o, o.Input.(ops.Atomic).ID, d)
	}
	return d, nil
}

// decisions is the output of an ops.Decisions.
func decisions(o *history.Op) (states map[string]ops.Decision, err error) {
	switch out := o.Output.(type) {
	case map[string]ops.Decision:
		states = out
	case map[string]string:
		states = make(map[string]ops.Decision, len(out))
		for id, d := range out {
			states[id] = ops.Decision(d)
		}
	default:
		return nil, wrongOutput(o, "a map[string]ops.Decision or a map[string]string, by the ID of the transaction")
	}
	smallest := "" // so that the error is the same every time
	for id, d := range states {
		if !valid(d) && (err == nil || id < smallest) {
			smallest, err = id, noDecision(o, id, d)
		}
	}
	return states, err
}

func valid(d ops.Decision) bool { return d == ops.Committed || d == ops.Aborted || d == ops.Undecided }

func noDecision(o *history.Op, id string, d ops.Decision) error {
	return misused(o, "says that %q is %q; want %q, %q or %q", id, d, ops.Committed, ops.Aborted, ops.Undecided)
}
