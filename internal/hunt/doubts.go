package hunt

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"distsim/internal/advice"
	"distsim/internal/check/witness"
	"distsim/internal/doubt"
	"distsim/internal/report/cause"
	"distsim/internal/run"
	"distsim/internal/text/english"
)

// Many doubts depend on which seeds have run. So that no verdict is left to chance, the runs of a hunt only raise such a
// doubt. A sample of fixed seeds then decides it: the doubt stands if those seeds raise it too.

// SampleSize is how many seeds the sample has. Runs of guests are longer, and cost far more.
func (s *Sweep) SampleSize() uint64 {
	if s.Coverage.Guests {
		return 10
	}
	return 100
}

// Doubts is the verdict on all reasons to distrust a pass.
func (s *Sweep) Doubts() doubt.Verdict {
	if s.Failed {
		return doubt.Verdict{Notes: s.Coverage.Remarks()}
	}
	all := s.raised(run.Suspects)
	for i, d := range all {
		if sampled, ok := s.Proven.Find(d); ok && d.Name.Kind().Basis == doubt.Share { // its figures are the evidence
			all[i] = sampled
		}
	}
	v := doubt.Judge(all, s.Tallies.accepting(s.Coverage.Accepted), s.proves)
	if v.Class() >= doubt.Mistake { // the hunt may have ended too early to say anything about coverage
		v.Notes = v.Notes.Only(func(d doubt.Doubt) bool { return d.Name.Kind().Class == doubt.Scope })
	}
	return v
}

// Mistakes are the errors of the set-up that some runs have shown, and that further ones cannot undo.
func (s *Session) Mistakes(c *run.Coverage) doubt.Verdict {
	sofar := Sweep{Drawn: s.Drawn, Replay: true}
	mistakes := c.Doubts.Only(func(d doubt.Doubt) bool { return d.Name.Kind().Class == doubt.Mistake })
	return doubt.Judge(mistakes, s.Known.accepting(c.Accepted), sofar.proves)
}

// accepting adds the doubt about a changed message to some accepted ones, if that is a known violation.
func (k Known) accepting(names doubt.Accepted) doubt.Accepted {
	if slices.ContainsFunc(k, func(t cause.Tally) bool { return strings.HasPrefix(t.Name, "frozen") }) {
		return names.With(string(doubt.SharedMessage))
	}
	return names
}

// raised lists the doubts that the runs raise. One seed, and a system that is meant to fail, say nothing about coverage.
func (s *Sweep) raised(bar run.Bar) doubt.List {
	c := &s.Coverage
	all := c.Remarks()
	if s.Expected {
		all = c.Raised()
	} else if !s.Replay && !s.Calm {
		all = c.AllDoubts(bar)
	}
	if (s.Checker || c.NeedsOperations) && c.Runs > 0 && c.Operations == 0 && !s.Expected && !s.Replay {
		d := doubt.New(doubt.NoOperations, advice.RecordOperations.For(c.Audience), "no operation was recorded")
		all.Add(d.With(" in %s, so the checker had nothing to check", english.Plural(c.Runs, "run")))
	}
	for _, d := range c.Missing() {
		all.Add(d.Doubt())
	}
	for i := range s.Tallies {
		if t := &s.Tallies[i]; t.State == cause.Passes && t.Count > 0 {
			all.Add(otherCause(t))
		}
	}
	all.Add(s.More...)
	return all
}

// otherCause is the doubt about a known cause that seeds have, and that its own plan has no more.
func otherCause(t *cause.Tally) doubt.Doubt {
	remedy := fmt.Sprintf("remove the entry from %s, and look at the failure; if it is the same bug, give the entry the new plan", cause.FileName)
	d := doubt.New(doubt.OtherCause, remedy, "seeds fail with the known cause %q, but its plan %s passes now, so this may be another bug", t.Name, filepath.Base(t.Plan))
	return d.With(" (seed %s)", cause.FirstSeeds(t.Seeds, t.Count))
}

// proves reports whether a doubt that depends on the seeds has enough evidence.
func (s *Sweep) proves(d doubt.Doubt) bool {
	if _, sampled := s.Proven.Find(d); sampled || d.Name.Kind().Basis == doubt.Seen && !s.Drawn {
		return true
	}
	isPlain := d.Name == doubt.NoSuccess || d.Name == doubt.NoOperations || d.Name == doubt.MissingCoverage
	_, dispelled := s.Dispelled.Find(d)
	return isPlain && !dispelled && !s.Replay && (s.needsNoSample() || s.Coverage.Matrix != nil) // whose seeds take minutes
}

// needsNoSample reports whether further seeds are impossible, or could add nothing.
func (s *Sweep) needsNoSample() bool { return s.Final || s.Calm || s.Expected }

// Open lists the doubts that the sample must decide.
func (s *Sweep) Open() doubt.List {
	if s.Replay || s.Interrupted || s.needsNoSample() || s.Verdict() < Doubted {
		return nil
	}
	return s.Doubts().Notes.Only(func(d doubt.Doubt) bool {
		cutShort := d.Name == doubt.NoFaults && s.Coverage.Matrix != nil // the summary names the cells that a limit has left
		return d.Name.Kind().Class != doubt.Scope && !cutShort
	})
}

// Confirms returns those of some open doubts that the runs of a sample have raised. It reports whether more seeds could
// change that.
func (s *Sweep) Confirms(open doubt.List) (proven doubt.List, more bool) {
	all := s.raised(run.Proves)
	for _, d := range s.Coverage.Open() {
		all.Add(d.Doubt())
	}
	for _, d := range open {
		sampled, raised := all.Find(d)
		if raised {
			proven.Add(sampled)
		}
		switch d.Name.Kind().Basis {
		case doubt.Seen:
			more = more || !raised
		case doubt.Absence:
			more = more || raised || s.mayYetShow(d)
		default:
			more = true
		}
	}
	return proven, more
}

// mayYetShow reports whether a sample that does not raise a doubt of absence may only have had too few runs for that.
func (s *Sweep) mayYetShow(d doubt.Doubt) bool {
	c := &s.Coverage
	return c.Outcomes == nil || c.Outcomes.OK == 0 && (c.Operations > 0 || c.NeedsOperations) || d.Name == doubt.NoSuccess || d.Name == doubt.UnusedChoice ||
		d.Name == doubt.CannotFail && (c.Witnesses == nil || c.Witnesses.Checker != witness.Found)
}

// IsVacuous reports whether a doubt says that no operation has shown anything.
func IsVacuous(d doubt.Doubt) bool { return d.Name == doubt.NoSuccess || d.Name == doubt.NoOperations }

// WhyVacuous is such a doubt that stands, in one line; "" if there is none.
func (s *Sweep) WhyVacuous() string {
	standing := s.Doubts().Standing
	if i := slices.IndexFunc(standing, IsVacuous); i >= 0 {
		return standing[i].String()
	}
	return ""
}
