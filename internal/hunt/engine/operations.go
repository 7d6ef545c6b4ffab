package engine

import (
	"errors"
	"slices"
	"strconv"

	"distsim/faults"
	"distsim/internal/plan/planerr"
	"distsim/sim/history/ops"
)

// checkOperations says which listed operation the clients cannot ask with these
// parameters, with its place, or nil.
func (s *Scenario) checkOperations(plan *faults.Plan, v Values) error {
	if err := plan.CheckOperations(s.Operations); err != nil || plan.Workload == nil || s.CheckOperation == nil {
		return err
	}
	for i, c := range plan.Workload.Calls {
		op := c.Operation()
		if err := s.CheckOperation(v, op); err != nil {
			place := []string{"workload", strconv.Itoa(i), op.Verb()}
			var field *ops.FieldError
			if errors.As(err, &field) {
				place = append(place, field.Field)
			}
			return &planerr.PlaceError{Path: place, Err: err}
		}
	}
	return nil
}

// ListOperations runs a plan and lists in it what its clients asked, for people to edit. Faults
// that the seed drew are listed if they struck. The result is the plan of another run: clients
// with a list draw no pauses.
func (s *Scenario) ListOperations(plan faults.Plan) (faults.Plan, *Run, error) {
	run, err := s.Run(plan, Options{listed: true})
	if err != nil {
		return plan, nil, err
	}
	again, drawn := run.Plan, plan.Faults == nil
	again.Workload, plan = plan.Workload, run.Plan
	if !drawn {
		return plan, run, nil
	}
	repeated, err := s.Run(again, Options{}) // the same run, which now tells what it was not touched by
	if err != nil {
		return plan, run, err
	}
	plan.Faults = []faults.Entry{}
	for i, e := range run.Plan.Faults {
		if !slices.ContainsFunc(repeated.Report.Unapplied, func(u Unapplied) bool { return u.Key == "faults" && u.Number == i+1 }) {
			plan.Faults = append(plan.Faults, e)
		}
	}
	return plan, run, nil
}
