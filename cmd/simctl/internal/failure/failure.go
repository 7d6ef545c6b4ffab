// Package failure takes a failed run to its shrunk plan, its explanation and its HTML reports, and checks its fix.
// It is the commands' only way to package analysis, so every kind of subject gets the same results.
package failure

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"distsim/cmd/simctl/internal/subject"
	"distsim/faults"
	"distsim/internal/delve"
	"distsim/internal/explain/account"
	"distsim/internal/files"
	"distsim/internal/report/analysis"
	"distsim/internal/report/shrunk"
	"distsim/internal/run"
	"distsim/internal/shrink"
	"distsim/internal/shrink/reduce"
	"distsim/scenarios"
)

// Options select the steps of Process.
type Options struct {
	Property string // the violated one
	Cause    string // the name of the cause that shrinking must keep; "": any
	Shrink   bool
	Explain  bool             // with Shrink
	TextOnly bool             // with Explain: see counterfactual.Options
	Rank     bool             // with Explain: find the unusual steps
	Search   reduce.Options   // its Stop is that of the context
	Against  *subject.Version // to compare the shrunk run with; may be nil
	Out      *files.Out       // for the shrunk plan; may be nil
	HTML     string           // the folder for the reports, which need a failed run with its records; "": none
	Progress Progress         // nil: there are no diagnostics
}

// Progress follows the search for a smaller run.
type Progress interface {
	Better(shrink.Size)
	Tick() // before each run
	Stop()
}

// A Report is what Process has made of a failure.
type Report struct {
	*analysis.Failure // nil if the run was not shrunk
	Asked             Options
	From              *subject.Plan
	Failed            *scenarios.Run
	Before, After     *account.Account // of the failed run and of the shrunk one; nil with guests
	Against           *Comparison
	Unfinished        shrunk.Unfinished // that of Failure, if there is one

	File          string // of the shrunk plan, if it has one
	Replay, Debug string // commands for the shrunk run; may be empty
	HTML          string // the report to open first
}

// Process shrinks, explains, saves and draws the failed run of a plan. When the context ends, it goes on with the
// smallest run so far. It returns a report even with an error: a run that cannot be shrunk is still drawn.
func Process(ctx context.Context, from *subject.Plan, failed *scenarios.Run, o Options) (r *Report, err error) {
	o.Search.Stop = ended(ctx)
	r = &Report{From: from, Failed: failed, Asked: o}
	if o.Shrink {
		err = r.analyze(ctx)
	}
	if o.HTML != "" {
		err = cmp.Or(r.writePages(), err)
	}
	return r, err
}

func ended(ctx context.Context) func() bool { return func() bool { return ctx.Err() != nil } }

// interrupted ends an analysis with its context.
func interrupted(ctx context.Context) analysis.Stop {
	return func() string {
		if ctx.Err() != nil {
			return "it was interrupted"
		}
		return ""
	}
}

func (r *Report) analyze(ctx context.Context) error {
	if err := r.checkGuests(); err != nil {
		return err
	}
	f, err := analysis.Run(r.From.Scenario.Subject(), r.Failed.Result, r.steps(ctx))
	var search searchError
	switch {
	case err == nil:
	case errors.As(err, &search) || !r.Asked.Explain:
		return err
	case f == nil || r.Asked.HTML == "": // a report can do without the explanation
		return fmt.Errorf("cannot explain: %w", err)
	}
	r.Failure, r.Unfinished = f, f.Unfinished
	return r.finish()
}

// finish saves the shrunk plan, and adds the commands for it.
func (r *Report) finish() (err error) {
	r.addAccounts()
	if r.Asked.Out != nil {
		if r.File, err = r.save(r.Asked.Out); r.File != "" {
			r.Replay = r.From.Env.Replay(r.File)
		}
	}
	r.Debug = r.debug()
	return err
}

// checkGuests refuses the options of explain that cannot work for a run with guests.
func (r *Report) checkGuests() error {
	switch other := r.Asked.Against; {
	case !r.Failed.Result.Guests.Any():
	case other != nil && other.Twin == nil && other.Sources == nil && r.Failed.Result.World != nil:
		return errors.New("--against: guests are compiled from the working directory, so another simctl would not have the other sources; " +
			"name a git revision, a folder, or a scenario with the other program")
	}
	return nil
}

// announce notes a step that takes long because the run has guests.
func (r *Report) announce(step string) {
	if r.Asked.Progress != nil && r.Failed.Result.Cost().Costly && !r.Asked.Search.Stop() {
		r.From.Env.Notef("%s; with real programs that can take a few minutes, and Ctrl-C ends it early", step)
	}
}

// A searchError is that of shrinking or of --against. It says which.
type searchError struct{ error }

func (e searchError) Unwrap() error { return e.error }

