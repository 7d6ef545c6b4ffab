package lesson

import (
	"fmt"
	"slices"

	"distsim/cmd/simctl/internal/whatif"
	"distsim/internal/hunt/engine"
	"distsim/scenarios"
)

// Session executes the runs of a lesson, for a terminal or a browser alike. Its errors name file and line.
type Session struct {
	// Progress is told how many runs of an experiment over many seeds are done; it may be nil.
	Progress func(done, of int)

	lesson *Lesson
	about  string         // the property
	seeded *whatif.Branch // without the changes in the settings
	first  *whatif.Branch
	tried  map[string]Outcome // by changes: lessons ask, and then show
}

// Open executes the lesson's first run.
func (l *Lesson) Open(all []*scenarios.Scenario) (*Session, error) {
	seeded, err := whatif.Start(all, whatif.Origin{Scenario: l.Scenario, Seed: l.Seed, Set: l.Set})
	if err != nil {
		return nil, l.at(l.line, err)
	}
	first, err := l.applyChanges(seeded)
	if err != nil {
		return nil, err
	}
	run, err := first.Run()
	if err != nil {
		return nil, l.at(l.line, err)
	}
	s := &Session{lesson: l, about: l.About, seeded: seeded, first: first, tried: map[string]Outcome{}}
	var names []string
	for _, p := range run.Report.Properties {
		names = append(names, p.Name)
		if s.about == "" && p.IsViolated() {
			s.about = p.Name
		}
	}
	if s.about != "" && !slices.Contains(names, s.about) {
		return nil, l.at(l.line, fmt.Errorf("about: %s has no property %q%s", l.Scenario, s.about, engine.Suggest(s.about, names)))
	}
	return s, nil
}

func (l *Lesson) applyChanges(b *whatif.Branch) (_ *whatif.Branch, err error) {
	for _, c := range l.changes {
		for _, command := range splitChanges(c.text) {
			b, err = b.With(command)
			if err != nil {
				return nil, l.at(c.line, err)
			}
		}
	}
	return b, nil
}

// Grade is what the runs say about each answer to a question. Exactly one is right.
func (s *Session) Grade(q *Question) ([]Feedback, error) {
	all, err := s.judge(q)
	if err != nil {
		return nil, s.lesson.at(q.Line, err)
	}
	return all, nil
}

// Show executes what a directive asks for.
func (s *Session) Show(directive Show) (*Exhibit, error) {
	x, err := s.show(directive.What, directive.steps)
	if err == nil && directive.beside != "" {
		x.Beside, err = s.story(directive.beside, directive.besideSteps)
	}
	if err != nil {
		return nil, s.lesson.at(directive.Line, err)
	}
	return x, nil
}

// Check executes the whole lesson without a student, and returns its first error.
func (l *Lesson) Check(all []*scenarios.Scenario) error {
	s, err := l.Open(all)
	for _, item := range l.Items() {
		if err != nil {
			break
		}
		switch x := item.(type) {
		case Show:
			_, err = s.Show(x)
		case *Question:
			_, err = s.Grade(x)
		}
	}
	return err
}

// Items are those of all parts, in order.
func (l *Lesson) Items() []Item {
	var all []Item
	for _, part := range l.Parts {
		all = append(all, part.Items...)
	}
	return all
}
