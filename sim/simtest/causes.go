package simtest

import (
	"slices"
	"sync"

	"distsim/checker"
	"distsim/internal/hunt"
	"distsim/internal/report/cause"
	"distsim/internal/report/shrunk"
	"distsim/internal/run"
)

// A ledger has the reports of a test by cause, for the table that ends its output. Seeds may run in parallel, so nothing in it
// depends on their order.
type ledger struct {
	mu    sync.Mutex
	shown map[string]reportedRun // by the name of a group, if one of its runs has been reported in full
	plans map[string]string      // by name: a file that fails with that new cause
	noted int                    // groups that have been announced
}

// A reportedRun is one that has been reported in full, after shrinking.
type reportedRun struct {
	hunt.Size
	file string // of its plan; "": it has none
}

func sizeOf(r *run.Result) hunt.Size {
	return hunt.Size{Faults: len(r.Plan.Faults), Operations: r.History.Ops, Seed: r.Plan.Seed}
}

// causes names the findings of a recorded outcome, in their order. A finding that only follows from another has no names.
func (o *Outcome) causes() []cause.Names {
	all := cause.Of(o.Result, o.stories)
	names := make([]cause.Names, len(o.Findings))
	for i, f := range o.Findings {
		at := slices.IndexFunc(all, func(c cause.Cause) bool { return c.Finding.Property == f.Property && c.Finding.Detail == f.Detail })
		switch {
		case at >= 0:
			names[i] = all[at].Names
		case f.Property == run.DeterministicProperty:
			names[i] = cause.Named(f.Property)
		case f.Verdict == checker.Violated && run.Promised(o.Result.Declared, f.Property) == run.Always:
			names[i] = cause.Named(f.Property + ": " + cause.UnexpectedPass)
		}
	}
	return names
}

// symptoms are the findings that have names.
func (o *Outcome) symptoms() (all []hunt.Symptom) {
	if !o.Failed() {
		return nil
	}
	for i, name := range o.causes() {
		if f := o.Findings[i]; name.Narrow != "" {
			all = append(all, hunt.Symptom{Names: name, Property: f.Property, Detail: f.Detail})
		}
	}
	if f := o.Findings[0]; all == nil {
		all = append(all, hunt.Symptom{Names: cause.Named(f.Property), Property: f.Property, Detail: f.Detail})
	}
	return all
}

// enter gives the hunt a run, which may be a further one of its seed, and puts the run's first new finding first.
func (r *runner) enter(o *Outcome, a attempt, further bool) hunt.Standing {
	all := o.symptoms()
	standing, fresh := r.hunt.Enter(a.job, hunt.Result{
		Size: sizeOf(o.Result), Plan: a.plan, Run: o.Result, Work: hunt.CountedWork(o.Result), Symptoms: all,
		OutOfBudget: hunt.OutOfBudget(o.Result), Final: o.endsSweep(), Troubled: o.troubled, Further: further,
	})
	o.fresh = hunt.NarrowNames(fresh)
	if len(fresh) == 0 {
		return standing
	}
	o.putFirst(fresh[0].Property, fresh[0].Detail)
	if len(fresh) < len(all) {
		o.lead(o.fresh[0])
	}
	return standing
}

// lead lets the outcome's stories and its plan be about a cause.
func (o *Outcome) lead(name string) {
	o.Result = cause.Lead(o.Result, name)
	switch {
	case o.record != nil:
		o.record = cause.Lead(o.record, name)
		o.stories = o.record.Stories()
	case o.stories != nil:
		o.stories = o.Result.Stories()
	}
}

// endsSweep reports whether a failure must be reported at once: a later rerun would not show it, would hang again, or
// would repeat the test's own messages.
func (o *Outcome) endsSweep() bool {
	return o.hangsForGood() || o.endsInStorm() || slices.ContainsFunc(o.Findings, func(f Finding) bool {
		return f.Property == run.DeterministicProperty || f.Property == testProperty && f.Verdict.Broken()
	})
}

// hangsForGood reports whether code hangs that cannot be killed, unlike a guest.
func (o *Outcome) hangsForGood() bool {
	return slices.ContainsFunc(o.Result.Findings, func(f run.Finding) bool { return f.Property == run.HangProperty && f.Evidence.Limit == 0 })
}

// reported takes note of the plans of a run that has been reported in full. They run first next time, so the causes
// of the shrunk one count too.
func (r *runner) reported(o *Outcome) {
	if len(o.fresh) == 0 {
		return
	}
	l := &r.ledger
	l.mu.Lock()
	defer l.mu.Unlock()
	name, run := o.fresh[0], reportedRun{sizeOf(o.Result), o.file}
	l.notePlan(o.fresh, o.file)
	if s := o.small; s != nil {
		run.Faults, run.Operations = s.why.Size.Faults, s.why.Size.Operations
	}
	if s := o.small; s != nil && s.shrunk && s.files.plan != "" {
		names := r.newCauses(s.run)
		r.hunt.AddCauses(name, names)
		l.notePlan(names, s.files.plan)
		run.file = s.files.plan
	}
	if l.shown == nil {
		l.shown = map[string]reportedRun{}
	}
	if old, ok := l.shown[name]; !ok || run.Less(old.Size) {
		l.shown[name] = run
	}
}

// newCauses are those of a run with records that are not known.
func (r *runner) newCauses(result *run.Result) []string {
	o := outcomeOf(result, true)
	if cause.NeedsStories(result) {
		o.stories = result.Stories()
	}
	return hunt.NarrowNames(r.hunt.Fresh(o.symptoms()))
}

func (l *ledger) notePlan(names []string, file string) {
	if l.plans == nil {
		l.plans = map[string]string{}
	}
	for _, name := range names {
		if old := l.plans[name]; file != "" && (old == "" || betterPlan(file, old)) {
			l.plans[name] = file
		}
	}
}

// betterPlan prefers a shrunk plan, and then the first by name.
func betterPlan(a, b string) bool {
	if shrunk.Name.MatchString(a) != shrunk.Name.MatchString(b) {
		return shrunk.Name.MatchString(a)
	}
	return a < b
}

// mustKeep is the cause that shrinking must keep; "" if the test has no other that it could turn into.
func (r *runner) mustKeep(o *Outcome) string {
	if len(o.fresh) == 0 || !r.hunt.MustKeep() {
		return ""
	}
	return o.fresh[0]
}
