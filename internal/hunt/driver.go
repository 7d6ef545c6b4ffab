package hunt

import (
	"path/filepath"
	"slices"

	"distsim/faults"
	"distsim/internal/doubt"
	"distsim/internal/report/shrunk"
)

// A Frontend executes the runs of a hunt: go test as subtests, and simctl on its workers. It decides nothing about their
// order. Each of its functions must have entered its results in the session when it returns, because the next job depends
// on them. A function may be nil if the settings rule out its jobs.
type Frontend struct {
	Plan   func(Job) // runs the plan in a file
	Seeds  func(Job) // runs a range of seeds, or draws plans; in a job with all of them, it asks Stopped and Enough in between
	Repeat func()    // calls Retrace
	Rerun  func(Job) // runs a plan that has only been counted, and reports it

	// Aborted is asked after each job. It ends the hunt at once, without the repeats and reruns that follow the last seed.
	// It may be nil.
	Aborted func() bool

	// Helper is that of a testing.T, or nil. Without it, the messages of a test would name a line of this file.
	Helper func()
}

// A Job is the next thing that a front end is to run.
type Job struct {
	Kind     Kind
	File     string      // of a saved plan, or that of a known cause
	From, To uint64      // of seeds
	Extra    bool        // its runs accompany those seeds
	Plan     faults.Plan // of a rerun
	Cause    string      // of a rerun; "": it is that of an undecided seed
	Number   int         // of that cause, from 1
}

// A Kind tells [Session.Enter] how a result counts.
type Kind int

// The kinds, in the order of a hunt.
const (
	Saved     Kind = iota + 1 // a saved plan
	KnownPlan                 // the plan of a known cause, which cannot fail the hunt
	Seeds                     // seeds, or drawn plans
	Rerun                     // a plan that has been counted already
)

// Drive runs the hunt: the saved plans, then the seeds with their repeats, and then the reruns of the causes that were only
// counted.
func (s *Session) Drive(f Frontend) {
	if f.Helper == nil {
		f.Helper = func() {}
	}
	if f.Aborted == nil {
		f.Aborted = func() bool { return false }
	}
	f.Helper()
	if s.drivePlans(f) && s.driveSeeds(f) {
		s.driveReruns(f)
	}
}

func (s *Session) drivePlans(f Frontend) (goOn bool) {
	f.Helper()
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
		f.Plan(job)
		if f.Aborted() {
			return false
		}
		failed := slices.ContainsFunc(s.Tried[before:], SavedPlan.Fails)
		if m := shrunk.Name.FindStringSubmatch(file); m != nil && s.SkipsOriginals && failed {
			done[filepath.Clean(m[1]+".yaml")] = true // the original would only report the same bug at greater length
		}
	}
	return true
}

func (s *Session) driveSeeds(f Frontend) (goOn bool) {
	f.Helper()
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
		f.Seeds(Job{Kind: Seeds, From: s.Gaps.At(s.From, next*step), To: s.Gaps.At(s.From, end*step)})
		if f.Aborted() || !s.repeatIfDue(f) {
			return false
		}
		if end == last || s.Stopped() || s.Enough() {
			s.ended = true // a hunt that was too short for a repeat so far may owe one now
			return s.repeatIfDue(f)
		}
	}
}

func (s *Session) repeatIfDue(f Frontend) (goOn bool) {
	f.Helper()
	if !s.RepeatIsDue() {
		return true
	}
	f.Repeat()
	return !f.Aborted()
}

func (s *Session) driveReruns(f Frontend) {
	f.Helper()
	left := s.Reruns
	for i, g := range s.Groups.BySeed() {
		if left == 0 || g.Reported || len(g.Seeds) == 0 {
			continue
		}
		left--
		f.Rerun(Job{Kind: Rerun, Plan: g.plan, Cause: g.Name, Number: i + 1})
		if f.Aborted() {
			return
		}
	}
	if s.FailsUndecided && !s.failed && s.Undecided.AreTooMany(s.ran-s.extra) {
		f.Rerun(Job{Kind: Rerun, Plan: s.doubtful})
	}
}

// A Sampler executes the fixed seeds that decide the open doubts of a hunt.
type Sampler struct {
	// Run runs a range of the sample's seeds, given by their positions, which begin at 1. It returns the sum of all seeds
	// of the sample so far, or nil if one has failed or the sample cannot go on.
	Run func(from, to uint64) *Sweep

	Parallel bool   // Run should get many seeds at once, and not one at a time
	Helper   func() // see Frontend
}

// firstOfSample is how many seeds of a parallel sample run before the others. They dispel most doubts.
const firstOfSample = 2

// Decide runs the sample for the doubts that [Sweep.Open] has listed, until further seeds could change nothing. It returns
// the doubts that the sample has proven.
func (s *Sweep) Decide(open doubt.List, sampler Sampler) (proven doubt.List) {
	if sampler.Helper != nil {
		sampler.Helper()
	}
	for done, more := uint64(0), true; more && done < s.SampleSize(); {
		next := done + 1
		switch {
		case sampler.Parallel && done == 0:
			next = firstOfSample
		case sampler.Parallel:
			next = s.SampleSize()
		}
		sum := sampler.Run(done+1, next)
		if sum == nil {
			break
		}
		proven, more = sum.Confirms(open)
		done = next
	}
	return proven
}
