package hunt

import (
	"iter"
	"path/filepath"
	"slices"
	"sync"

	"distsim/faults"
	"distsim/internal/doubt"
	"distsim/internal/report/shrunk"
)

// Settings are all that differs between hunts.
type Settings struct {
	Plans          []string    // the files of saved plans, which run first
	SkipsOriginals bool        // a plan does not run if its shrunk plan has failed
	KnownPlans     bool        // the other plans of the known causes run too, to tell whether those are gone
	Tried          []SavedPlan // the results of saved plans that an earlier session has run
	Known          Known       // the session counts in a copy

	From, To uint64 // the seeds, inclusive; From is in the shard, and there are none if it is above To
	Shard    Shard
	Gaps     Gaps   // not with a Shard
	Batch    uint64 // the seeds in one job; 0: all
	Drawn    bool   // rapid or the fuzzer brings plans in place of the seeds

	KeepGoing      bool
	FailsUndecided bool // an undecided run is reported like a failure, unless only a checker's budget was too small
	Reruns         int  // how many of the causes that were only counted run again, to be reported

	Repeat RepeatRule
	Limits Limits
}

// A Session has the rules of one hunt: the order of its jobs, its limits, known causes, groups of failures, and repeats.
// It runs nothing and prints nothing. A driver carries out each of its Jobs, and enters the results.
//
// Seeds may run in parallel, and may then call Enter, Fresh, Repeats and Stopped.
type Session struct {
	Settings
	Groups    Groups     // of the new causes
	Undecided Undecideds // seeds
	Budget    *Budget    // nil until the limits apply
	Ending    Ending     // the limit that was reached

	Unrepeated bool // the limits have left no time for a repeat

	mu      sync.Mutex
	ran     uint64 // seeds that were entered
	offered uint64 // seeds in batches, of which the driver may leave some out
	work    uint64 // of their runs; see CountedWork
	hangs   int
	failed  bool
	ended   bool // no further seed will run
	halted  bool // whatever KeepGoing says

	overTime, violated bool // a run has failed because a step has reached its limit of time, or for another reason

	first    []Result // that run again
	repeated bool
	doubts   doubt.List  // of the repeated runs
	doubtful faults.Plan // of the first undecided seed
}

// A Job is the next thing that a driver is to do.
type Job struct {
	Kind     Kind
	File     string      // of a saved plan, or that of a known cause
	From, To uint64      // of seeds
	Plan     faults.Plan // of a rerun
	Cause    string      // of a rerun; "": it is that of an undecided seed
	Number   int         // of that cause, from 1
}

// A Kind is one of job.
type Kind int

// The kinds, in the order of a hunt.
const (
	Saved     Kind = iota + 1 // run a plan
	KnownPlan                 // likewise, but it cannot fail the hunt
	Seeds                     // run seeds, or draw plans; in a job with all of them, ask Stopped and Enough in between
	Repeat                    // call Retrace
	Rerun                     // run a plan that has been counted, and report it
)

// Begin starts a hunt.
func Begin(settings Settings) *Session {
	s := &Session{Settings: settings}
	s.Known = s.Known.clone()
	s.failed = slices.ContainsFunc(s.Tried, SavedPlan.Fails)
	return s
}

// Jobs yields each job once the results of the one before have been entered.
func (s *Session) Jobs() iter.Seq[Job] {
	return func(yield func(Job) bool) {
		if s.planJobs(yield) && s.seedJobs(yield) {
			s.rerunJobs(yield)
		}
	}
}

func (s *Session) planJobs(yield func(Job) bool) bool {
	done := map[string]bool{}
	for i, file := range slices.Concat(s.Plans, s.Known.Plans()) {
		job := Job{Kind: Saved, File: file}
		if i >= len(s.Plans) {
			job.Kind = KnownPlan
		}
		if done[filepath.Clean(file)] || job.Kind == KnownPlan && !s.KnownPlans {
			continue
		}
		done[filepath.Clean(file)] = true
		before := len(s.Tried)
		if !yield(job) {
			return false
		}
		if m := shrunk.Name.FindStringSubmatch(file); m != nil && s.SkipsOriginals && slices.ContainsFunc(s.Tried[before:], SavedPlan.Fails) {
			done[filepath.Clean(m[1]+".yaml")] = true
		}
	}
	return true
}

func (s *Session) seedJobs(yield func(Job) bool) bool {
	if s.Stopped() || s.From > s.To || s.ran > s.index(s.To) {
		return true
	}
	s.startLimits()
	step, last := s.Shard.Step(), s.index(s.To)
	for next := s.ran; ; next = s.offered {
		end := last
		if s.Batch > 0 {
			end = next + min(s.Batch-1, last-next)
			s.offered = end + 1
		}
		if !yield(Job{Kind: Seeds, From: s.Gaps.At(s.From, next*step), To: s.Gaps.At(s.From, end*step)}) {
			return false
		}
		if s.RepeatIsDue() && !yield(Job{Kind: Repeat}) {
			return false
		}
		if end == last || s.Stopped() || s.Enough() {
			s.ended = true
			return !s.RepeatIsDue() || yield(Job{Kind: Repeat})
		}
	}
}

// index is the place of a seed among those of the hunt, from 0.
func (s *Session) index(seed uint64) uint64 { return s.Gaps.Index(s.From, seed) / s.Shard.Step() }

func (s *Session) rerunJobs(yield func(Job) bool) {
	left := s.Reruns
	for i, g := range s.Groups.BySeed() {
		if left == 0 || g.Reported || len(g.Seeds) == 0 {
			continue
		}
		left--
		if !yield(Job{Kind: Rerun, Plan: g.plan, Cause: g.Name, Number: i + 1}) {
			return
		}
	}
	if s.FailsUndecided && !s.failed && s.Undecided.AreTooMany(s.ran) {
		yield(Job{Kind: Rerun, Plan: s.doubtful})
	}
}

// Halt ends the seeds, for a reason that only the driver knows.
func (s *Session) Halt() { s.halted = true }

// Halted reports whether KeepGoing would not have let the hunt go on.
func (s *Session) Halted() bool { return s.halted }

// Stopped reports whether the results so far have ended the seeds.
func (s *Session) Stopped() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.halted || s.failed && !s.KeepGoing
}

// End adds to the sums of the runs what the session knows for the verdict.
func (s *Session) End(sums *Sweep) *Sweep {
	sums.Failed, sums.Known, sums.Plans = s.failed, s.Known.Seen(), s.Tried
	sums.Undecided, sums.Tallies = s.Undecided, s.Known
	sums.Drawn, sums.Slow, sums.TooSlow = s.Drawn, s.IsSlow(), s.TooSlow()
	return sums
}

// IsSlow reports whether runs have failed only because a step has reached its limit of time.
func (s *Session) IsSlow() bool { return s.overTime && !s.violated }
