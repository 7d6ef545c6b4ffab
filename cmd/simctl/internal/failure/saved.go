package failure

import (
	"context"
	"fmt"
	"strings"

	"distsim/checker"
	"distsim/cmd/simctl/internal/subject"
	"distsim/faults"
	"distsim/internal/hunt"
	"distsim/internal/plan/planfile"
	"distsim/internal/report/cause"
	"distsim/internal/run"
	"distsim/scenarios"
)

// nearbyWork is about five seconds of CPU time, for the variants of one saved plan.
const nearbyWork = 5_000_000

// TryPlan carries out a job with a plan's file. A saved plan that passes is also tried nearby.
func (f *Finds) TryPlan(ctx context.Context, session *hunt.Session, job hunt.Job) (err error) {
	var p *subject.Plan
	if job.Kind == hunt.Saved {
		p, err = f.Subject.ReadSavedPlan(job.File)
	} else {
		p, err = f.Subject.OpenPlan(ctx, job.File)
	}
	if err != nil {
		return err
	}
	if hunted := f.Subject.Scenario.Name; p.Plan.Scenario != hunted {
		return fmt.Errorf("%s belongs to %s, but this hunt is of %s; give each its own file", job.File, p.Plan.Scenario, hunted)
	}
	r, standing, err := enterPlan(session, job, p)
	if err != nil || standing != hunt.IsPassed || job.Kind != hunt.Saved {
		return err
	}
	if err := hunt.Stale(p.Plan, r.Result, p.Scenario.Subject().Run); err != nil {
		return fmt.Errorf("%s: %w", p.Path, err)
	}
	near, err := f.failingNearby(p, r.Result)
	if near != nil && err == nil {
		_, _, err = enterPlan(session, hunt.Job{Kind: hunt.Saved, File: near.Path}, near)
	}
	return err
}

func enterPlan(session *hunt.Session, job hunt.Job, p *subject.Plan) (*scenarios.Run, hunt.Standing, error) {
	r, err := p.Run(scenarios.Options{})
	if err != nil {
		return nil, 0, err
	}
	symptoms, err := p.Scenario.Symptoms(r)
	if err != nil {
		return nil, 0, err
	}
	result := hunt.Result{Plan: p.Plan}
	if c := r.Result.Coverage; c != nil {
		result.Lacking = c.Lacking
	}
	for _, s := range symptoms {
		result.Symptoms = append(result.Symptoms, hunt.Symptom{Names: cause.Stored(s.Cause, s.NarrowCause), Property: s.Property, Detail: s.Detail})
	}
	for _, x := range r.Report.Properties {
		if x.Verdict == checker.Unknown.String() && r.Report.Exit() == hunt.Undecided.Exit() {
			result.Symptoms = append(result.Symptoms, hunt.Symptom{Names: cause.Named(x.Name + ": " + cause.Inconclusive), Property: x.Name, Detail: x.Detail})
		}
	}
	standing, _ := session.Enter(job, result)
	return r, standing, nil
}

// failingNearby returns a variant of a saved plan that fails, with its file; nil if there is none.
func (f *Finds) failingNearby(p *subject.Plan, passed *run.Result) (*subject.Plan, error) {
	near := hunt.Nearby{Saved: p.Plan, Passed: passed, Work: nearbyWork}
	if !passed.Takes().Orders {
		if original := p.Original(); original != nil {
			near.Original = original.Plan
		}
	}
	var last *run.Result
	v := near.Find(func(plan faults.Plan) *run.Result {
		if plan.Date.Before(p.Plan.Date) { // see ReadSavedPlan
			plan.Date = p.Plan.Date
		}
		last, _ = p.Scenario.Subject().Run(plan, run.Options{})
		return last
	})
	if v == nil {
		return nil, nil
	}
	f.Subject.Env.Notef("%s passes, but %s", p.Path, strings.ReplaceAll(v.How, "\n", "; "))
	plan := cause.Recorded(last)
	text, err := planfile.Encode(plan)
	if err != nil {
		return nil, err
	}
	file, err := f.storeExtra(plan.Seed, "nearby", p.Path, text)
	return &subject.Plan{Subject: p.Subject, Plan: plan, Path: file}, err
}
