package failure

import (
	"context"
	"fmt"
	"path/filepath"

	"distsim/cmd/simctl/internal/subject"
	"distsim/faults"
	"distsim/internal/describe/compare"
	"distsim/internal/describe/portable"
	"distsim/internal/report/analysis"
	"distsim/internal/shrink"
	"distsim/internal/shrink/reduce"
)

// A Comparison is how the small run goes without the bug.
type Comparison struct {
	Other   string            `json:"other"`
	Commit  string            `json:"commit,omitempty"`  // if Other is a revision
	Verdict string            `json:"verdict,omitempty"` // on the property that is explained
	Instead string            `json:"instead,omitempty"` // another property that it violates, if that one holds
	Step    *compare.Parting  `json:"first_step"`        // that came out differently: A is the run explained; null: none did
	Later   []compare.Parting `json:"later_steps"`       // a few more, which lead to the violation
	Problem string            `json:"problem,omitempty"` // why there was nothing to compare

	Here, There string `json:"-"` // what the runs are called
}

// shrinkAgainst makes a run small and compares it with another version, if there is one. Listing the operations
// copies a bug of the clients into the plan, so a list that fails there gives way to a drawn
// workload that does not.
func (r *Report) shrinkAgainst(ctx context.Context, search analysis.Search, bounds reduce.Options) (shrink.Found, *Comparison, error) {
	small, err := r.shrink(search, bounds)
	if err != nil {
		return small, nil, fmt.Errorf("cannot shrink: %w", err)
	}
	if r.Asked.Against == nil {
		return small, nil, nil
	}
	compared, err := r.compareWith(ctx, r.Asked.Against, small.Plan)
	if err != nil {
		return small, nil, fmt.Errorf("--against: %w", err)
	}
	if !bounds.KeepClients && r.listsTheBug(ctx, small, compared) && ctx.Err() == nil {
		bounds.KeepClients = true
		if drawn, again, err := r.shrinkAgainst(ctx, search, bounds); err == nil && again.Verdict == "holds" {
			return drawn, again, nil
		}
	}
	return small, compared, nil
}

// listsTheBug reports whether a search has listed operations with which the other version fails too.
func (r *Report) listsTheBug(ctx context.Context, small shrink.Found, compared *Comparison) bool {
	if r.Failed.Result.Plan.Workload != nil {
		return false
	}
	if small.Plan.Workload != nil && (compared.Verdict == "violated" || compared.Verdict == "stalled") {
		return true
	}
	if small.Unpinned == nil || small.Unpinned.Plan.Workload == nil {
		return false
	}
	compared, err := r.compareWith(ctx, r.Asked.Against, small.Unpinned.Plan)
	return err == nil && r.listsTheBug(ctx, *small.Unpinned, compared)
}

// compareWith runs a small plan both ways. What goes wrong with the other one costs no explanation.
func (r *Report) compareWith(ctx context.Context, c *subject.Version, plan faults.Plan) (*Comparison, error) {
	s, property := r.From.Scenario, r.Asked.Property
	plan.Expect = nil
	here, err := subject.Portable(s, plan)
	if err != nil {
		return nil, err
	}
	out := &Comparison{Other: c.Name, Later: []compare.Parting{}, Here: "this build", There: filepath.Base(c.Name)}
	if c.Twin != nil {
		out.Here = s.Name
	}
	if c.Sources != nil {
		out.Commit, out.There = c.Sources.Commit, c.Name
	}
	there, err := c.Run(ctx, plan, r.Failed.Result.Guests.Any())
	if err != nil {
		out.Problem = err.Error()
		return out, nil
	}
	out.Verdict, out.Instead = verdictOn(property, there.Findings)
	out.Step, out.Later = compare.Failure(here, there, property)
	if c.Sources != nil && out.Verdict != "holds" && out.Verdict != "unknown" {
		out.Problem = fmt.Sprintf("that version violates %s on this plan too; name one without the bug, such as an earlier revision", property)
	}
	return out, nil
}

// verdictOn is a run's verdict on a property and, if that holds, another property that the run violates.
func verdictOn(property string, findings []portable.Finding) (verdict, instead string) {
	for _, f := range findings {
		if f.Property == property {
			return f.Verdict, ""
		}
		if instead == "" && f.Verdict != "unknown" {
			instead = f.Property
		}
	}
	return "holds", instead
}
