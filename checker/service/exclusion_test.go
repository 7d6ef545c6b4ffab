package service_test

import (
	"slices"
	"testing"
	"time"

	"distsim/checker"
	"distsim/checker/service"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// contenders fills a history with the locks of three clients that are paused and end. A record takes a nanosecond.
func contenders(r *random) {
	for i := range 7 {
		name := pick(r, "k", "l", "l", "l", "l")
		if i > 0 && r.IntN(2) == 0 {
			r.add(ops.Lock{Kind: ops.Release, Name: name}, nil, false)
		} else {
			answer := pick(r, ops.Granted, ops.Granted, ops.Renewed, ops.AlreadyHeld, ops.Busy)
			r.add(ops.Lock{Kind: pick(r, ops.Try, ops.Acquire), Name: name}, ops.LockResult{Answer: answer}, false)
		}
	}
	lives := [3]history.Life{}
	for i := range r.h {
		o := &r.h[i]
		o.ID.Client = 1 + r.IntN(len(lives))
		o.InvokedAt, o.ReturnedAt, o.Life = time.Duration(o.Invoked), time.Duration(o.Returned), &lives[o.ID.Client-1]
		if o.Outcome == history.Unknown && r.IntN(2) == 0 {
			o.ReturnedAt = o.InvokedAt + 1
		}
		o.Life.EndedAt = max(o.Life.EndedAt, o.InvokedAt, o.ReturnedAt)
		if r.IntN(4) == 0 {
			o.Life.Pauses = append(o.Life.Pauses, history.Span{From: o.InvokedAt, To: o.InvokedAt + time.Duration(r.IntN(6))})
		}
	}
	for i := range lives {
		lives[i].Ended = r.IntN(3) == 0
	}
}

func TestExclusionAgreesWithBruteForce(t *testing.T) {
	for _, d := range []time.Duration{3, 6, 1<<63 - 1} {
		compare(t, service.ExclusiveFor(d), "exclusive-leases", contenders, noPair(leasesMustOverlap(d)), checker.Holds, checker.Violated)
	}
	for _, d := range []time.Duration{0, 1, 3} {
		compare(t, service.OneHolder(d), "one-holder", contenders, noPair(goesOn(d)), checker.Holds, checker.Violated)
	}
}

func lockOf(o history.Op) string { return o.Input.(ops.Lock).Name }

func tellsHolder(o history.Op, _ ops.Lock) bool {
	out, ok := o.Output.(ops.LockResult)
	return ok && out.Answer != ops.Busy
}

// noPair tries all pairs of answers that give one lock to two clients, in the order of their completion.
func noPair(conflict func(h, answers []history.Op, i, j int) bool) func([]history.Op) checker.Verdict {
	return func(h []history.Op) checker.Verdict {
		answers := where(h, tellsHolder)
		slices.SortStableFunc(answers, func(a, b history.Op) int { return int(a.ReturnedAt - b.ReturnedAt) })
		for j, b := range answers {
			for i, a := range answers[:j] {
				if a.ID.Client != b.ID.Client && lockOf(a) == lockOf(b) && conflict(h, answers, i, j) {
					return checker.Violated
				}
			}
		}
		return checker.Holds
	}
}

// givenUp reports whether the client of an answer has ended by a time, or begun a release that may concern it.
func givenUp(h []history.Op, answer history.Op, at time.Duration) bool {
	releases := where(h, func(o history.Op, in ops.Lock) bool {
		over := o.ReturnedAt != 0 && (o.ReturnedAt < answer.InvokedAt || o.ReturnedAt == answer.InvokedAt && o.Outcome == history.Unknown)
		return in.Kind == ops.Release && in.Name == lockOf(answer) && o.ID.Client == answer.ID.Client && !over && o.InvokedAt <= at
	})
	return len(releases) > 0 || answer.Life.Ended && answer.Life.EndedAt <= at
}

// leasesMustOverlap tries all instants at which the service may have handled two requests.
func leasesMustOverlap(length time.Duration) func(h, answers []history.Op, i, j int) bool {
	return func(h, answers []history.Op, i, j int) bool {
		free := func(o history.Op, handled, at time.Duration) bool {
			return givenUp(h, o, at) || at-handled >= length || at >= handled && o.Output.(ops.LockResult).Answer == ops.AlreadyHeld
		}
		a, b := answers[i], answers[j]
		for s := a.InvokedAt; s <= a.ReturnedAt; s++ {
			for t := b.InvokedAt; t <= b.ReturnedAt; t++ {
				if free(a, s, t) || free(b, t, s) {
					return false
				}
			}
		}
		return true
	}
}

// goesOn steps through time, and counts the instants at which a client wrongly believes that it holds the lock.
func goesOn(tolerance time.Duration) func(h, answers []history.Op, i, j int) bool {
	return func(h, answers []history.Op, i, j int) bool {
		a, b := answers[i], answers[j]
		again := func(o history.Op) bool { return o.ID.Client == a.ID.Client && lockOf(o) == lockOf(a) }
		if slices.ContainsFunc(answers[i+1:j], again) {
			return false
		}
		believes := func(o history.Op, at time.Duration) bool {
			shown := slices.ContainsFunc(h, func(x history.Op) bool { return x.InvokedAt > at || x.ReturnedAt > at })
			return shown && !givenUp(h, o, at)
		}
		both := func(at time.Duration) bool { return believes(a, at) && believes(b, at) }
		deposed := func(at time.Duration) bool {
			regained := slices.ContainsFunc(answers[j:], func(o history.Op) bool { return again(o) && o.ReturnedAt <= at })
			return a.Returned < b.Invoked && believes(a, at) && !regained
		}
		return runningTime(b.ReturnedAt, both, a, b) > tolerance || runningTime(b.ReturnedAt, deposed, a) > tolerance
	}
}

// runningTime is how long a state lasts from an instant on, less the pauses of some clients since their requests.
func runningTime(from time.Duration, lasts func(time.Duration) bool, requests ...history.Op) time.Duration {
	to := from
	for lasts(to) {
		to++
	}
	length := to - from
	for _, o := range requests {
		for at := o.InvokedAt; at < to; at++ {
			if slices.ContainsFunc(o.Life.Pauses, func(p history.Span) bool { return p.From <= at && at < p.To }) {
				length--
			}
		}
	}
	return length
}

// timed is a call of a client that begins at so many milliseconds, and takes one.
type timed struct {
	at, client int
	in, out    any
}

func timedHistory(lives map[int]*history.Life, calls ...timed) []history.Op {
	plain := make([]call, len(calls))
	for i, c := range calls {
		plain[i] = client(c.in, c.out)
	}
	h := serial(plain...)
	for i, c := range calls {
		h[i].ID.Client, h[i].Life = c.client, lives[c.client]
		h[i].InvokedAt, h[i].ReturnedAt = time.Duration(c.at)*time.Millisecond, time.Duration(c.at+1)*time.Millisecond
	}
	return h
}

func TestExclusionSaysWhoHeldTheLock(t *testing.T) {
	release, renewed := ops.Lock{Kind: ops.Release, Name: "l"}, ops.LockResult{Answer: ops.Renewed}
	second, tolerant := service.ExclusiveFor(time.Second), service.OneHolder(100*time.Millisecond)
	deposed := []timed{{0, 1, tryL, granted(0)}, {1500, 2, tryL, granted(0)}, {1510, 2, release, nil}, {3000, 1, release, nil}}
	pausedFor := func(d time.Duration) *history.Life {
		return &history.Life{Pauses: []history.Span{{From: time.Second, To: time.Second + d}}}
	}
	for _, c := range []struct {
		name  string
		judge judge
		life  *history.Life // of c1
		calls []timed
		want  string
	}{
		{"within a renewed lease", second, nil, []timed{{0, 1, tryL, granted(0)}, {900, 1, tryL, renewed}, {1500, 2, tryL, granted(0)}},
			"violated [3 2] double grant: lock l is granted to two clients at once; c2#3 try(l) got it at 1.501s, but c1#2 try(l) had asked for a lease of 1s at 0.900s, got it, and not released it"},
		{"after a release that timed out", second, nil, []timed{{0, 1, release, history.Unknown}, {10, 1, tryL, granted(0)}, {20, 2, tryL, granted(0)}},
			"violated [3 2 1] double grant: lock l is granted to two clients at once; c2#3 try(l) got it at 0.021s, but c1#2 try(l) had asked for a lease of 1s at 0.010s, got it, and not released it; " +
				"its earlier c1#1 release(l) has an unknown outcome, and may have arrived late"},
		{"the service is right to depose", second, nil, deposed, "holds []"},
		{"the holder is wrong to go on", tolerant, pausedFor(time.Second), deposed,
			"violated [2 1] two holders: c2#2 try(l) got lock l at 1.501s, but the client that had got it with c1#1 try(l) began no release before 3.000s; that is 1.499s later, and the tolerance is 100ms plus pauses of 1.000s"},
		{"unless it was paused", tolerant, pausedFor(1400 * time.Millisecond), deposed, "holds []"},
		{"or has crashed", tolerant, &history.Life{Ended: true, EndedAt: time.Second}, deposed[:3], "holds []"},
		{"no lease", service.ExclusiveFor(0), nil, nil, "misuse: service.ExclusiveFor(0s) is invalid; want the length of a lease, or service.OneHolder for a lock without one"},
		{"a negative tolerance", service.OneHolder(-1), nil, nil, "misuse: service.OneHolder(-1ns) is invalid; want a tolerance of 0 or more"},
		{"a wrong output", tolerant, nil, []timed{{0, 1, tryL, true}}, "misuse: c1#1 try(l) returned a bool; want an ops.LockResult"},
	} {
		if got := said(c.judge, timedHistory(map[int]*history.Life{1: c.life}, c.calls...)); got != c.want {
			t.Errorf("%s:\n got %s\nwant %s", c.name, got, c.want)
		}
	}
}
