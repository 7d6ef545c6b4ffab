package hunt

import (
	"slices"
	"sync"

	"distsim/faults"
	"distsim/internal/doubt"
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
// It prints nothing. [Session.Drive] hands its jobs to a front end, which enters the results.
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
	extra   uint64 // of those, the ones of jobs with Extra
	offered uint64 // seeds in batches, of which the front end may leave some out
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

// Begin starts a hunt.
func Begin(settings Settings) *Session {
	s := &Session{Settings: settings}
	s.Known = s.Known.clone()
	s.failed = slices.ContainsFunc(s.Tried, SavedPlan.Fails)
	return s
}

// index is the place of a seed among those of the hunt, from 0.
func (s *Session) index(seed uint64) uint64 { return s.Gaps.Index(s.From, seed) / s.Shard.Step() }

// Halt ends the seeds, for a reason that only the front end knows.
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
	sums.Undecided, sums.Tallies, sums.extra = s.Undecided, s.Known, s.extra
	sums.Drawn, sums.Slow, sums.TooSlow = s.Drawn, s.IsSlow(), s.TooSlow()
	return sums
}

// IsSlow reports whether runs have failed only because a step has reached its limit of time.
func (s *Session) IsSlow() bool { return s.overTime && !s.violated }
