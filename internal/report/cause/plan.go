package cause

import (
	"cmp"
	"slices"
	"strings"

	"distsim/faults"
	"distsim/internal/run"
)

// Violations lists the narrower names of a run's causes, without inconclusive checks.
func Violations(r *run.Result) (names []string) {
	for _, c := range Of(r, nil) {
		if c.Finding.Verdict.Broken() {
			names = append(names, c.Narrow)
		}
	}
	return names
}

// Recorded is r.Recorded with the run's causes.
func Recorded(r *run.Result) faults.Plan {
	plan := r.Recorded()
	plan.Expect.Causes = Violations(r)
	return plan
}

// Expected lists the causes that a plan records for a property.
func Expected(plan faults.Plan, property string) (names []string) {
	if plan.Expect == nil {
		return nil
	}
	for _, name := range plan.Expect.Causes {
		if strings.HasPrefix(name+": ", canonical(property)+": ") {
			names = append(names, name)
		}
	}
	return names
}

// AsRecorded is the result with the cause first that its plan names first.
func AsRecorded(r *run.Result) *run.Result {
	if e := r.Plan.Expect; e != nil && len(e.Causes) > 0 {
		return Lead(r, Current(r, e.Causes)[0])
	}
	return r
}

// Put returns a plan that names one of its causes first.
func Put(plan faults.Plan, name string) faults.Plan {
	if plan.Expect == nil || slices.Index(plan.Expect.Causes, name) < 1 {
		return plan
	}
	plan = plan.Clone()
	others := slices.DeleteFunc(plan.Expect.Causes, func(other string) bool { return other == name })
	plan.Expect.Causes = append([]string{name}, others...)
	return plan
}

// Differences is r.Differences, and also compares the causes if the verdicts agree.
func Differences(r *run.Result, e *faults.Expect) (list []run.Difference, hashCompared bool) {
	list, hashCompared = r.Differences(e)
	if len(list) > 0 || len(e.Causes) == 0 {
		return list, hashCompared
	}
	want, got := sorted(Current(r, e.Causes)), sorted(Violations(r))
	if want != got {
		list = append(list, run.Difference{What: "cause", Expected: want, Got: cmp.Or(got, "none")})
	}
	return list, hashCompared
}

func sorted(names []string) string { return strings.Join(slices.Sorted(slices.Values(names)), " and ") }

// Unpinned is the plan in Expect.Unpinned, with the expectations that apply to it. If there is none, it is the plan itself.
func Unpinned(plan faults.Plan) (_ faults.Plan, exists bool) {
	e := plan.Expect
	if e == nil || e.Unpinned == nil {
		return plan, false
	}
	p := *e.Unpinned
	p.Scenario = plan.Scenario
	p.Expect = &faults.Expect{Verdict: e.Verdict, Properties: e.Properties, Near: e.Near, Futures: e.Futures, Seeds: e.Seeds, Tested: e.Tested, Causes: e.Causes}
	if !e.Edited { // an edit may have changed the numbers of the faults
		p.Expect.Idle = e.Idle
	}
	return p, true
}
