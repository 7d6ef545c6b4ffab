package simtest

import (
	"fmt"
	"testing"

	"distsim/faults"
	"distsim/internal/hunt"
	"distsim/internal/report/shrunk"
	"distsim/internal/run"
	"distsim/internal/text/escape"
	"distsim/internal/text/limited"
)

// original reads the plan that the plan in a file was shrunk from; "" if there is none. One that cannot be
// read is reported when its own turn comes.
func (r *runner) original(t testing.TB, file string, small faults.Plan) (string, faults.Plan) {
	name := shrunk.Original(file, small)
	r.site.track(name)
	data, err := limited.ReadFile(name, limited.Plan)
	if err != nil {
		return "", faults.Plan{}
	}
	plan, err := r.decode(t, name, data)
	if err != nil {
		return "", faults.Plan{}
	}
	return name, plan
}

// doubt is the lines about a shrunk plan that violates a property although its original passes; else "".
func (r *runner) doubt(t testing.TB, file string, small faults.Plan, property string) (text string) {
	if name, original := r.original(t, file, small); name != "" {
		apart(func() {
			if passed, ok := shrunk.Passes(r.subject(t), original, property); ok {
				text = shrunk.Doubt(name, passed, small)
			}
		})
	}
	return text
}

// passesNearby follows a saved plan that has passed, and fails the test if a variant of it does not.
func (r *runner) passesNearby(t testing.TB, file string, saved faults.Plan, o *Outcome) bool {
	t.Helper()
	name, original := r.original(t, file, saved)
	v := hunt.Nearby{Saved: saved, Passed: o.Result, Original: original}.Find(func(plan faults.Plan) *run.Result {
		return r.quietly(t, plan, run.Options{})
	})
	if v == nil {
		return true
	}
	notes := fmt.Sprintf("%s passes, but %s\n", escape.Line(file), v.How)
	r.try(t, attempt{job: hunt.Job{Kind: hunt.Saved}, plan: v.Plan, tell: func(o *Outcome) string {
		if v.IsOriginal {
			return o.footer(r.filesOf(o, name), notes)
		}
		return r.save(o, notes)
	}})
	return false
}
