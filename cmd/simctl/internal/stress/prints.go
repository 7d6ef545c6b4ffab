package stress

// Prints take no part in the schedule, so a failing seed still fails when the user adds some. That hides a bug with only
// a print between two accesses, so some seeds run again with prints as scheduling points.

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"sync"

	"distsim/cmd/simctl/internal/stress/sites"
	"distsim/internal/guests/suite"
)

// The values of Stalls.Prints.
const (
	PrintsFree  = "free"  // a print takes no time, stall or random number
	PrintsStall = "stall" // it is like any other use of a lock or a file
)

// NamesByText reports whether one of the lines has a name that only PrintsFree knows.
func (s Stalls) NamesByText() bool { return slices.ContainsFunc(s.Lines, sites.IsName) }

// sitesOf implements suite.Process.Sites.
func (p *Package) sitesOf(file string) []string {
	once, _ := p.sites.LoadOrStore(file, sync.OnceValue(func() []string {
		src, _ := os.ReadFile(file) // without a file, as after a //line directive, the lines keep their usual names
		return sites.Names(src)
	}))
	return once.(func() []string)()
}

// prints is the value of Stalls.Prints that repeats an attempt.
func (a Attempt) prints() string {
	if a.Test.traced { // its writes are system calls like any other
		return PrintsStall
	}
	if a.PrintsStall {
		return PrintsStall
	}
	return PrintsFree
}

// addSummary takes nil for a run that has sent none.
func (o *Outcome) addSummary(s *suite.Summary) {
	if s != nil {
		o.Schedule = fmt.Sprintf("%08x", uint32(s.Schedule^s.Schedule>>32))
		o.summary = *s
	}
}

// repeatsWithPrints selects about one seed in eight. Half of them stall at all lines, and the others take the samples in turn.
func repeatsWithPrints(seed uint64) bool { return seed%16 == 8 || seed%13 == 0 }

// A printFailure is a seed that fails only with PrintsStall.
type printFailure struct{ passed, failed *Outcome }

// stallAtPrints repeats a run with PrintsStall, if it has printed and passed, and its seed is selected.
func (s *Sweep) stallAtPrints(t *tally, passed *Outcome) error {
	stalls := s.Stalls
	if stalls.Prints != "" || stalls.NamesByText() || passed.Kind != "" || !passed.summary.Printed || !repeatsWithPrints(passed.Seed) {
		return nil
	}
	stalls.Prints = PrintsStall
	t.pkg.further.prints.Add(1)
	o, err := t.pkg.reuse(stalls.Attempt(passed.Test, passed.Seed), false)
	if err == nil {
		o.knownNotes = passed.Notes
	}
	o, err = t.pkg.judged(o, err)
	if err != nil || o.Kind == "" {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	t.atPrints = append(t.atPrints, printFailure{passed, o})
	slices.SortFunc(t.atPrints, func(a, b printFailure) int { return cmp.Compare(a.failed.Seed, b.failed.Seed) })
	t.atPrints = t.atPrints[:min(len(t.atPrints), listedSeeds)]
	s.stopped = s.stopped || t.pkg.FailFast
	return nil
}

// addPrintFailures enters those runs in place of the ones that passed. It leaves a test alone that fails anyway, so
// that its failing seeds do not depend on what it prints.
func (t *tally) addPrintFailures() {
	if len(failures([]*tally{t})) > 0 {
		return
	}
	for _, f := range t.atPrints {
		t.withdraw(f.passed)
		t.add(f.failed)
	}
}

// withdraw takes a run that has passed out of the counts.
func (t *tally) withdraw(o *Outcome) {
	for _, part := range o.judgements() {
		x := t.tallyOf(part)
		if x == nil {
			continue
		}
		x.runs--
		if part.Skipped {
			x.skipped--
		} else if part.Unmatched {
			x.unmatched--
		}
		for name, result := range part.results {
			x.ends[memberResult{name, result}]--
		}
	}
}
