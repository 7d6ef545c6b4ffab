package run

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/check/lookahead"
	"distsim/internal/check/mistakes"
	"distsim/internal/check/outage"
	"distsim/internal/check/visualize"
	"distsim/internal/describe/nodenames"
	"distsim/internal/doubt"
	"distsim/internal/guests"
	"distsim/internal/kernel/display"
	"distsim/internal/plan/matrix"
	"distsim/internal/plan/planerr"
	"distsim/internal/plan/settings"
	"distsim/internal/traits"
	"distsim/sim"
	"distsim/sim/history"
)

// Result is what a run showed.
type Result struct {
	Plan  faults.Plan // repeats the run: its faults are listed, their targets resolved
	World *sim.World  // as the run left it, read only; nil if it is in another process
	Trace *sim.Trace  // with every record, if the options asked for them

	// Operations are what the clients asked and heard. Those of another process are texts, and
	// only there if the options asked for records.
	Operations []history.Op

	// Prepared is the history as its specification takes it; nil: Operations are.
	Prepared func() []history.Op

	OutsideModel error // why the faults, or the load, lie outside the model: the run proves nothing then

	Restless []Restless // what a Rest without Open has seen, or why one with Open was not checked

	Drawing visualize.Page `json:"-"` // for Porcupine's visualization, if the options asked for records; it is not part of the API

	Further matrix.Failures[*Result] `json:"-"` // of a seed of the fault matrix that has gone on; it is not part of the API

	Facts

	request  *request // that has made it
	mistakes mistakes.Found
	checkers checkers
}

// Facts are what a Result has that another process can read.
type Facts struct {
	Findings   []Finding  // what does not hold, or could not be decided; empty if all holds
	Properties []Property // all that were judged, those declared first
	Declared   []Declared // of the system

	Build            string // that ran it, with its guests; "": this one, and there are none
	Hash             uint64 // of the trace: equal hashes mean equal runs
	Events           uint64
	End              sim.Time       // when the run ended
	History          history.Counts // the operations, by outcome
	Servers, Clients []sim.NodeID
	Auditor          sim.NodeID // the last of Clients, if the audit has begun; else 0
	SetupClient      sim.NodeID // of System.Setup; 0: none

	Guests guests.Kinds // the source of the answers of Cost, Evidence and Takes; zero: only handlers

	// GuestWork is what the guests of the run cost, as the number of trace records that take about as long to
	// simulate. It is the same on every machine. 0: there are no guests.
	GuestWork uint64
	GoGuests  []sim.NodeID // the nodes that run only Go guests

	// CheckerWork is what the checkers cost beyond an ordinary check, in the same unit.
	CheckerWork uint64

	Files map[string]string // that guests have read, as in faults.Expect

	Draws  []string // as in faults.Expect; also set if Options.Names is
	Linked []string // those of Options.Names that are Go types of the program; it is not part of the API

	Phases     []Phase    // from the fault phase on; only a run that ends before that has its setup phase here
	Scenes     []sim.Time // when each began, if the scenes planner generated the faults
	Liveness   *Liveness  // nil: the run was not asked for progress, or ended before
	Measures   []Measured // the figures that the system takes of every run
	CutShort   *CutShort  // nil: the clients asked all they were to
	Limited    bool       // Options.MaxRecords ended the run
	EndedEarly bool       // a violation ended it before its clients, or its audit
	Unfinished bool       // a client was still running after the last phase; the closed World cannot tell
	WentOn     bool       // it needed more time than its phases have, for work that was late

	// Unapplied lists the parts of the plan that the run was not touched by. Of faults that
	// the seed drew some always find no target: they are only counted.
	Unapplied      []planerr.Unapplied
	DrawnUnapplied int
	DrawnFaults    bool // from the seed, within the model

	Bounds faults.Bounds // for plans that are derived from this one

	Coverage *Coverage // what the run has exercised

	// Fields are what steps changed in the fields that no View shows, by record, if Options.Fields is set.
	// The values are texts for people.
	Fields map[uint64][]sim.Field `json:"-"`

	Displayed display.Changes `json:"-"` // if Options.Display is set; it is not part of the API

	Minimized Minimized `json:"-"` // it is not part of the API

	Begun []Begun // of a run in another process, whose World is nil; see Result.Beginnings

	judged    []string         // properties that the judges spoke about
	exercised []string         // those of them with a result that is not vacuous
	doubts    doubt.List       // about the verdicts and the probe
	probes    []Mark           // of Setup.Probes
	looks     []lookahead.Look // for Repeat
}

