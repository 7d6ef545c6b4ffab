package failure

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"runtime"
	"time"

	"distsim/cmd/simctl/internal/subject"
	"distsim/internal/hunt"
	"distsim/internal/report/analysis"
	"distsim/internal/report/cause"
	"distsim/internal/report/certify"
	"distsim/internal/shrink/reduce"
)

// A Fix is the evidence on whether a change has fixed the failure of a plan.
type Fix struct {
	*certify.Certificate
	Against  *Baseline `json:"against,omitempty"`
	Original *Original `json:"original,omitzero"` // nil unless the plan is a shrunk one

	OutOfTime bool `json:"out_of_time,omitempty"` // the budget has ended the runs
}

// FixOptions say what CheckFix checks, and for how long.
type FixOptions struct {
	Property string       // "": the plan's own
	Against  string       // the version on which to measure the baseline; "": the plan has it
	Budget   *hunt.Budget // for all runs, with those of the baseline
	Progress FixProgress
}

// FixProgress follows the runs of CheckFix.
type FixProgress interface {
	Ran(n, of int) // as in certify.Options
	Tick()         // before each run
	Stop()
}

// A Baseline is the version on which the failures before the fix were measured.
type Baseline struct {
	Other  string `json:"other"`
	Commit string `json:"commit,omitempty"` // if Other is a revision
	Name   string `json:"-"`                // for people
}

// CheckFix runs a plan that used to violate a property, and similar ones. With FixOptions.Against, the plan is first
// replaced by the one that that version records, with its failure counts. When the context or the budget ends, it
// returns what it has.
func CheckFix(ctx context.Context, p *subject.Plan, o FixOptions) (f Fix, err error) {
	defer o.Progress.Stop()
	stop := func() bool {
		o.Progress.Tick()
		f.OutOfTime = f.OutOfTime || o.Budget.After(0) != hunt.GoesOn
		return f.OutOfTime || ctx.Err() != nil
	}
	original := originalOf(p) // measuring may replace the plan that names it
	property, against := o.Property, o.Against
	if property == "" {
		property, err = expected(p)
	}
	if against != "" {
		var old *subject.Version
		if old, err = p.At(ctx, against); err == nil {
			property, err = measure(ctx, p, old, property)
		}
		if err = cmp.Or(ctx.Err(), err); err != nil {
			return f, fmt.Errorf("--against %s: %w", against, err)
		}
		f.Against = &Baseline{Other: against, Commit: old.Sources.Commit, Name: old.Sources.String()}
	}
	if err != nil {
		return f, err
	}
	f.Certificate, err = certify.Check(p.Scenario.Subject(), p.Plan, property, certify.Options{Stop: stop, Ran: estimating(o.Progress, time.Now, p.Env.Notef), Width: runtime.GOMAXPROCS(0)})
	if err == nil && original != nil {
		original.run(ctx, property)
		f.addOriginal(original)
	}
	return f, p.Blame(err)
}

// addOriginal takes the run of a shrunk plan's original. Unless that passes, or has only known causes, the change is no fix.
func (f *Fix) addOriginal(o *Original) {
	f.Original = o
	if f.Verdict == certify.There || f.Example != nil || !o.Objects() {
		return
	}
	f.Verdict = certify.Moved
	if o.Outcome == OriginalFails {
		f.Example = &o.Run.Plan
	}
}

// expected is the property that a plan was recorded for: the first that was broken.
func expected(file *subject.Plan) (string, error) {
	if e := file.Plan.Expect; e != nil {
		for _, p := range e.Properties {
			if p.Verdict == "violated" || p.Verdict == "stalled" {
				return p.Name, nil
			}
		}
	}
	return "", fmt.Errorf("%s does not record which property it violated; name it with --property NAME", file.Path)
}

// measure records in a plan how it fails on the old version of its test. A property of "" is whichever it violates.
func measure(ctx context.Context, file *subject.Plan, v *subject.Version, property string) (string, error) {
	plan, pinned := cause.Unpinned(file.Plan) // another version seldom has the pinned schedule
	old, failed, err := v.Try(ctx, plan)
	if err != nil {
		return "", err
	}
	const remedy = "; name a version with the bug, such as HEAD if the fix is not committed yet, or else the commit before the fix"
	broken := reduce.Broken(failed, nil)
	if broken == "" {
		return "", errors.New("the plan does not fail on that version" + remedy)
	}
	if property == "" {
		property = broken
	}
	if _, fails := reduce.NewJudgeOf(old, property).Seen(failed); !fails {
		return "", fmt.Errorf("on that version the plan violates %s, not %s; add --property %[1]s, or name another version", broken, property)
	}
	f, err := analysis.Run(old, failed, analysis.Options{Property: property, Shrink: analysis.AsItIs, Certify: true, Budget: analysis.Budget{Stop: interrupted(ctx)}})
	if err != nil {
		return "", err
	}
	if pinned {
		was, now := f.Plan.Expect, file.Plan.Expect
		now.Near, now.Futures, now.Seeds = was.Near, was.Futures, was.Seeds
		now.Tested, now.Idle = was.Tested, was.Idle
	} else {
		file.Plan = f.Plan
	}
	return property, nil
}
