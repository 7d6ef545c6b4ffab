package simtest

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/delve"
	"distsim/internal/evidence"
	"distsim/internal/explain/account"
	"distsim/internal/explain/counterfactual"
	"distsim/internal/explain/outline"
	"distsim/internal/hunt"
	"distsim/internal/lazyregexp"
	"distsim/internal/plan/planfile"
	"distsim/internal/report/analysis"
	"distsim/internal/report/shrunk"
	"distsim/internal/run"
	"distsim/internal/shrink"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
)

const (
	defaultShrink    = 3 * time.Second // for the first search of a failure of handlers, and for each later step
	recordsPerSecond = 1_000_000       // that a processor simulates, about: what SIM_SHRINK counts, so that results do not depend on the machine
	parallelShare    = 8               // of the budget, as many seeds of a batch may fail
)

// small is what shrinking and explaining have made of a failed run.
type small struct {
	why    *counterfactual.Explanation
	run    *run.Result // that is explained, with its records
	shrunk bool        // false: it is the failed run itself
	files  files       // of a shrunk run
	params string      // that shrinking has changed

	unfinished, resume string // lines about the steps that were cut short, and the command that goes on
}

// stack is that of the explained panic; "" for any other violation.
func (s *small) stack() string {
	for i := range s.run.Findings {
		if f := &s.run.Findings[i]; f.Property == s.why.Property {
			return f.Stack
		}
	}
	return ""
}

// withSmall saves a failed run's plan, adds the shrunk counterexample to the outcome, and returns the
// footer. The notes are lines about the failed run.
func (r *runner) withSmall(t testing.TB, o *Outcome, notes string) string {
	hadFailed := t.Failed()
	saved := r.keep(o)
	if hadFailed || !t.Failed() { // a test that fails itself in the run for the HTML report would do so again
		r.analyze(t, o, saved.plan, r.order.shrink)
	}
	if o.small != nil && !o.small.shrunk { // the explanation may point at another step
		bare := saved.bare
		saved = r.filesOf(o, saved.plan)
		saved.bare = bare
	}
	if !exists(saved.report) { // it has made room for the shrunk plan
		saved.report = ""
	}
	return o.footer(saved, notes)
}

// analyze looks for modified messages in a failed run, shrinks it and explains it. The shrunk plan
// is kept beside the run's own, which is in a file.
func (r *runner) analyze(t testing.TB, o *Outcome, file string, budget time.Duration) {
	if !o.mayRerun() {
		return
	}
	shrinks := file != "" && budget > 0 && (o.Result.Evidence().Memory || !o.hangsForGood())
	if shrinks && !o.hangsForGood() && !shrunk.Name.MatchString(file) {
		r.sayAtOnce(t, o, file)
	}
	if shrinks {
		defer r.keepLastOutput(file)()
	}
	if w := r.workers; w != nil && w.shrinkers != nil && !r.cfg.Parallel {
		defer w.shrinkers.release()
	}
	apart(func() {
		o.modified = run.ModifiedMessage(o.Result, func(opt run.Options) (*run.Result, error) { return r.candidate(t, o.Plan, opt) })
		if shrinks {
			o.small = r.small(t, o, file, budget)
		}
	})
}

// sayAtOnce names a failure before it is shrunk. go test prints its report only at the end of the test, which may not come.
func (r *runner) sayAtOnce(t testing.TB, o *Outcome, file string) {
	fmt.Print(printable("simtest: %s violates %s; shrinking %s\n", t.Name(), o.Findings[0].Property, r.site.fromRoot(file)))
}

// mayRerun reports whether further runs can say more about a failure.
func (o *Outcome) mayRerun() bool {
	f := o.Findings[0]
	isStorm := f.Property == evidence.StormProperty && o.endsInStorm() // the runs of an earlier violation can end before it
	return f.Verdict.Broken() && f.Property != run.DeterministicProperty && f.Property != testProperty && !o.asserted && !o.tooLong() && !isStorm
}

// listSteps adds the outline and the account of a replayed failure to its outcome.
func (r *runner) listSteps(t testing.TB, o *Outcome) {
	if !o.mayRerun() {
		return
	}
	apart(func() {
		property := o.Findings[0].Property
		o.account = account.Of(r.subject(t).Run, o.Result, property)
		o.outline = outline.Of(r.subject(t), o.Result, property, outline.Options{})
	})
	if o.outline != nil {
		o.stories = outline.First(o.outline, o.Result.Stories())
	}
}

