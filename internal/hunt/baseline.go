package hunt

import "time"

// A Baseline tells a test that is broken from one that has found a bug. If it fails without any fault, only that is
// reported, since the faults of a seed would mislead. The run for that is made only when there is a sign of it.
type Baseline struct {
	Cost Cost

	doubtful  bool // the control run has shown such a sign
	keepGoing bool
}

// Measure makes the control run of a test, and tells what that has shown.
func Measure(test Test, label string, keepGoing bool, notef func(string, ...any)) *Baseline {
	notef("running %s without faults, to measure it", label)
	control, cost := measure(test, time.Tick(15*time.Second), notef)
	if control.Stored {
		notef("its inputs are unchanged, so the baseline of an earlier command is used")
	} else {
		notef("%v", cost)
	}
	for _, d := range control.Remarks {
		notef("note: without any fault, %v", d)
	}
	return &Baseline{Cost: cost, doubtful: control.Doubtful, keepGoing: keepGoing}
}

// DueBeforeSeeds reports whether the run without faults comes first.
func (b *Baseline) DueBeforeSeeds() bool { return b.doubtful }

// DueIfFirstSeedFails reports whether it follows such a failure. The control run had no checker and no audit.
func (b *Baseline) DueIfFirstSeedFails() bool { return b != nil && !b.doubtful && !b.keepGoing }

// Fails judges the run without faults.
func (b *Baseline) Fails(s *Sweep) bool {
	if !s.Failed && s.Coverage.Outcomes.OK > 0 { // a client without any success may be a standby
		return false
	}
	return s.Verdict() == WithoutFaults
}

// Ends reports whether a run that Fails is all that the hunt reports. After a violation the user may want to keep going.
func (b *Baseline) Ends(s *Sweep) bool { return !b.keepGoing || !s.Failed }
