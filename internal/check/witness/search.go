package witness

import (
	"errors"
	"iter"
	"maps"
	"slices"
	"time"

	"distsim/checker"
	"distsim/internal/check/falsified"
	"distsim/internal/misuse"
	"distsim/sim/history"
)

// A Search looks for the witnesses of one run.
type Search struct {
	History []history.Op // in the order of invocation
	Judge   func([]history.Op) ([]checker.Result, error)

	// Results are the checker's verdicts on History, none of which is a violation.
	Results []checker.Result

	// Restarts are the records of the trace at which servers have restarted.
	Restarts []uint64

	// Known is what earlier runs have found, and this one need not look for. It may be nil.
	Known *Record

	// Asserted, if set, reports whether the checker has failed a Go test since the last call.
	Asserted func() bool

	// OfFile says that the history was read from a file. It has no restarts, and its races are not sought. Its checker
	// reports a violation only by a result, and may take the initial state from the first answer.
	OfFile bool

	*original
	record *Record
	sought []string // the properties that need a witness
	asked  bool
	hung   bool
}

// How many cuts or answers of each sort are tried in one run.
const (
	mostSingles = 6
	mostOthers  = 3
)

// shortHistory is the length of the beginning that is tried first, so that a long history is seldom checked again in full.
const shortHistory = 1000

// Run adds to a record what it finds.
func (s *Search) Run(record *Record) {
	s.record = record
	s.Known = New().Plus(s.Known)
	s.noteProperties()
	onlyIncidental := len(s.Results) > 0 && !slices.ContainsFunc(s.Results, func(r checker.Result) bool { return !r.Evidence.Incidental })
	if history.Count(s.History).OK > 0 && !onlyIncidental { // otherwise the test has a better message, or its checker looks at the world
		record.Checker = max(record.Checker, Missing)
	}
	if len(s.sought) == 0 {
		return
	}
	s.original = originalOf(s.History)
	if len(s.History) > 2*shortHistory && len(s.rejections(slices.Clone(s.History[:shortHistory]))) == 0 {
		s.search(s.History[:shortHistory])
	}
	s.search(s.History)
	for _, name := range s.sought {
		if record.Is(name, Found) && !s.isIncidental(name) {
			record.Checker = Found
		}
	}
	if s.asked && !s.hung {
		s.ask(slices.Clone(s.History)) // a checker that remembers its latest history is left with the true one
	}
}

func (s *Search) isIncidental(property string) bool {
	return slices.ContainsFunc(s.Results, func(r checker.Result) bool { return r.Property == property && r.Evidence.Incidental })
}

func (s *Search) noteProperties() {
	results := s.Results
	if len(results) == 0 {
		results = []checker.Result{{Property: Anonymous, Verdict: checker.Holds}}
	}
	for _, r := range results {
		switch {
		case r.Vacuous:
			s.record.Raise(r.Property, Idle)
		case r.Witnessed:
			s.record.Raise(r.Property, Found)
			if !r.Evidence.Incidental {
				s.record.Checker = Found
			}
		case !slices.Contains(s.sought, r.Property):
			s.record.Raise(r.Property, max(Missing, s.Known.Properties[r.Property]))
			s.sought = append(s.sought, r.Property)
		}
	}
}

func (s *Search) search(h []history.Op) {
	r := s.record
	r.Order = max(r.Order, s.Known.Order, Missing)
	r.Races = max(r.Races, s.Known.Races, Missing)
	r.Restart = max(r.Restart, s.Known.Restart, Missing)
	if s.hasAll() && (s.OfFile || r.Order == Found && r.Races == Found && (r.Restart == Found || r.Restarted == 0)) {
		return
	}
	s.original = originalOf(h)
	s.spellCalls()
	s.seekProperties()
	if !s.OfFile {
		s.seek(&r.Order, s.across(s.halves()))
		s.seekRaces()
		s.seekRestart()
	}
}

// hasAll reports whether each property has a witness.
func (s *Search) hasAll() bool {
	return !slices.ContainsFunc(s.sought, func(name string) bool { return !s.record.Is(name, Found) })
}

// halves are cuts in time: in the middle, and before the last answer.
func (s *Search) halves() []cut {
	if len(s.ok) < 2 {
		return nil
	}
	middle, last := s.ok[len(s.ok)/2], s.ok[len(s.ok)-1]
	return []cut{s.before(s.ops[middle].Invoked), s.before(s.ops[last].Invoked)}
}

// across yields the falsified histories of some cuts. Some may be nil.
func (s *Search) across(cuts []cut) iter.Seq[[]history.Op] {
	return func(yield func([]history.Op) bool) {
		for _, in := range cuts {
			if s.divides(in) && !(yield(s.failed(in)) && yield(s.repeated(in)) && yield(s.without(in))) {
				return
			}
		}
	}
}

// seek sets a status to Found if the checker sees a violation in one of some falsified histories.
func (s *Search) seek(status *Status, histories iter.Seq[[]history.Op]) {
	if *status == Found {
		return
	}
	for h := range histories {
		if slices.Contains(slices.Collect(maps.Values(s.rejections(h))), checker.Violated) {
			*status = Found
			return
		}
	}
}

// seekRaces also lets a refused request succeed, since a refusal is all that a rival may see of the holder of a lock.
func (s *Search) seekRaces() {
	cuts := spread(s.racers(), mostOthers)
	s.seek(&s.record.Races, s.across(cuts))
	s.seek(&s.record.Races, func(yield func([]history.Op) bool) {
		for _, in := range cuts {
			if !yield(s.granted(in)) {
				return
			}
		}
	})
}

