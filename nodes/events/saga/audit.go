package saga

import (
	"fmt"
	"strings"

	"distsim/internal/check/safety"
	"distsim/sim/history/ops"
)

// Report is what Audit finds.
type Report struct {
	Orders int    // how many were placed
	Open   string // the first that is neither complete nor undone, "" if there is none
	Detail string // what is wrong with it
}

// Audit looks through all events, in order, for an order that is neither complete nor undone.
func Audit(all []ops.Event, steps []Step) (r Report) {
	latest := map[string]string{} // by order: its state; by step and order: the latest word
	for _, e := range all {
		if word, order, ofStep := strings.Cut(e.Data, " "); ofStep {
			latest[e.Stream+" "+order] = word
		} else {
			latest[e.Stream] = e.Data
		}
	}
	for _, e := range all {
		if !places(e) {
			continue
		}
		if r.Orders++; r.Open == "" {
			if r.Detail = unsettled(e.Stream, latest, steps); r.Detail != "" {
				r.Open = e.Stream
			}
		}
	}
	return r
}

// unsettled says what is wrong with an order, "" if nothing is.
func unsettled(order string, latest map[string]string, steps []Step) string {
	state := latest[order]
	taken := func(s Step) bool { return latest[s.stream+" "+order] == s.taken }
	switch s, found := safety.Unsettled(state == confirmed, steps, taken); {
	case found && state == confirmed:
		return fmt.Sprintf("%s is confirmed, but not %s", order, s.taken)
	case found:
		return fmt.Sprintf("%s is %s, but is still %s", order, state, s.taken)
	case state == placed:
		return fmt.Sprintf("%s is neither confirmed nor cancelled", order)
	}
	return ""
}