// steps are those that were asked for. They measure the baseline for simctl fixed if the shrunk plan is to be saved.
func (r *Report) steps(ctx context.Context) analysis.Options {
	s, asked := r.From.Subject, r.Asked
	_, builtIn := scenarios.Find(scenarios.All(), s.Scenario.Name)
	o := analysis.Options{
		Property: asked.Property, Cause: asked.Cause, Certify: asked.Out != nil, BuiltIn: builtIn,
		Budget: r.budget(ctx),
		AroundSearch: func(search analysis.Search) (small shrink.Found, err error) {
			bounds := asked.Search
			bounds.KeepShrunk = asked.Explain && asked.Out == nil // it then lists the steps that a replay does
			small, r.Against, err = r.shrinkAgainst(ctx, search, bounds)
			if err != nil {
				return small, searchError{err}
			}
			if asked.Explain {
				r.announce("rerunning the shrunk plan to test its events")
			}
			return small, nil
		},
	}
	if asked.Progress != nil {
		o.Paced = func(p analysis.Pace) {
			if asked.Search.Stop() {
				return
			}
			asked.Progress.Stop() // clears its line, until its next tick
			r.From.Env.Notef("shrinking takes up to about %v, and Ctrl-C ends it early", analysis.About(p.Search(asked.Search.Budget)))
		}
	}
	if asked.Explain {
		o.Explain, o.Budget.Later = true, shrunk.ExplainBudget(asked.Search.Budget)
		o.TextOnly = asked.TextOnly
		o.Rank, o.RankElsewhere = asked.Rank, s.Scenario.RankElsewhere
	}
	return o
}

// budget has the work for shrinking. For handlers, the records beyond the default of one search are for further attempts.
func (r *Report) budget(ctx context.Context) analysis.Budget {
	asked := r.Asked.Search
	b := analysis.Budget{Search: asked.Budget, Effort: asked.Effort, Guarded: true, Stop: interrupted(ctx)}
	switch first := shrink.DefaultBudget(false); {
	case r.Failed.Result.Cost().Costly:
	case asked.Budget == 0:
		b.Effort = reduce.DefaultEffort
	case asked.Budget > first:
		b.Search, b.Effort = first, asked.Budget-first
	}
	return b
}

// shrink is a search that shows its progress.
func (r *Report) shrink(search analysis.Search, bounds reduce.Options) (shrink.Found, error) {
	if bar := r.Asked.Progress; bar != nil {
		defer bar.Stop()
		bounds.Better = func(p faults.Plan, s shrink.Seen, _ int) {
			p.Overrides = nil // most only order the steps, and are no faults
			bar.Better((&shrink.Found{Plan: p, Seen: s}).Size())
		}
		bounds.Stop = func() bool {
			bar.Tick()
			return r.Asked.Search.Stop()
		}
	}
	return search(bounds)
}

// save writes the shrunk plan. In a regular file, whose path it returns, the plan names the first original.
func (r *Report) save(out *files.Out) (path string, err error) {
	small := r.Plan.Clone()
	if r.After != nil {
		small.Comments = r.After.Comments
	}
	if out.Through == nil {
		path = out.Path
		small.Expect.Original = shrunk.Link(path, cmp.Or(shrunk.Original(r.From.Path, r.From.Plan), r.From.Path))
	}
	if err := out.SavePlan(small); err != nil {
		return "", fmt.Errorf("--out: %w", err)
	}
	return path, nil
}

// Another is nil unless shrinking may have ended at another bug.
func (r *Report) Another() *shrunk.Switch {
	return shrunk.Another(r.Search, cmp.Or(r.From.Path, fmt.Sprint("seed ", r.Failed.Plan.Seed)), r.File)
}

// Saved reports whether a file has the plan of the explained run: the one that was written, or
// the one that was read if shrinking has not changed its run.
func (r *Report) Saved() bool {
	return r.File != "" || r.From.Path != "" && r.Small.Hash == r.Failed.Result.Hash
}

// debug is the command for the explained run, if its plan is saved.
func (r *Report) debug() string {
	if r.Why != nil && r.Saved() {
		if record := delve.Explained(r.Small, r.Why); delve.InGuest(r.Small, record) {
			return fmt.Sprint(r.From.Env.Replay(cmp.Or(r.File, r.From.Path)), " --break ", record)
		} else if record > 0 {
			return r.From.Debug(cmp.Or(r.File, r.From.Path), record)
		}
	}
	return ""
}

// Continue is the command that goes on from the smallest plan so far; "" if all is done.
func (r *Report) Continue(verb string) (_ string, err error) {
	if r.Unfinished.Notes == nil {
		return "", nil
	}
	file := r.File
	if file == "" {
		if file, err = r.keep(); err != nil {
			return "", fmt.Errorf("cannot save the smallest plan so far: %w; name a file with -o", err)
		}
	}
	words := append([]string{verb, files.Arg(file), "-o", files.Arg(shrunk.Next(file))}, r.Unfinished.Flags()...)
	if budget := r.From.Env.Budget; budget > 0 {
		words = append(words, "--budget", fmt.Sprint(int64(budget)))
	}
	if r.Asked.Search.KeepClients {
		words = append(words, "--keep-clients")
	}
	return r.From.Env.Command(words...), nil
}

// keep saves the shrunk plan in the user's cache, or here if there is none.
func (r *Report) keep() (string, error) {
	dir, err := os.UserCacheDir()
	if dir = filepath.Join(dir, "distsim", "unfinished"); err != nil || os.MkdirAll(dir, 0o700) != nil {
		dir = "."
	}
	out, err := files.OpenFree(dir, fmt.Sprintf("%s-%016x.yaml", r.From.Name, r.Small.Hash), files.Plan)
	if err != nil {
		return "", err
	}
	return r.save(out)
}

// GuestStack is where a guest has violated a property, or "".
func GuestStack(r *run.Result, property string) string {
	for i := range r.Findings {
		if f := &r.Findings[i]; f.Property == property && f.Stack != "" && r.Evidence().Stacks {
			return f.Stack
		}
	}
	return ""
}
