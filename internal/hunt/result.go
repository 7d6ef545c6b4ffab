package hunt

import (
	"path/filepath"
	"slices"
	"strings"

	"distsim/faults"
	"distsim/internal/report/cause"
	"distsim/internal/resources/hanglimit"
	"distsim/internal/run"
)

// A Result is what a session needs to know of a run.
type Result struct {
	Size
	Plan     faults.Plan // that the front end has asked for
	Run      *run.Result // is needed only if the session Repeats the seed
	Work     uint64      // see CountedWork
	Symptoms []Symptom   // none: it has passed

	OutOfBudget bool // whatever is undecided, a checker could decide with a larger budget
	Hangs       bool // its code still keeps a processor busy
	Final       bool // a rerun would not show it, so it is reported at once, and ends the seeds
	Troubled    bool // likewise, and even if its causes are known
	Further     bool // its seed is counted by another result, or by Skip

	Lacking string // of a saved plan; see run.Coverage
}

// ExtraPrefix begins the name of a property that decides no verdict by default.
const ExtraPrefix = "extra/"

// A Symptom is an unexpected violation, or a check without a verdict.
type Symptom struct {
	cause.Names
	Property, Detail string
}

// Violated is false for a check without a verdict.
func (s Symptom) Violated() bool { return s.Released != s.Property+": "+cause.Inconclusive }

// overTime reports whether it says only that a step has reached its limit of time.
func (s Symptom) overTime() bool { return hanglimit.Reached(s.Property, s.Detail) }

// outranksTime reports whether it fails a run that has also reached a limit of time. The limit may have kept an
// expected violation from occurring.
func (s Symptom) outranksTime() bool {
	return s.Violated() && !s.overTime() && !strings.HasPrefix(s.Property, ExtraPrefix) && s.Released != s.Property+": "+cause.UnexpectedPass
}

// A Standing says what becomes of a run.
type Standing int

// The standings.
const (
	IsPassed    Standing = iota
	IsKnown              // it has no new cause
	IsUndecided          // it is counted, and the verdict depends on how many are
	IsCounted            // it fails, and another run may stand for its cause
	IsReported           // it fails
)

// MostHangs end a hunt, since each keeps a processor busy.
const MostHangs = 3

// Enter takes the result of a job, or one of its results. It also returns the symptoms that are not known, violations first.
func (s *Session) Enter(job Job, r Result) (Standing, []Symptom) {
	s.mu.Lock()
	defer s.mu.Unlock()
	fresh := s.fresh(r.Symptoms)
	if r.Troubled {
		fresh = r.Symptoms
	}
	standing := s.standingOf(job, r, fresh)
	switch job.Kind {
	case Seeds:
		s.enterSeed(r, standing)
		if job.Extra && !r.Further {
			s.extra++
		}
	case Saved:
		s.Known.CountPlan(namesOf(r.Symptoms))
		tried := savedPlan(job.File, standing, fresh)
		tried.Lacking = r.Lacking
		s.Tried = append(s.Tried, tried)
		s.ranPlan(job.File, r)
	case KnownPlan:
		s.ranPlan(job.File, r)
		return standing, fresh
	}
	if standing == IsReported && len(fresh) > 0 {
		standing = s.enterFailure(job, r, fresh)
	}
	return standing, fresh
}

// Skip counts seeds that ran in another process, with their work. Their failures are entered as Further.
func (s *Session) Skip(seeds, work uint64) {
	s.ran += seeds
	s.work += work
}

// Fresh returns the symptoms that are not known, violations first.
func (s *Session) Fresh(all []Symptom) []Symptom {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.fresh(all)
}

func (s *Session) fresh(all []Symptom) []Symptom {
	all = slices.DeleteFunc(slices.Clone(all), func(x Symptom) bool { return s.Known.Find(x.Names) != nil })
	i := slices.IndexFunc(all, Symptom.Violated)
	if i >= 0 && all[i].overTime() { // the first decides the verdict, so a limit of time must not hide a violation
		i = max(i, slices.IndexFunc(all, Symptom.outranksTime))
	}
	if i > 0 {
		all = slices.Concat(all[i:i+1], all[:i], all[i+1:])
	}
	return all
}

func (s *Session) standingOf(job Job, r Result, fresh []Symptom) Standing {
	switch {
	case len(r.Symptoms) == 0:
		return IsPassed
	case job.Kind == Rerun:
		return IsReported
	case len(fresh) == 0:
		return IsKnown
	case fresh[0].Violated() || r.Troubled:
		return IsReported
	case !s.FailsUndecided || r.OutOfBudget && job.Kind == Seeds:
		return IsUndecided
	}
	return IsReported
}

func (s *Session) enterSeed(r Result, standing Standing) {
	s.Known.CountSeed(r.Seed, namesOf(r.Symptoms))
	if r.Hangs {
		s.hangs++
		s.halted = s.halted || s.hangs >= MostHangs
	}
	if !r.Further {
		s.Skip(1, r.Work)
	}
	if standing < IsCounted {
		s.keep(r)
	}
	if standing == IsUndecided {
		s.enterUndecided(r)
	}
}

// enterFailure adds a run to the group of its first new cause.
func (s *Session) enterFailure(job Job, r Result, fresh []Symptom) Standing {
	g := s.Groups.Of(NarrowNames(fresh)...)
	if job.Kind == Seeds {
		g.AddSeed(r.Size)
	}
	if job.Kind == Seeds && g.Smallest == r.Size {
		g.plan = r.Plan
	}
	s.failed = true
	if fresh[0].overTime() {
		s.overTime = true
	} else {
		s.violated = true
	}
	switch {
	case r.Final || r.Troubled:
		s.halted = true
	case s.KeepGoing && (job.Kind == Seeds || job.Kind == Saved && g.Reported):
		return IsCounted
	}
	g.Reported = true
	return IsReported
}

// MustKeep reports whether shrinking could turn a failure into one of another cause that the hunt has met or accepted.
func (s *Session) MustKeep() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.Known) > 0 || s.KeepGoing && len(s.Groups.All) > 1
}

// AddCauses adds to the group of a cause those that its shrunk run has.
func (s *Session) AddCauses(name string, also []string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.Groups.Of(append([]string{name}, also...)...)
}

// ranPlan tells the known causes what their plan has shown. An undecided run shows nothing.
func (s *Session) ranPlan(file string, r Result) {
	if len(r.Symptoms) > 0 && !slices.ContainsFunc(r.Symptoms, Symptom.Violated) {
		return
	}
	for i := range s.Known {
		if k := &s.Known[i]; k.Plan == filepath.Clean(file) {
			k.RanPlan(r.Plan, namesOf(r.Symptoms))
		}
	}
}

func namesOf(all []Symptom) (names []cause.Names) {
	for _, s := range all {
		names = append(names, s.Names)
	}
	return names
}

// NarrowNames are those that reports print.
func NarrowNames(all []Symptom) (names []string) {
	for _, s := range all {
		names = append(names, s.Narrow)
	}
	return names
}
