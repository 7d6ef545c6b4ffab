package reduce

import (
	"errors"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/describe/values"
	"distsim/internal/run"
	"distsim/internal/shrink"
)

// Subject is a system whose plans can run.
type Subject struct {
	Run   func(plan faults.Plan, opt run.Options) (*run.Result, error)
	Sizes Sizes // nil: its worlds have one size
}

// Sizes knows parameters that make less of a run.
type Sizes interface {
	// Worlds are small ones, the smallest first, and Smaller are one step smaller than the parameters given.
	Worlds(params []faults.Param) [][]faults.Param
	Smaller(params []faults.Param) [][]faults.Param
}

// Options bound the search.
type Options = shrink.SearchOptions

// ErrHangs is returned for runs in which a handler or a checker hangs: each candidate would keep a processor busy for good.
var ErrHangs = errors.New("a run that hangs cannot be shrunk: each attempt would hang too")

// Reduce looks for a small plan that violates a property as a finished run did. It removes what it can, and grows a new
// plan if a run of handlers then is still large. Growing has a budget of its own, of up to a few times Options.Budget.
// Unlike [Minimize], it pins no schedule.
func Reduce(s Subject, failing *run.Result, property string, o Options) (shrink.Found, error) {
	if failing.Cost().Costly {
		return reduceCostly(s, failing, property, o)
	}
	left, err := removeOnly(s, failing, property, o)
	if err != nil || left.Small() || left.CutShort || o.KeepClients {
		return left, err
	}
	r, err := s.Run(failing.Plan, run.Options{Records: true})
	if err != nil || found(r, property) == nil {
		return left, nil // that plan is confirmed
	}
	o.Budget = left.Budget
	m := &minimizer{judge: newJudge(s, failing, property), o: o, patient: true}
	m.rule = m.quotaRule(r)
	grown, err := newSimplifier(m, r).simplify()
	before, runs := left.Before, left.Runs+grown.Runs+m.runs
	if err == nil && grown.Small() {
		left = grown
	}
	left.Before, left.Runs, left.Stopped = before, runs, m.stopped()
	left.CutShort = left.CutShort || left.Stopped
	return left, nil
}

// removeOnly takes faults, operations and time out of a plan.
func removeOnly(s Subject, failing *run.Result, property string, o Options) (shrink.Found, error) {
	f := found(failing, property)
	killed := f != nil && f.Evidence.Limit > 0 && failing.Cost().Lingers
	if property == run.HangProperty && !killed {
		return shrink.Found{Plan: failing.Plan}, ErrHangs
	}
	whole := newJudge(s, failing, property)
	small, err := search(s.BriefFor(failing), whole, failing, o)
	mayBeLate := f != nil && f.Verdict == checker.Stalled && !failing.WentOn
	if err != nil || !mayBeLate && !killed {
		return small, err
	}
	if _, fails := whole.run(small.Plan, shrink.Ask{}); fails {
		return small, nil
	}
	return search(s, whole, failing, o) // in that plan the work was only late, or a step only long
}

// hangShare divides the CPU time after which a guest hangs into that of a search.
const hangShare = 4

// BriefFor is the subject for a search around a failure: with run.Options.Brief set, unless the failure needs the extra time.
func (s Subject) BriefFor(failing *run.Result) Subject {
	shortcuts := run.Shortcuts{FirstViolation: len(failing.Findings) == 1}
	for _, f := range failing.Findings {
		shortcuts.Hang = max(shortcuts.Hang, f.Evidence.Limit/hangShare)
	}
	whole := s.Run
	s.Run = func(plan faults.Plan, o run.Options) (*run.Result, error) {
		if _, repeats := o.Observer.(*values.Reader); !repeats { // that run must have the failing one's hash
			own := o.Shortcuts
			o.Brief, o.Shortcuts = o.Brief || !failing.WentOn, shortcuts
			o.Shortcuts.NoProof, o.Shortcuts.NoTexts, o.Shortcuts.Until = own.NoProof, own.NoTexts, own.Until
			o.Shortcuts.Early = own.Early
		}
		return whole(plan, o)
	}
	return s
}

// search runs its candidates on a subject, which may be brief. whole judges runs that are not.
func search(s Subject, whole *judge, failing *run.Result, o Options) (shrink.Found, error) {
	j := newJudge(s, failing, whole.property)
	j.shrinks = len(failing.Plan.Quotas) == 0
	system := j.system()
	if !failing.Takes().Workloads {
		system.Listed = nil // guests generate their own operations
		system.Blamed = func(p faults.Plan) ([]faults.Entry, uint64) { return whole.blamed(p, failing.WentOn) }
	}
	return shrink.Search(failing.Plan, system, o)
}

// system is the judge as a search asks it.
func (j *judge) system() shrink.System {
	system := shrink.System{Run: j.run, Together: j.together, Listed: j.listed, Races: j.races,
		Occasions: j.occasions, Bounds: j.bounds}
	if j.Sizes != nil {
		system.Smaller, system.Machines = j.Sizes.Smaller, j.machines
	}
	return system
}