// Finding is a property that does not hold, or could not be decided, with the evidence.
type Finding struct {
	sim.Violation
	Verdict checker.Verdict // Violated, Stalled or Unknown
	Ops     []history.Op    // the operations that Detail names, the culprit first

	Cycle []checker.Dependency // between the first of Ops, as in checker.Result; nil if the violation is no cycle
}

// CutShort is a workload that was not done when the run ended.
type CutShort struct{ Asked, Begun int }

// Measured is a figure of one run.
type Measured struct {
	Name    string
	Unit    Unit
	Value   *int64  // a span of virtual time, or a count; nil if it never happened
	Num     int64   // of a ratio
	Den     int64   // likewise; 0 if there was nothing to count
	Samples []int64 // many spans of virtual time
}

// Unit is what the figures of a measure are numbers of.
type Unit string

// Units of measures.
const (
	OfTime    Unit = "ns"
	OfCount   Unit = "count"
	OfRatio   Unit = "ratio"
	OfSamples Unit = "samples" // spans of virtual time
)

// Cost implements traits.Kind.
func (f *Facts) Cost() traits.Cost { return f.Guests.Traits().Cost() }

// Evidence implements traits.Kind.
func (f *Facts) Evidence() traits.Evidence { return f.Guests.Traits().Evidence() }

// Takes implements traits.Kind.
func (f *Facts) Takes() traits.Faults { return f.Guests.Traits().Takes() }

// Work is what the run costs a budget: its trace records, and the work of its guests and checkers.
func (r *Result) Work() uint64 { return r.Trace.Len + r.GuestWork + r.CheckerWork }

// Verdict is that of the run as a whole.
func (r *Result) Verdict() checker.Verdict {
	verdicts := make([]checker.Verdict, len(r.Findings))
	for i, f := range r.Findings {
		verdicts[i] = f.Verdict
	}
	return checker.Combine(verdicts...)
}