func (s *Search) seekRestart() {
	var cuts []cut
	for _, restart := range s.Restarts {
		if in := s.before(restart); s.divides(in) {
			cuts = append(cuts, in)
		}
	}
	s.seek(&s.record.Restart, s.across(spread(cuts, mostOthers)))
}

func (s *Search) seekProperties() {
	violated := false // by some falsified history so far
	// try reports whether the search must go on after a falsified history.
	try := func(h []history.Op) (more bool) {
		for name, verdict := range s.rejections(h) {
			s.record.Raise(name, Found)
			violated = violated || verdict == checker.Violated
		}
		return !s.hasAll()
	}
	if s.hasAll() {
		return
	}
	cuts := s.halves()
	for _, op := range spread(s.ok, mostSingles) {
		cuts = append(cuts, func(i int) bool { return i == op })
	}
	for h := range s.across(cuts) {
		more := try(h)
		s.record.Dependent = s.record.Dependent || violated
		if !more {
			return
		}
	}
	if try(s.exchanged()) && try(s.scaled(1, 1000)) && try(s.scaled(1000, 1)) {
		s.alterAnswers()
		s.commitAborted()
	}
}

// raiseUnlessAlso takes a falsified history as a witness of the properties that it lacks, and that a control has.
// The control may be nil.
func (s *Search) raiseUnlessAlso(h, control []history.Op) {
	rejected := s.rejections(h)
	if len(rejected) > 0 {
		for name := range s.rejections(control) {
			delete(rejected, name)
		}
	}
	for name := range rejected {
		s.record.Raise(name, Found)
	}
}

// alterAnswers tries wrong answers. A checker may reject one because that request can have only one answer, as a read
// of a register that is never written. So it counts only if the answer varies, or is accepted without the other operations.
// The latter needs another request before it, since a checker may take the initial state from the first answer.
func (s *Search) alterAnswers() {
	for _, op := range spread(s.ok, mostSingles) {
		varies := s.varies(op)
		if !varies && (s.OfFile || !s.followsAnother(op)) {
			continue
		}
		for _, answer := range altered(s.ops[op].Output) {
			h := slices.Clone(s.ops)
			h[op].Output = answer
			var alone []history.Op
			if !varies {
				alone = []history.Op{h[op]}
			}
			s.raiseUnlessAlso(h, alone)
			if s.hasAll() {
				return
			}
		}
	}
}

// rejections are the properties that a falsified history does not have, with their verdicts. A checker that stops at a
// violation, or reports one in any other way than by a result, rejects all that it does not say to hold.
// A search that has used up its small budget counts as a violation, since an easy history would have been decided.
func (s *Search) rejections(h []history.Op) map[string]checker.Verdict {
	if h == nil {
		return nil
	}
	falsified.Mark(h)
	results, objects := s.ask(h)
	if objects && len(s.Results) > 0 && !s.hung && history.Count(h).Failed > history.Count(s.ops).Failed {
		return nil // a checker with results may only be surprised that an operation can fail
	}
	rejected, spoken := map[string]checker.Verdict{}, map[string]bool{}
	for _, r := range results {
		spoken[r.Property] = true
		if r.CanRetry() && r.Steps > 0 { // a merged result can always be retried
			r.Verdict = checker.Violated
		}
		if r.Verdict.Broken() && !s.declares(r.Property) {
			rejected[r.Property] = checker.Combine(r.Verdict, rejected[r.Property])
		}
	}
	if !objects && len(rejected) == 0 {
		return nil
	}
	maps.DeleteFunc(rejected, func(name string, _ checker.Verdict) bool { return !slices.Contains(s.sought, name) })
	for _, name := range s.sought {
		if objects || !spoken[name] {
			rejected[name] = checker.Violated
		}
	}
	return rejected
}

// declares reports whether the checker has declared a witness for a property.
func (s *Search) declares(property string) bool {
	return slices.ContainsFunc(s.Results, func(r checker.Result) bool { return r.Property == property && r.Witnessed })
}

// patience is for how long a checker may take over a falsified history. After that it is abandoned, and taken at its word.
const patience = 20 * time.Second

// ask calls the checker in a goroutine of its own, which t.Fatal may end. It reports whether the checker has objected
// in another way than by a result.
func (s *Search) ask(h []history.Op) (results []checker.Result, objects bool) {
	if s.hung {
		return nil, true
	}
	s.asked = true
	type answer struct {
		results []checker.Result
		objects bool
	}
	answered := make(chan answer, 1)
	go func() {
		a := answer{objects: true}
		defer func() {
			_ = recover()
			answered <- a
		}()
		results, err := s.Judge(h)
		a = answer{results, err != nil && !isUnreadable(err)}
	}()
	select {
	case a := <-answered:
		asserted := s.Asserted != nil && s.Asserted()
		return a.results, asserted || a.objects && !s.OfFile
	case <-time.After(patience):
		s.hung = true
		s.record.Unasked = "it took too long over a falsified history"
		return nil, true
	}
}

// isUnreadable reports whether an error of a checker says that it cannot read a history, which is no objection.
func isUnreadable(err error) bool {
	return errors.As(err, new(misuse.Workload)) || errors.As(err, new(misuse.Foreign)) || errors.As(err, new(misuse.Malformed))
}
