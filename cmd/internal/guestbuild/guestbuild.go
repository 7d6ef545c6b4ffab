// Package guestbuild identifies the guests of a hunt, which may go on in another process. Guests are compiled at
// run time, so the same program can have other guests there.
package guestbuild

import (
	"crypto/sha256"
	"fmt"
	"strings"

	"distsim/faults"
	"distsim/internal/guests"
	"distsim/internal/hunt/engine"
	"distsim/internal/run"
)

// startRecords is about as long as a few native programs take to load their libraries and modules.
const startRecords = 5000

// Of returns what the guests of a hunt add to run.BuildID; "" if it has none. Where there may be some, it builds the
// world of the first seed and runs one event. With native programs it runs on, to learn what they read as they start,
// and so it does with guests that are known only once they boot.
func Of(h *engine.Hunt) (string, error) {
	if !guests.Linked && h.Scenario.Elsewhere == nil {
		return "", nil
	}
	plan := faults.Plan{Version: faults.Version, Seed: h.From, Semantics: faults.Semantics, Faults: []faults.Entry{}}
	for _, v := range h.Params {
		plan.Params = append(plan.Params, faults.Param{Name: v.Name, Value: v.Text})
	}
	r, err := h.Scenario.Subject().Run(plan, run.Options{MaxRecords: 1})
	if err != nil {
		return "", err
	}
	_, programs, declared := strings.Cut(r.Build, guests.BuildMark)
	build := guests.BuildMark + programs
	switch {
	case !declared && !r.Guests.Any():
		return "", nil
	case declared && !strings.HasSuffix(build, guests.NativeMark):
		return build, nil
	}
	if r, err = h.Scenario.Subject().Run(plan, run.Options{MaxRecords: startRecords}); err != nil {
		return "", err
	}
	if strings.HasSuffix(r.Files[guests.ProcessorFile], guests.FixedCPUID) { // such machines can share a hunt
		r.Files[guests.ProcessorFile] = guests.FixedCPUID
	}
	return fmt.Sprintf("%s-%.4x", build, sha256.Sum256(fmt.Append(nil, r.Files))), nil
}
