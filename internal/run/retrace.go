package run

import (
	"fmt"
	"slices"
	"strings"

	"distsim/internal/text/english"
	"distsim/sim"
)

// DeterministicProperty is violated by a plan that does not repeat its own run.
const DeterministicProperty = "deterministic"

// Unsteady is how two runs of one plan differ, or another mistake that the second one has proved.
type Unsteady struct {
	sim.Divergence
	Likely string // the kind of cause

	Property string // the one that is violated, such as DeterministicProperty

	doubts    string // of the second run, which may name the cause
	libraries string // see LibraryHint
}

func diverged(d sim.Divergence, likely string) *Unsteady {
	return &Unsteady{Divergence: d, Likely: likely, Property: DeterministicProperty}
}

// String names the first difference, the likely cause and what to do.
func (u *Unsteady) String() string {
	if u.Property == frozenProperty {
		return u.Message
	}
	text := fmt.Sprintf("non-determinism: a second run of the same plan diverged: %s; likely cause: %s", u.Message, u.Likely)
	if u.Likely == inGuests {
		return text
	}
	if u.doubts != "" {
		return text + "\n  " + u.doubts + u.libraries
	}
	return text + "; simlint finds most of these in the sources" + u.libraries
}

// LibraryHint has further lines for the report of a run that did not repeat, each after a line break. They name calls
// in libraries that the seed cannot decide. It is "" if there are none.
func LibraryHint(r *Result) string {
	const most = 3
	calls := r.mistakes.LibraryCalls()
	hint := ""
	if len(calls) > 0 {
		hint = "\n  the nodes may reach these calls, which the seed does not decide: " + english.Some(calls, most)
	}
	if r.Evidence().Memory {
		hint += randomHint()
	}
	return hint
}

// inGuests is what is left to chance in a guest, whose goroutines, maps and clocks follow the seed.
const inGuests = "a guest that prints, hashes or sorts a memory address, or arguments, variables or files that the test changes between runs"

// Retrace runs the plan of a finished run again, after others, and compares the trace hash with that of
// the first time; closely, it also compares payloads and views of two more runs. It returns nil if all
// agree, and no node has changed a message that another one could still see.
func Retrace(first *Result, again func(Options) (*Result, error), closely bool) (*Unsteady, error) {
	if overTime(first) != nil { // a known cause; where it was stopped depends on the machine
		return nil, nil
	}
	again = InTime(uncached(again))
	second, err := again(Options{Shortcuts: Shortcuts{Messages: true}, scrutiny: scrutiny{earlier: first}})
	if err != nil {
		return nil, err
	}
	if i := slices.IndexFunc(second.Findings, isFrozen); i >= 0 && !slices.ContainsFunc(first.Findings, isFrozen) {
		return &Unsteady{Divergence: sim.Divergence{Message: second.Findings[i].Detail}, Property: frozenProperty}, nil
	}
	u, err := compareRuns(first, second, again, closely)
	if u != nil {
		u.doubts = strings.Join(Suspected(second).Strings(), "\n  ")
		u.libraries = LibraryHint(second)
	}
	return u, err
}

func isFrozen(f Finding) bool { return f.Property == frozenProperty }

func compareRuns(first, second *Result, again func(Options) (*Result, error), closely bool) (_ *Unsteady, err error) {
	if second.Hash == first.Hash && second.Verdict() != first.Verdict() {
		return diverged(sim.Divergence{Message: fmt.Sprintf("the events are equal, but the verdict is %v, and was %v", second.Verdict(), first.Verdict())},
			"a checker, check or specification that keeps state between runs"), nil
	}
	same := second.Hash == first.Hash
	if changed := changedBetween(first, second); !same && changed != nil {
		return nil, fmt.Errorf("two runs of one plan differ, because real files have changed in between: %s; run it again", someFiles(changed))
	}
	if same && closely && first.Evidence().Memory { // the hash covers the payloads of guests
		same, err = fingerprintsAgree(first, again)
	}
	if same || err != nil {
		return nil, err
	}
	a, b, err := twice(again, Options{Fingerprint: first.Evidence().Memory, Records: true})
	if err != nil {
		return nil, err
	}
	if d := sim.Diverge(a.Trace, b.Trace); !d.Same && !first.Evidence().Memory {
		return diverged(d, inGuests), nil
	} else if !d.Same {
		return diverged(d, likely(&d)), nil
	}
	return diverged(sim.Diverge(first.Trace, a.Trace),
		"state that earlier runs left behind, in a global variable, a pool, a cache or a variable that the functions that build nodes share"), nil
}

// fingerprintsAgree compares payloads and views of two runs. Payloads that cannot be hashed make a run
// panic that did not: those are not compared.
func fingerprintsAgree(first *Result, again func(Options) (*Result, error)) (bool, error) {
	a, b, err := twice(again, Options{Fingerprint: true})
	if err != nil {
		return false, err
	}
	return panics(a) && !panics(first) || a.Hash == first.Hash && sim.Diverge(a.Trace, b.Trace).Same, nil
}

func twice(again func(Options) (*Result, error), opt Options) (a, b *Result, err error) {
	if a, err = again(opt); err == nil {
		b, err = again(opt)
	}
	return a, b, err
}

func panics(r *Result) bool {
	for _, f := range r.Findings {
		if f.Property == "panic" {
			return true
		}
	}
	return false
}

// likely guesses from the first records that differ why two runs in a row do.
func likely(d *sim.Divergence) string {
	const outside = "the wall clock, randomness outside env, a memory address or a global variable"
	a, b := d.A, d.B
	switch {
	case a == nil || b == nil || a.Kind != b.Kind || a.Node != b.Node:
		return "a decision that depends on map iteration order, goroutines, a select, " + outside
	case a.Peer != b.Peer || a.Type != b.Type:
		return "effects ordered by map iteration, goroutines or a select; or a choice based on " + outside
	case a.At != b.At || a.Due != b.Due:
		return "a duration that comes from " + outside
	}
	return "a value in a message or a view that comes from map iteration order, " + outside
}

// uncached has the programs of a run really run, as a record of them would hide that they do not repeat.
func uncached(again func(Options) (*Result, error)) func(Options) (*Result, error) {
	return func(opt Options) (*Result, error) {
		opt.Shortcuts.Uncached = true
		return again(opt)
	}
}
