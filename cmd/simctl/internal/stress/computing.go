package stress

// Computing takes no virtual time, so a test fails here if it expects a timeout to cancel a long computation. The
// reruns of this file show whether that is the cause of a failure. They measure real CPU time, so they count only as
// probes. All that they can do is to make a result inconclusive.
//
// That a failure goes away in such a rerun shows little, as any pause changes the order of goroutines. So the reruns
// come in pairs that pause after the same amount of computing, and differ only in whether the pauses take time.

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"distsim/internal/guests"
	"distsim/internal/run"
)

// pairedSeeds is the number of those pairs. If pauses make no difference to a race that fails at the rate p, all pairs
// differ with a chance of (p(1-p))^6, which is at most 1 in 4,096.
const pairedSeeds = 6

// checkComputing examines the failures of some tests, unless it has done so since their latest seed.
func (s *Sweep) checkComputing(ctx context.Context, tallies []*tally) error {
	var groups []*group
	for _, t := range tallies {
		for _, x := range t.all() {
			if x.verdict != Unsupported {
				groups = append(groups, x.sorted()...)
			}
		}
	}
	return each(s.Workers, slices.Values(groups), func(g *group) (err error) {
		if g.measured != g.count {
			g.measured = g.count
			g.computing, err = s.computingCause(ctx, g)
		}
		return s.drop(g.pkg, err)
	})
}

// computingCause says so if a failure occurs only because computing takes no time. Otherwise it returns "". All of
// these must hold:
//
//   - Its first failing seeds, up to pairedSeeds, pass if each pause lasts as long as the computing before it.
//   - So do the seeds 1 to pairedSeeds without stalls.
//   - Those still fail if a pause only lets the other goroutines run and finish their I/O. So a race, or a missing
//     wait for a goroutine, stays a failure.
func (s *Sweep) computingCause(ctx context.Context, g *group) (cause string, err error) {
	if g.example.ran() || g.native != nil { // a data race, a leak, or a failure that go test has too
		return "", nil
	}
	if g.pkg.isLab() && g.example.Kind != run.HangProperty { // its only deadline for computing is that of the linearizability check
		return "", nil
	}
	if g.example.Test.traced { // the native tier has no such reruns
		return "", nil
	}
	if g.mixed { // the few seeds that run again may lack the other errors
		return "", nil
	}
	e := experiment{ctx: ctx, pkg: g.pkg.Package, failure: g.example, computed: map[string]time.Duration{}}
	stalls := s.Stalls
	stalls.Prints = g.example.prints()
	for _, seed := range g.seeds[:min(len(g.seeds), pairedSeeds)] {
		if !e.passesWithTime(stalls.Attempt(g.example.Test, seed)) {
			return "", e.err
		}
	}
	for seed := uint64(1); seed <= pairedSeeds; seed++ {
		unstalled := Attempt{Test: g.example.Test, Seed: seed, PrintsStall: g.example.PrintsStall}
		if !e.failsWithoutTime(unstalled) || !e.passesWithTime(unstalled) {
			return "", e.err
		}
	}
	const text = "it needs a timer or deadline that is not yet due, as computing in %s takes no virtual time: " +
		"%d of %[2]d reruns without stalls fail, and all pass if CPU time counts as virtual time"
	return fmt.Sprintf(text, cmp.Or(e.busiest(), "the test"), pairedSeeds), nil
}

// An experiment is the metered reruns of one failure.
type experiment struct {
	ctx      context.Context
	pkg      *Package
	failure  *Outcome
	computed map[string]time.Duration // see guests.Meter
	err      error
}

// passesWithTime reports whether a run computes much, and passes if that takes time.
func (e *experiment) passesWithTime(a Attempt) bool {
	meter := guests.Meter{Charges: true}
	o := e.run(a, &meter)
	if o == nil || len(meter.Computed) == 0 {
		return false
	}
	for server, cpu := range meter.Computed {
		e.computed[server] += cpu
	}
	own := o.part(e.failure.Subtest)
	if own == nil { // a subtest that has subtests, and does not fail itself
		return o.Kind == ""
	}
	allRan := o.Kind == "" || o.Kind == "assertion"
	return allRan && own.Kind == "" && !own.Skipped
}

// failsWithoutTime reports whether a run fails in the same way if much computing only lets the other goroutines run.
func (e *experiment) failsWithoutTime(a Attempt) bool {
	o := e.run(a, &guests.Meter{})
	return o != nil && o.like(e.failure) != nil
}

// run returns nil after an error or an interrupt.
func (e *experiment) run(a Attempt, meter *guests.Meter) *Outcome {
	if e.ctx.Err() != nil {
		return nil
	}
	a.meter = meter
	o, err := e.pkg.unjudged(a, nil)
	if err != nil {
		e.err = err
		return nil
	}
	o.attribute()
	return o
}

// busiest names the server that has computed most, or returns "" if the test has.
func (e *experiment) busiest() string {
	names := slices.Sorted(maps.Keys(e.computed))
	return slices.MaxFunc(names, func(a, b string) int { return cmp.Compare(e.computed[a], e.computed[b]) })
}

// computingDoubt returns the cause of a test's first failure if all of them have such a cause, and otherwise "".
func (t *tally) computingDoubt() string {
	groups := t.sorted()
	if len(groups) == 0 || slices.ContainsFunc(groups, func(g *group) bool { return g.computing == "" }) {
		return ""
	}
	return groups[0].computing
}
