package cli

import (
	"fmt"

	"distsim/cmd/simctl/internal/subject"
	"distsim/scenarios"
)

// listOperations runs a plan, lists in it what its clients asked, and says what that run came
// to. The list makes another run, which is the one to report and to record.
func listOperations(s *scenarios.Scenario, file *subject.Plan) (drawn string, err error) {
	if s.Operations != nil && len(s.Operations) == 0 {
		return "", fmt.Errorf("--list-operations: the clients of %s cannot take a list of operations", s.Name)
	}
	if file.Drawn() { // it has other faults than the plan alone gives
		seeded, err := file.Run(scenarios.Options{})
		if err != nil {
			return "", err
		}
		file.Plan = seeded.Plan
	}
	plan, run, err := s.ListOperations(file.Plan)
	switch {
	case run == nil:
		return "", file.Blame(err)
	case err != nil:
		return "", fmt.Errorf("--list-operations: %w", err)
	}
	file.Plan = plan
	return run.Report.Verdict, nil
}

// noteListing tells when the list came to something else than the run that it was taken from.
func (a *app) noteListing(drawn string, r *scenarios.Report) {
	if drawn != "" && drawn != r.Verdict {
		fmt.Fprintf(a.err, "simctl: listing the operations changed the verdict from %s to %s: clients that follow a list make no random pauses\n", drawn, r.Verdict)
	}
}
