package shrink

import (
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/plan/faultkind"
)

// grain is what durations are rounded to, for the eye.
const grain = 100 * time.Microsecond

// milder proposes shorter and weaker versions of an entry, the mildest first.
func milder(e faults.Entry) []faults.Entry {
	var out []faults.Entry
	if f, ok := e.Fault.(faults.Stall); ok && f.Target.Who == 0 && (e.At != 0 || e.For != 0) {
		out = append(out, faults.Entry{Fault: f}) // then no other fault is needed to move the race into its time
	}
	for _, part := range []time.Duration{8, 4, 2} {
		if d := (e.For / part).Truncate(grain); d > 0 {
			shorter := e
			shorter.For = d
			out = append(out, shorter)
		}
	}
	if e.Moment.Of != 0 { // just any time will do?
		plain := e
		plain.Moment = faults.Moment{}
		out = append(out, plain)
	}
	for _, f := range slices.Concat(onSingleClocks(e.Fault), faults.Weaker(e.Fault), lessSkew(e.Fault)) {
		weaker := e
		weaker.Fault = f
		out = append(out, weaker)
	}
	return out
}

// onSingleClocks is a fault of several clocks, aimed at each of them alone.
func onSingleClocks(f faults.Fault) (all []faults.Fault) {
	if ids := named(f); len(ids) > 1 && faultkind.Is(f.Kind(), faultkind.Clock) {
		for _, id := range ids {
			all = append(all, faults.Retarget(f, faults.On(id)))
		}
	}
	return all
}

// lessSkew is a fault of clocks with three quarters and seven eighths of its amount. That amount tells a reader how much
// margin the code lacks, so halving alone is too coarse.
func lessSkew(f faults.Fault) (all []faults.Fault) {
	for _, eighths := range []int64{6, 7} {
		switch f := f.(type) {
		case faults.ClockOffset:
			f.By = twoDigits(f.By / 8 * time.Duration(eighths))
			all = append(all, f)
		case faults.ClockStep:
			f.By = twoDigits(f.By / 8 * time.Duration(eighths))
			all = append(all, f)
		case faults.ClockDrift:
			f.PPM = twoDigits(f.PPM / 8 * eighths)
			all = append(all, f)
		}
	}
	return all
}

// twoDigits rounds toward zero.
func twoDigits[T ~int64](x T) T {
	unit := T(1)
	for max(x, -x)/unit >= 100 {
		unit *= 10
	}
	return x / unit * unit
}