// sumUp needs a complete world.
func (t *attempt) sumUp() *Result {
	r := t.result
	r.World, r.Plan, r.Declared = t.world, t.plan, t.system.Declared
	w, h := t.world, t.world.History()
	r.Operations, r.Prepared = h, t.setup.Prepared
	r.Trace, r.Hash, r.Events, r.End = w.Trace(), w.Hash(), w.Events(), w.Now()
	r.History, r.Servers, r.Clients = history.Count(h), w.Servers(), w.Clients()
	r.Plan.Faults, r.Plan.Params = t.installed.Resolved(), t.effectiveParams(t.neededParams())
	r.Limited = t.guard.limited
	r.checkers.judge, r.checkers.hasCheck = t.setup.Judge, t.setup.Check != nil
	r.EndedEarly = !t.complete && len(w.Violations()) > 0
	r.request, r.looks, r.mistakes = new(t.request), t.overtime.looks, t.monitor.watch.Found
	r.OutsideModel = t.outsideModel()
	r.Bounds.Script = r.Bounds.Script || settings.Of(w).TooManyDown != nil
	r.Findings = nil
	for _, v := range t.world.Violations() {
		if t.matters(v.Property) {
			r.Findings = append(r.Findings, ofViolation(v))
		}
	}
	r.Findings = append(r.Findings, t.result.Findings...)
	if t.overtime.unrecovered { // what a checker has found in the data is worse
		slices.SortStableFunc(r.Findings, func(a, b Finding) int { return min(len(b.Ops), 1) - min(len(a.Ops), 1) })
	}
	if t.drawn && len(r.Findings) > 0 && r.OutsideModel == nil { // the planners stay within it, but a failure must not depend on that
		r.OutsideModel = t.model.Check(r.Plan.Faults)
	}
	t.excuseOverload(&r)
	excuseSharedVolume(r.Findings)
	t.addStallHint(r.Findings)
	t.noteDropped(r.Findings)
	t.overtime.annotate(r.Findings)
	addStacksOfWaits(r.Trace, r.Findings)
	if len(r.Findings) > 0 {
		names := nodenames.Of(r.Trace, h...)
		for i := range r.Findings {
			f := &r.Findings[i]
			f.Evidence.Exits = slices.Clone(f.Evidence.Exits) // the world keeps its own
			names.Replace(append(f.Evidence.Texts(), &f.Detail)...)
		}
	}
	r.Properties = t.properties(&r)
	if n := begun(h, t.setup.Askers); n < t.setup.Asks && len(t.plan.Quotas) == 0 {
		r.CutShort = &CutShort{Asked: t.setup.Asks, Begun: n}
	}
	t.unapplied(&r)
	t.addNames(&r)
	t.addGuests(&r)
	t.recordSemantics(&r)
	r.DrawnFaults, r.Scenes = t.drawn, t.installed.Scenes()
	if r.Coverage == nil { // see learnAfterRest
		r.Coverage = t.coverage(t.workload(h))
	}
	t.noteLacking(&r)
	t.raiseDoubts(&r)
	r.Coverage.addDamage(t.damage...)
	damage, notes := t.checks.Oddities()
	for _, x := range notes {
		r.Coverage.Doubts.Add(doubt.List{{Name: doubt.Note, Text: "a new request stays after a fault (" + x.Cause + ")", Detail: ": " + x.Text}}.InRun(t.plan.Seed)...)
	}
	for _, x := range damage {
		r.Coverage.addDamage(Damage{Cause: x.Cause, Runs: 1, Seed: t.plan.Seed, Text: x.Text})
	}
	t.noteLockWait(&r)
	return &r
}

// effectiveParams removes those of shortcuts and episodes that the run has not had.
func (t *attempt) effectiveParams(params []faults.Param) []faults.Param {
	return slices.DeleteFunc(slices.Clone(params), func(p faults.Param) bool {
		switch p.Name {
		case settings.LateParam:
			return !t.guard.Account().Late.Used
		case settings.FastRestartsParam:
			return !t.guard.Account().Shared.Lagged
		}
		return p.Name == settings.LeadParam && t.once
	})
}

// Begun says at which record an operation began.
type Begun struct {
	ID     history.ID
	Record uint64
}

// Beginnings says of every operation when it began.
func (r *Result) Beginnings() []Begun {
	if r.World == nil {
		return r.Begun
	}
	h := r.World.History()
	all := make([]Begun, len(h))
	for i := range h {
		all[i] = Begun{h[i].ID, h[i].Invoked}
	}
	return all
}

// unapplied lists what of the plan came to nothing.
func (t *attempt) unapplied(r *Result) {
	var list []planerr.Unapplied
	if t.plan.Faults == nil {
		r.DrawnUnapplied = t.installed.Idle()
	} else {
		list = t.installed.Unapplied()
	}
	if t.overrides != nil {
		list = append(list, t.overrides.Unapplied(t.world)...)
	}
	list = append(list, t.setup.Workload.Unapplied(t.world)...)
	r.Unapplied = append(list, t.plan.Reseed.Unapplied(t.world, t.reseeded())...)
}