// small shrinks and explains a failed run; nil if it cannot. A plan that is the result of shrinking is
// only explained.
func (r *runner) small(t testing.TB, o *Outcome, file string, budget time.Duration) *small {
	subject, width := r.subject(t), 1
	isShrunk := shrunk.Name.MatchString(file)
	if !isShrunk {
		subject, width = r.withEarlyRuns(subject, o.Result)
	}
	steps := r.steps(t, o, budget, width, isShrunk)
	_, steps.BuiltIn = r.cfg.System.(drawsParams)
	f, err := analysis.Run(subject, r.cfg.withRecipe(o.Result), steps)
	if err != nil {
		return nil
	}
	out := &small{why: f.Why, run: f.Small, shrunk: f.Replaced}
	if out.shrunk {
		out.params = shrunk.Changed(o.Plan, f.Search.Plan).String()
		out.files = r.keepShrunk(t, f, file)
	}
	original := file
	file = cmp.Or(out.files.plan, file)
	out.unfinished, out.resume = r.site.unfinished(&f.Unfinished, file)
	if out.shrunk {
		out.unfinished += shrunk.Another(f.Search, r.site.fromRoot(original), r.site.fromRoot(file)).String()
	}
	return out
}

// errTestFailed means that the test's own code has called t.Error or t.Fatal in a rerun.
var errTestFailed = errors.New("the test failed while its run was shrunk")

var seedSubtest = lazyregexp.New(`/\^?seed-\d`)

// steps are the budgets and deadlines for the analysis of a failed run, whose subject can make so many runs at once.
func (r *runner) steps(t testing.TB, o *Outcome, budget time.Duration, width int, isShrunk bool) analysis.Options {
	limits := r.budgets(o.Result, budget)
	late, failedBefore := deadline(t), t.Failed()
	progress := newShrinkProgress(t.Name(), len(o.Plan.Faults), time.Now)
	search := reduce.Options{Width: width, Better: progress.better, AnyAnomaly: r.acceptsAnyAnomaly(o), Stop: func() bool {
		if line := progress.line(); line != "" {
			r.silencer.say(printable("%s", line))
		}
		return t.Failed() != failedBefore
	}}
	if r.cfg.Parallel {
		search.Width = runtime.GOMAXPROCS(0)
	} else if r.workers != nil && r.workers.shrinkers != nil {
		search.Workers = r.findShrinkers
	}
	ranking := false
	stop := func() string {
		switch {
		case ranking && t.Failed() != failedBefore:
			return "the test has failed in a rerun"
		case late():
			return whyStopped()
		}
		return ""
	}
	limits.Time, limits.Guarded, limits.Stop = o.timeLimit(budget), true, stop
	steps := analysis.Options{
		Property: o.Findings[0].Property, Cause: r.mustKeep(o), NoneKnown: !r.hunt.MustKeep(), OnlyIfSmaller: true,
		Budget:  limits,
		Explain: true, TextOnly: true, NoRates: true, Rank: true, Certify: !isShrunk,
		Paced: func(p analysis.Pace) { announce(t, p, limits.Search*3/2, limits.Later, len(o.Plan.Faults), !isShrunk) },
		AroundSearch: func(run analysis.Search) (shrink.Found, error) {
			found, err := run(search)
			if t.Failed() != failedBefore {
				return found, errTestFailed
			}
			late = deadline(t) // a slow search must not cost the explanation too
			return found, err
		},
		AroundRanking: func(rank func()) {
			ranking = true
			apart(rank)                        // ranking skips steps, which an assertion of the test may not survive
			ranking, late = false, deadline(t) // neither that nor a slow ranking must cost the baseline
		},
	}
	if isShrunk {
		steps.Shrink = analysis.AsItIs
	}
	return steps
}

// acceptsAnyAnomaly reports whether shrinking may end at another anomaly of the failed property. It may not if the user
// has asked for this very failure, by its plan or its seed, or if the test tells causes apart.
func (r *runner) acceptsAnyAnomaly(o *Outcome) bool {
	searchesSeeds := !r.began.IsZero() && (r.hunt.Drawn || r.order.from != r.order.to)
	return searchesSeeds && !selects(seedSubtest) && r.mustKeep(o) == ""
}

// isDefaultShrink reports whether neither SIM_SHRINK nor -rapid.shrinktime has set a budget.
func isDefaultShrink(budget time.Duration) bool {
	return budget == defaultShrink && os.Getenv("SIM_SHRINK") == ""
}

// timeLimit is the time from a failed run to its report, if the user has set one. One run of guests may take longer, so they have none.
func (o *Outcome) timeLimit(budget time.Duration) analysis.TimeLimit {
	if isDefaultShrink(budget) || o.Result.Cost().Costly || o.since == nil || hunt.Untimed() {
		return analysis.TimeLimit{}
	}
	return analysis.TimeLimit{All: budget, Used: o.since}
}

