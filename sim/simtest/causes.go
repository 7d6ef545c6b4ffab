package simtest

import (
	"cmp"
	"errors"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"sync"
	"syscall"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/cause"
	"distsim/internal/hunt"
	"distsim/internal/shrunk"
	"distsim/sim/run"
)

// A ledger groups the failing runs of a test by cause. Seeds may run in parallel, so nothing in it depends on their order.
type ledger struct {
	file      string // of the known causes, whether it exists or not
	keepGoing bool

	mu     sync.Mutex
	known  hunt.Known
	groups hunt.Groups            // of the new causes
	shown  map[string]reportedRun // by the name of a group, if one of its runs has been reported in full
	noted  map[string]bool        // likewise, if it has been announced
	plans  map[string]string      // by name: a file that fails with that new cause
	halted bool                   // a failure has ended the sweep in spite of keepGoing
}

// A reportedRun is one that has been reported in full, after shrinking.
type reportedRun struct {
	hunt.Size
	file string // of its plan; "": it has none
}

func sizeOf(r *run.Result) hunt.Size {
	return hunt.Size{Faults: len(r.Plan.Faults), Operations: r.History.Ops, Seed: r.Plan.Seed}
}

func (l *ledger) told(g *hunt.Group) bool {
	_, told := l.shown[g.Name]
	return told
}

// open reads the known causes of a test, unless the environment turns them off.
func (l *ledger) open(s site, o order, keepGoing bool) error {
	l.file, l.keepGoing = path.Join(s.folder(), cause.FileName), *cmp.Or(o.keepGoing, &keepGoing)
	l.noted = map[string]bool{}
	if o.known != nil && !*o.known {
		return nil
	}
	known, err := hunt.ReadKnown(filepath.FromSlash(l.file))
	if err != nil && !errors.Is(err, fs.ErrNotExist) && !errors.Is(err, syscall.ENOTDIR) {
		return err
	}
	l.known = known
	return nil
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

// sort divides the causes of a failed run, and puts its first new finding first.
func (l *ledger) sort(o *Outcome) (known []cause.Names) {
	o.fresh = nil
	for i, name := range o.causes() {
		k := l.known.Find(name)
		switch {
		case name.Narrow == "":
		case k != nil && !o.troubled:
			known = append(known, name)
		case o.fresh == nil:
			f := o.Findings[i]
			o.Findings = slices.Insert(slices.Delete(o.Findings, i, i+1), 0, f)
			fallthrough
		default:
			o.fresh = append(o.fresh, name.Narrow)
		}
	}
	if len(o.fresh) > 0 && len(known) > 0 {
		o.lead(o.fresh[0])
	}
	return known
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

// A standing says what becomes of a failed run.
type standing int

const (
	isReported standing = iota
	isKnown             // it has no new cause
	isCounted           // another run of its cause is reported
)

// enter takes note of a failed run. The name is that of the cause for which it gets no report.
func (l *ledger) enter(o *Outcome, a attempt) (_ standing, name string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	known := l.sort(o)
	if a.whole || a.again {
		return isReported, ""
	}
	if a.swept {
		l.known.CountSeed(o.Plan.Seed, known)
	} else {
		l.known.CountPlan(known)
	}
	l.ranPlan(a.file, a.plan, o.causes())
	if len(o.fresh) == 0 && len(known) > 0 {
		return isKnown, known[0].Narrow
	}
	if len(o.fresh) == 0 {
		return isReported, ""
	}
	g := l.groups.Of(o.fresh...)
	if a.swept {
		g.AddSeed(sizeOf(o.Result))
	}
	if o.troubled || o.endsSweep() {
		l.halted = true
		return isReported, ""
	}
	if l.keepGoing && (a.swept || l.told(g)) {
		return isCounted, g.Name
	}
	return isReported, ""
}

// endsSweep reports whether a failure must be reported at once: a later rerun would not show it, would hang again, or
// would repeat the test's own messages.
func (o *Outcome) endsSweep() bool {
	return o.hangsForGood() || slices.ContainsFunc(o.Findings, func(f Finding) bool {
		return f.Property == run.DeterministicProperty || f.Property == testProperty && f.Verdict.Broken()
	})
}

// hangsForGood reports whether code hangs that cannot be killed, unlike a guest.
func (o *Outcome) hangsForGood() bool {
	return slices.ContainsFunc(o.Result.Findings, func(f run.Finding) bool { return f.Property == run.HangProperty && f.Evidence.Limit == 0 })
}

// reported takes note of the plans of a run that has been reported in full. They run first next time, so the causes
// of the shrunk one count too.
func (l *ledger) reported(o *Outcome) {
	if len(o.fresh) == 0 {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	g, run := l.groups.Of(o.fresh...), reportedRun{sizeOf(o.Result), o.file}
	l.notePlan(o.fresh, o.file)
	if s := o.small; s != nil {
		run.Faults, run.Operations = s.why.Size.Faults, s.why.Size.Operations
	}
	if s := o.small; s != nil && s.shrunk && s.files.plan != "" {
		names := l.newCauses(s.run)
		l.groups.Of(append([]string{g.Name}, names...)...)
		l.notePlan(names, s.files.plan)
		run.file = s.files.plan
	}
	if l.shown == nil {
		l.shown = map[string]reportedRun{}
	}
	if !l.told(g) || run.Less(l.shown[g.Name].Size) {
		l.shown[g.Name] = run
	}
}

// newCauses are those of a run with records that are not known.
func (l *ledger) newCauses(r *run.Result) (names []string) {
	o := outcomeOf(r, true)
	if cause.NeedsStories(r) {
		o.stories = r.Stories()
	}
	for _, name := range o.causes() {
		if name.Narrow != "" && l.known.Find(name) == nil {
			names = append(names, name.Narrow)
		}
	}
	return names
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

// ranPlan takes note of the causes with which a saved plan has failed, if any. Such plans run one at a time.
func (l *ledger) ranPlan(file string, plan faults.Plan, names []cause.Names) {
	if file == "" {
		return
	}
	names = slices.DeleteFunc(names, func(n cause.Names) bool { return n.Narrow == "" })
	for i := range l.known {
		if k := &l.known[i]; k.Plan == filepath.Clean(file) {
			k.RanPlan(plan, names)
		}
	}
}

// otherPlans are those of known causes that do not run as saved plans of a folder.
func (l *ledger) otherPlans(folder string) (files []string) {
	for _, k := range l.known {
		isSaved := filepath.Dir(k.Plan) == filepath.Clean(folder) && isPlanName(filepath.Base(k.Plan))
		if k.Plan != "" && !isSaved && !slices.Contains(files, k.Plan) {
			files = append(files, k.Plan)
		}
	}
	return files
}

// mustKeep is the cause that shrinking must keep; "" if the test has no other that it could turn into.
func (l *ledger) mustKeep(o *Outcome) string {
	if len(o.fresh) == 0 {
		return ""
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.known) == 0 && (!l.keepGoing || len(l.groups.All) < 2) {
		return ""
	}
	return o.fresh[0]
}
