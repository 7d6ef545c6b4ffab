package stress

import (
	"slices"
	"time"
)

// DefaultTimeout is that of go test. A test that never ends uses all of it in each run, so the limits of this file keep
// such runs few. None of them applies to a timeout that the user has chosen.
const DefaultTimeout = 10 * time.Minute

const (
	// briefTimeout limits go test, and the runs that need not see the end of a test. Replay commands depend on it: the
	// sample of a seed follows from the lines that countLines sees in this time.
	briefTimeout = time.Minute

	briefSeeds  = 24 // probe a test that has always timed out; they have each kind of sample
	maxTimeouts = 5  // end the seeds of a test that passes on others
)

// briefLimit is the timeout of a run that need not see the end of a test.
func (p *Package) briefLimit() time.Duration {
	if p.defaultTimeout {
		return briefTimeout
	}
	return p.Timeout
}

// timesOutOften reports whether a test has reached the default timeout in so many runs that more would add nothing.
func (t *tally) timesOutOften() bool { return t.pkg.defaultTimeout && t.timeouts >= maxTimeouts }

// neverEnds reports whether a test has reached the default timeout in each run.
func (t *tally) neverEnds() bool { return t.pkg.defaultTimeout && t.timeouts == t.runs }

// endless reports whether a run has failed because the test has not ended.
func (o *Outcome) endless() bool {
	return slices.Contains([]string{"timeout", "deadlock", "hang"}, o.Kind)
}

// timedOutNatively reports whether an output of go test shows that its -timeout has ended it.
func timedOutNatively(output []string) bool {
	return (&Outcome{Output: output}).printed("panic: test timed out after ")
}
