package lesson

import (
	"slices"
	"strings"

	"distsim/cmd/simctl/internal/whatif"
	"distsim/internal/run"
	"distsim/sim"
)

// Evidence is where a student can see why an answer is right or wrong.
type Evidence struct {
	Run   *whatif.Path `json:"run,omitempty"`   // nil if there were many
	About string       `json:"about,omitempty"` // the property
	AtNS  *sim.Time    `json:"at_ns,omitempty"` // the instant that the question is about; nil: none

	// Shared is how many of Run's changes make the run to compare it with, which the lesson has shown above the
	// question. nil: there is none.
	Shared *int `json:"shared,omitempty"`

	hash uint64 // of Run's trace
}

// evidence is the run of an experiment, at its violation if it has one.
func (e experiment) evidence(r *run.Result) Evidence {
	x := Evidence{Run: new(e.Path), About: e.about, hash: r.Hash}
	if told := storyOf(r, e.about); told != nil && told.Property != "" && told.Property == e.about && len(told.Steps) > 0 {
		x.AtNS = new(sim.Time(told.Steps[len(told.Steps)-1].AtNS))
	}
	return x
}

// evidenceFor is the run at the instant of a query.
func (e experiment) evidenceFor(r *run.Result, query, rest string) Evidence {
	if query == "holds" && rest != "" && rest != "everything" {
		e.about = rest
	}
	x := e.evidence(r)
	_, instant, _ := strings.CutLast(" "+rest, " ")
	if at, err := readInstant(instant); err == nil {
		x.AtNS = &at
	}
	for _, o := range r.Operations {
		if query == "answer" && o.ID.String() == rest && o.ReturnedAt > 0 {
			x.AtNS = new(sim.Time(o.ReturnedAt))
		}
	}
	return x
}

// violatesFirst reports whether the lesson's first run violates a property.
func (s *Session) violatesFirst(property string) bool {
	first, err := s.first.Run()
	return err == nil && slices.ContainsFunc(first.Result.Findings, func(f run.Finding) bool { return f.Property == property && f.Verdict.Broken() })
}

// shared finds the longest run above a question of which another is a changed version, and returns how many changes it has.
func (s *Session) shared(x Evidence, q *Question) (n *int) {
	changed := x.Run
	first, err := s.first.Run()
	if changed == nil || err != nil || x.hash == first.Result.Hash { // as when a run without faults loses its faults
		return nil
	}
	for _, shown := range s.shownBefore(q) {
		begins := len(shown) <= len(changed.Changes) && slices.Equal(shown, changed.Changes[:len(shown)])
		if begins && (n == nil || len(shown) > *n) {
			n = new(len(shown))
		}
	}
	if n != nil && *n == len(changed.Changes) { // it is that run
		return nil
	}
	return n
}

// shownBefore has the changes of each run that the lesson shows above a question.
func (s *Session) shownBefore(q *Question) (all [][]string) {
	for _, item := range s.lesson.Items() {
		if above, ok := item.(*Question); ok && above == q {
			break
		}
		show, _ := item.(Show)
		switch word, rest, _ := strings.Cut(show.What, " "); word {
		case "story":
			all = append(all, s.changesOf(strings.TrimPrefix(rest, "with ")))
		case "run":
			all = append(all, s.changesOf(otherScenario(strings.Fields(rest))))
		}
		if show.beside != "" {
			all = append(all, s.changesOf(show.beside))
		}
	}
	return all
}

// changesOf are those in the path of the first run with further changes.
func (s *Session) changesOf(changes string) []string {
	all := slices.Clone(s.first.Path.Changes)
	for _, change := range splitChanges(changes) {
		if words := strings.Fields(change); len(words) > 0 && words[0] != "about" {
			all = append(all, strings.Join(words, " "))
		}
	}
	return all
}

// otherScenario is the change of `run SCENARIO NAME=VALUE`.
func otherScenario(words []string) string { return "scenario " + strings.Join(words, ", set ") }
