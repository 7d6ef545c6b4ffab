package lockwait

import (
	"testing"
	"time"

	"distsim/internal/plan/recovery"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// call lasts from one second to another. Without an answer its outcome is unknown.
func call(client int, kind ops.LockKind, from, to time.Duration, answer ops.LockAnswer) history.Op {
	o := history.Op{ID: history.ID{Client: client}, Input: ops.Lock{Kind: kind}, Outcome: history.Unknown}
	o.Invoked, o.InvokedAt, o.ReturnedAt = uint64(from), from*time.Second, to*time.Second
	if answer != 0 {
		o.Outcome, o.Output, o.Returned = history.OK, ops.LockResult{Answer: answer}, uint64(to)
	}
	return o
}

func fault(kind string, from, to time.Duration) []recovery.Episode {
	return []recovery.Episode{{From: sim.Time(from * time.Second), To: sim.Time(to * time.Second), Kinds: []string{kind}}}
}

// Client 1 holds the lock from second 11 to 20, and client 2 waits from 12 to 30.
func TestOnlyUndisturbedTimeOnAFreeLockCounts(t *testing.T) {
	for name, c := range map[string]struct {
		other   history.Op
		faults  []recovery.Episode
		seconds time.Duration
	}{
		"a missed wakeup":             {seconds: 10},
		"another waiter gets it":      {other: call(3, ops.Acquire, 13, 21, ops.Granted), seconds: 1},
		"another waiter sleeps too":   {other: call(3, ops.Acquire, 13, 25, ops.Granted), seconds: 5},
		"the release is a stale one":  {other: call(3, ops.Try, 15, 16, ops.Granted)},
		"an attempt may have queued":  {other: call(3, ops.Acquire, 13, 14, 0)},
		"an attempt may take it":      {other: call(3, ops.Try, 23, 24, 0), seconds: 3},
		"an old attempt":              {other: call(3, ops.Try, 1, 2, 0), seconds: 10},
		"an old attempt that is held": {other: call(3, ops.Try, 1, 2, 0), faults: fault("hold_connection", 1, 21)},
		"a delay":                     {faults: fault("hold_connection", 12, 26), seconds: 4},
		"a reset":                     {faults: fault("reset_connection", 13, 14)},
		"an earlier crash":            {faults: fault("crash", 1, 2), seconds: 10},
	} {
		h := []history.Op{
			call(1, ops.Acquire, 10, 11, ops.Granted),
			call(2, ops.Acquire, 12, 30, ops.TimedOut),
			call(1, ops.Release, 19, 20, ops.Released),
			c.other,
		}
		if got, found := Longest(h, c.faults); got.Length != c.seconds*time.Second || found != (c.seconds >= 2) {
			t.Errorf("%s: got %v (found: %t), want %d seconds", name, got.Length, found, c.seconds)
		}
	}
}
