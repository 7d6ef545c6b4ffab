package simtest

import (
	"cmp"
	"fmt"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/faults/planfile"
	"distsim/internal/delve"
	"distsim/sim"
	"distsim/sim/run"
	"distsim/sim/run/causes"
	"distsim/sim/run/reduce"
	"distsim/sim/run/triage"
	"distsim/sim/transcript/phrase"
)

const (
	defaultShrink    = 3 * time.Second
	recordsPerSecond = 1_000_000 // that a processor simulates, about: what SIM_SHRINK counts, so that results do not depend on the machine
	slowest          = 10        // times SIM_SHRINK in wall time: where checkers or machines are slow, the search ends there
	parallelShare    = 8         // of the budget, as many seeds of a batch may fail
)

// small is what shrinking and explaining have made of a failed run.
type small struct {
	why    *causes.Explanation
	run    *run.Result // that is explained, with its records
	shrunk bool        // false: it is the failed run itself
	files  files       // of a shrunk run
	lines  string      // the command that adds source lines
}

// waysToPass completes "The run passes": without each needed fault, and with the nearest change.
func (s *small) waysToPass() (ways []string) {
	shown := 0
	for _, step := range s.why.Steps {
		r := s.run.Trace.At(step.Record)
		if r == nil || r.Kind != sim.KindFault {
			continue
		}
		if shown++; step.Without == causes.Needed {
			kind, _, _ := strings.Cut(r.Text, ":")
			ways = append(ways, fmt.Sprintf("without the %s at %s", strings.ReplaceAll(kind, "_", " "), phrase.Seconds(r.At)))
		}
	}
	if shown > 1 && len(ways) == shown {
		ways = []string{"without any one of these faults"}
	}
	if n := s.why.Nearest; n != nil {
		ways = append(ways, "if "+n.Text)
	}
	return ways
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
	saved := r.keep(o)
	r.analyze(t, o, saved.plan, r.shrink)
	if o.small != nil && !o.small.shrunk { // the explanation may point at another step
		saved = r.filesOf(o, saved.plan)
	}
	return o.footer(saved, notes)
}

// analyze looks for modified messages in a failed run, shrinks it and explains it. The shrunk plan
// is kept beside the run's own, which is in a file.
func (r *runner) analyze(t testing.TB, o *Outcome, file string, budget time.Duration) {
	if f := o.Findings[0]; !f.Verdict.Broken() || f.Property == run.DeterministicProperty {
		return
	}
	apart(func() {
		o.modified = run.ModifiedMessage(o.Result, func(opt run.Options) (*run.Result, error) { return r.candidate(t, o.Plan, opt) })
		if file != "" && budget > 0 && (o.Result.GuestWork == 0 || o.Findings[0].Property != run.HangProperty) {
			o.small = r.small(t, o, file, budget)
		}
	})
}

// apart calls f in a goroutine of its own, which the test may end by t.Fatal, and waits for it.
func apart(f func()) {
	done := make(chan struct{})
	go func() {
		defer close(done)
		f()
	}()
	<-done
}

// small shrinks and explains a failed run; nil if it cannot. A plan that is the result of shrinking is
// only explained.
func (r *runner) small(t testing.TB, o *Outcome, file string, budget time.Duration) *small {
	shrink, later := r.budgets(t, o.Result, budget)
	failedBefore, end := t.Failed(), time.Now().Add(slowest*max(budget, duration(shrink), duration(later)))
	late := func() bool { return time.Now().After(end) }
	search := reduce.Options{Budget: shrink, Width: 1, Stop: func() bool { return t.Failed() != failedBefore || late() }}
	if r.cfg.Parallel {
		search.Width = runtime.GOMAXPROCS(0)
	}
	subject, property, plan, shrunk := r.subject(t), o.Findings[0].Property, o.Plan, false
	if !isSmall.MatchString(file) {
		f, err := triage.Run(subject, o.Result, triage.Options{Property: property, Search: search})
		if err != nil || t.Failed() != failedBefore {
			return nil
		}
		if f.Search.Size() != f.Search.Before {
			plan, shrunk = f.Search.Plan, true
		}
	}
	f, err := triage.Analyze(subject, plan, triage.Options{Property: property, Search: reduce.Options{Stop: late},
		Explain: true, ExplainBudget: later, Certify: shrunk})
	if err != nil {
		return nil
	}
	apart(func() { // ranking skips steps, which an assertion of the test may not survive
		f.Why.Unusual = triage.Unusual(subject, f.Small, triage.Options{Property: property, Search: search, ExplainBudget: later})
	})
	out := &small{why: f.Why, run: f.Small, shrunk: shrunk}
	if shrunk {
		out.files = r.keepShrunk(f, file)
	}
	if o.Result.GuestWork == 0 {
		out.lines = r.site.explainLines(cmp.Or(out.files.plan, file))
	}
	return out
}

// subject is the test as triage runs it. A Config.System with sizes, such as a scenario, is tried in smaller worlds too.
func (r *runner) subject(t testing.TB) reduce.Subject {
	return reduce.Subject{Sizes: r.cfg.sizes(), Run: func(plan faults.Plan, opt run.Options) (*run.Result, error) { return r.candidate(t, plan, opt) }}
}

// sizes are those of Config.System; nil if it has none.
func (c Config) sizes() reduce.Sizes {
	sizes, _ := c.System.(reduce.Sizes)
	return sizes
}

// keepShrunk writes the plan and the HTML report of a shrunk run beside the original's file.
func (r *runner) keepShrunk(f *triage.Failure, original string) files {
	plan := f.Plan
	plan.Scenario = r.site.scenario()
	place, err := r.site.keepSmall(original, plan)
	if err != nil {
		return unsaved(plan, err)
	}
	report := f.Page(r.site.test)
	report.Whole = filepath.Base(pageFile(original))
	report.Debug = r.site.debug(place, delve.Explained(f.Small, f.Why))
	return r.withReport(place, report)
}

// candidate runs a plan that may fail in the same way.
func (r *runner) candidate(t testing.TB, plan faults.Plan, opt run.Options) (*run.Result, error) {
	tr, err := r.cfg.trial(plan, func(w *sim.World) { r.build(t, w) }, opt)
	if err == nil {
		err = tr.Run()
	}
	if err != nil {
		return nil, err
	}
	return tr.shown(), nil
}

// isSmall matches the file of a small plan, after the name of the whole one's.
var isSmall = regexp.MustCompile(`^(.*)-small(-[0-9a-f]{8})?\.yaml$`)

// keepSmall stores a small plan beside the whole one.
func (s site) keepSmall(whole string, plan faults.Plan) (file string, err error) {
	file = free(strings.TrimSuffix(whole, ".yaml")+"-small", plan)
	return file, planfile.Write(file, plan)
}