// properties lists declared properties, then those of the judges and the invariants, then
// what was found on the way, each once.
func (t *attempt) properties(r *Result) []Property {
	var names []string
	for _, d := range t.system.Declared {
		if d.Property != RestProperty { // not every run is checked for it
			names = append(names, d.Property)
		}
	}
	if t.overtime.unrecovered && len(r.Findings) > 0 { // lists of properties begin with the worst
		names = append(names, r.Findings[0].Property)
	}
	names = append(append(names, r.judged...), t.world.Invariants()...)
	if t.system.Progress != nil {
		names = append(names, faults.ProgressProperty)
	}
	for i := range r.Findings {
		names = append(names, r.Findings[i].Property)
	}
	all := make([]Property, 0, len(names))
	for _, name := range names {
		if t.matters(name) && !slices.ContainsFunc(all, func(p Property) bool { return p.Name == name }) {
			all = append(all, t.property(name, r.Findings))
		}
	}
	return all
}

// property is the verdict on one. Of several, such as one for each key, it is the first of the worst.
func (t *attempt) property(name string, findings []Finding) Property {
	p := Property{Name: name, Promise: Promised(t.system.Declared, name), Verdict: checker.Holds}
	for i := range findings {
		if f := &findings[i]; f.Property == name && (p.Finding == nil || checker.Combine(p.Verdict, f.Verdict) != p.Verdict) {
			p.Verdict, p.Finding = f.Verdict, f
		}
	}
	unexercised := slices.Contains(t.result.judged, name) || slices.Contains(t.world.Internals().State().Idle, name)
	unexercised = unexercised || name == outage.Property && t.world.Invoked() == 0
	p.Vacuous = p.Finding == nil && unexercised && !slices.Contains(t.result.exercised, name)
	return p
}

func ofViolation(v sim.Violation) Finding {
	verdict := checker.Violated
	if v.Stalled {
		verdict = checker.Stalled
	}
	return Finding{Violation: v, Verdict: verdict}
}

// ofResult dates a verdict over a history by the answer of its culprit, or by the last answer in
// its cycle, and places it at the clients that it names.
func ofResult(r checker.Result, w *sim.World) Finding {
	f := Finding{Verdict: r.Verdict, Cycle: r.Cycle}
	f.Ops = slices.Clone(r.Ops) // without the drawing, which holds the whole history
	f.Property, f.Detail, f.At = r.Property, r.Detail, w.Now()
	if strings.HasPrefix(r.Detail, r.Evidence.Anomaly+": ") { // or else a user's checker has put its own words first
		f.Evidence = r.Evidence
	}
	if r.Anomaly != f.Evidence.Anomaly {
		f.Evidence.OwnAnomaly = r.Anomaly
	}
	f.Evidence.Work, f.Evidence.Suspect = 0, r.Evidence.Suspect // the work is in Facts
	f.Evidence.OutOfBudget = bool(r.CanRetry())
	if culprits := r.Ops[:min(max(len(r.Cycle), 1), len(r.Ops))]; len(culprits) > 0 {
		last := slices.MaxFunc(culprits, func(a, b history.Op) int { return cmp.Compare(a.Returned, b.Returned) })
		f.At, f.Seq = sim.Time(last.ReturnedAt), last.Returned
	}
	for _, op := range r.Ops {
		if c := sim.Client(op.ID.Client); !slices.Contains(f.Nodes, c) {
			f.Nodes = append(f.Nodes, c)
		}
	}
	return f
}

// Head is the finding without its evidence: property, verdict and instant.
func (f *Finding) Head() string {
	switch f.Verdict {
	case checker.Unknown:
		return f.Property + " inconclusive"
	case checker.Stalled:
		return fmt.Sprintf("%s (liveness) violated at %v", f.Property, f.At)
	}
	return fmt.Sprintf("%s violated at %v", f.Property, f.At)
}

// String is the finding in one line.
func (f *Finding) String() string { return f.Head() + ": " + f.Detail }
