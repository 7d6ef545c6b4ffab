// Package guestbuild identifies the guests of a hunt, which may go on in another process. Guests are compiled at
// run time, so the same program can have other guests there.
package guestbuild

import (
	"strings"

	"distsim/faults"
	"distsim/internal/guests"
	"distsim/scenarios"
	"distsim/sim/run"
)

// Of returns what the guests of a hunt add to run.BuildID; "" if it has none. Where there may be some, it builds the
// world of the first seed and runs one event.
func Of(h *scenarios.Hunt) (string, error) {
	if !guests.Linked && h.Scenario.Elsewhere == nil {
		return "", nil
	}
	plan := faults.Plan{Version: faults.Version, Seed: h.From, Faults: []faults.Entry{}}
	for _, v := range h.Params {
		plan.Params = append(plan.Params, faults.Param{Name: v.Name, Value: v.Text})
	}
	r, err := h.Scenario.Subject().Run(plan, run.Options{MaxRecords: 1})
	if err != nil || r.GuestWork == 0 {
		return "", err
	}
	return r.Build[strings.LastIndex(r.Build, guests.BuildMark):], nil
}
