package engine

import (
	"fmt"

	"distsim/cmd/simctl/internal/lesson"
)

// item grades a question of a lesson, or executes a directive.
func (e *Engine) item(file, source string, index int) (any, error) {
	if err := e.open(file, source); err != nil {
		return nil, err
	}
	if items := e.lesson.Items(); index >= 0 && index < len(items) {
		switch x := items[index].(type) {
		case *lesson.Question:
			return e.session.Grade(x)
		case lesson.Show:
			return e.session.Show(x)
		}
	}
	return nil, fmt.Errorf("%s: item %d is neither a question nor a directive", file, index)
}

// open makes a lesson the current one.
func (e *Engine) open(file, source string) error {
	if e.lesson != nil && e.lesson.Source == source {
		return nil
	}
	l, err := lesson.Parse(file, source)
	if err != nil {
		return err
	}
	session, err := l.Open(e.Scenarios)
	if err != nil {
		return err
	}
	session.Progress = e.Progress
	e.lesson, e.session = l, session
	return nil
}