// deadline reports when a step must end: for Ctrl-C, or in time for go test's timeout.
func deadline(t testing.TB) (passed func() bool) {
	end := time.Now().Add(timeoutShare(t))
	return func() bool { return interrupts.came() || time.Now().After(end) }
}

func whyStopped() string {
	if interrupts.came() {
		return "the test was interrupted"
	}
	return "go test's timeout was near; raise its -timeout flag"
}

// unfinished is the lines about what an analysis has left undone, and the command that goes on from the plan in a file.
func (s site) unfinished(left *shrunk.Unfinished, file string) (lines, command string) {
	if left.Notes == nil {
		return "", ""
	}
	words := append([]string{s.simctl(), "explain", s.fromRoot(file), "-o", s.fromRoot(shrunk.Next(file))}, left.Flags()...)
	return "\n" + strings.Join(left.Notes, "\n") + "\n", strings.Join(words, " ")
}

// subject is the test as an analysis runs it. A Config.System with sizes, such as a scenario, is tried in smaller worlds too.
func (r *runner) subject(t testing.TB) reduce.Subject {
	asserts := false // the test has failed itself in a search of schedules
	return reduce.Subject{Sizes: r.cfg.sizes(), Run: func(plan faults.Plan, opt run.Options) (result *run.Result, err error) {
		if opt.Shortcuts.Minimize == nil || asserts {
			opt.Shortcuts.Minimize = nil
			return r.candidate(t, plan, opt)
		}
		asserts = r.failsInSearch(t, opt.Shortcuts.Minimize, func() { result, err = r.candidate(t, plan, opt) })
		return result, err
	}}
}

// sizes are those of Config.System; nil if it has none.
func (c resolved) sizes() reduce.Sizes {
	sizes, _ := c.System.(reduce.Sizes)
	return sizes
}

// keepShrunk writes the plan and the HTML report of a shrunk run beside the original's file.
func (r *runner) keepShrunk(t testing.TB, f *analysis.Failure, original string) files {
	plan := f.Plan.Clone()
	plan.Scenario, plan.Expect.Original = r.site.scenario(), filepath.Base(original)
	if a := f.Why.Account; a != nil {
		plan.Comments = a.Comments
	}
	place, err := r.site.keepSmall(original, plan)
	if errors.Is(err, syscall.ENOSPC) && removePage(pageFile(original)) { // the plan can give the report again
		place, err = r.site.keepSmall(original, plan)
	}
	if err != nil {
		return unsaved(plan, err)
	}
	report := f.Page(r.site.test)
	report.Again = r.repeater(t)
	report.Whole = filepath.Base(pageFile(original))
	report.Debug = r.site.debug(place, f.Small, delve.Explained(f.Small, f.Why))
	saved := r.withReport(place, report)
	saved.bare = r.site.fromLog(&Outcome{}, place)
	saved.fixed = r.site.simctl() + " fixed " + r.site.fromRoot(place)
	return saved
}

// builder builds the test's world.
func (r *runner) builder(t testing.TB) func(w *sim.World) {
	return func(w *sim.World) { r.build(t, w) }
}

// candidate runs a plan that may fail in the same way.
func (r *runner) candidate(t testing.TB, plan faults.Plan, opt run.Options) (*run.Result, error) {
	if opt.Break == nil {
		defer r.silence(t)()
	}
	known := opt.Witnesses
	opt.Witnesses = nil
	result, err := r.looks.Run(plan, opt, func(opt run.Options) (*run.Result, error) { return r.cfg.result(plan, r.builder(t), opt) })
	if known == nil || result == nil {
		return result, err
	}
	if r.parallel && mayAssert(r.cfg.Judge) { // other seeds may be running
		known = new(*known)
		known.Unasked = "seeds run in parallel"
		result.SeekWitnesses(known, nil)
	} else {
		r.seekWitnesses(t, result, known)
	}
	return result, err
}

// quietly is candidate for a run that the test may end. It returns nil if there is no result.
func (r *runner) quietly(t testing.TB, plan faults.Plan, opt run.Options) (result *run.Result) {
	apart(func() { result, _ = r.candidate(t, plan, opt) })
	return result
}

// keepSmall stores a small plan beside the whole one.
func (s site) keepSmall(whole string, plan faults.Plan) (file string, err error) {
	file = free(strings.TrimSuffix(whole, ".yaml")+"-small", plan)
	return file, planfile.Write(file, plan)
}
