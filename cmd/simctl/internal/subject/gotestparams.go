package subject

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"distsim/faults"
	"distsim/scenarios"
)

// effective returns parameters with the values that a run takes for them. A go test with a scenarios.Protocol replaces a
// value that it does not list, so that its saved plans follow a change of the test. Every other subject takes or refuses it.
func (s *Subject) effective(given scenarios.Values) scenarios.Values {
	if _, ok := s.kind.(*goTest); !ok || len(given) == 0 {
		return given
	}
	plan := faults.Plan{Version: faults.Version, Seed: 1, Faults: []faults.Entry{}}
	for _, v := range given {
		plan.Params = append(plan.Params, faults.Param{Name: v.Name, Value: v.Text})
	}
	r, err := s.Scenario.Run(plan, scenarios.Options{MaxRecords: 1})
	if err != nil { // the command's own run reports it
		return given
	}
	all := slices.Clone(given)
	for i, v := range given {
		if text, ok := r.Plan.Param(v.Name); ok && canonical(text) != canonical(v.Text) {
			all[i].Text = text
		}
	}
	return all
}

// canonical gives the spellings of a number, a duration, a boolean or a list of nodes one form.
func canonical(text string) string {
	if n, err := strconv.ParseInt(text, 10, 64); err == nil {
		return strconv.FormatInt(n, 10)
	}
	if d, err := time.ParseDuration(text); err == nil {
		return strconv.FormatInt(int64(d), 10)
	}
	if yes, err := strconv.ParseBool(text); err == nil {
		return map[bool]string{false: "0", true: "1"}[yes]
	}
	return strings.Join(slices.Sorted(strings.FieldsSeq(text)), " ")
}

// checkSet refuses a value of --set that would not run.
func (p *Plan) checkSet() error {
	if len(p.ref.Set) == 0 {
		return nil
	}
	given := p.Params(p.ref.Set)
	for i, v := range p.effective(given) {
		if v != given[i] && slices.Contains(p.ref.Set, given[i]) {
			return fmt.Errorf("--set %s=%s: the test does not list that value, and would run with %[1]s=%[3]s; add it to the test's Protocol.Params",
				v.Name, given[i].Text, v.Text)
		}
	}
	return nil
}

// huntedParams are those of a hunt of the plan. It notes the values of the plan that the test replaces.
func (p *Plan) huntedParams(set scenarios.Values) scenarios.Values {
	given := p.Params(set)
	if p.Path == "" { // checkSet has seen them all
		return given
	}
	all := p.effective(given)
	for i, v := range all {
		if v != given[i] {
			p.Env.Notef("note: the plan has %s=%s, which the test does not list; the runs have %[1]s=%[3]s", v.Name, given[i].Text, v.Text)
		}
	}
	return all
}
