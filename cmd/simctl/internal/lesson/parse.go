package lesson

import (
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"distsim/internal/text/textfile"
)

// Lesson is a file, read.
type Lesson struct {
	Name     string // of the file, without folder and .md
	File     string // as it was named
	Title    string
	Teaches  string // in a few words
	Minutes  int
	Scenario string
	Seed     uint64
	Set      []string // NAME=VALUE
	About    string   // the property that it is about; "": the first that is violated
	Mode     Mode
	Parts    []Part
	Source   string  // the file's text, in UTF-8
	Images   []Image // after ReadImages

	line    int      // that names the scenario
	changes []change // that make the first run from the seed's
}

// change is a setting with what-if commands.
type change struct {
	text string
	line int
}

// Mode says how questions are asked.
type Mode string

// The modes of a lesson.
const (
	Practice Mode = ""         // the student tries until the answer is right
	Pretest  Mode = "pretest"  // one try; only the score is told, so the test can be taken again
	Posttest Mode = "posttest" // one try, then the right answer
)

// Part is a heading and what comes below it.
type Part struct {
	Title string
	Items []Item
}

// Item is a Text, a Code, a *Question or a Show.
type Item interface{ item() }

// Text is a paragraph. Each list item and quotation in it has a line of its own, which begins
// with "- ", "1. " or "> ", after two spaces for each level of nesting.
type Text string

// Code is shown line by line.
type Code string

// Show is a directive: something of the run to look at.
type Show struct {
	What string
	Line int

	steps string // the step lines below it, each with its line break

	beside      string // the changes of a second run, which is shown next to it
	besideSteps string
}

// Question has one right answer, which a run gives.
type Question struct {
	Text    string // "": the heading asks
	Line    int
	Choices []Choice
	Truth   string // how a run is asked; "": the choices are experiments
}

// Choice is one answer.
type Choice struct {
	Text string
	Try  string // an experiment; "": the text is compared with what the run says
	Why  string // what to say about it; may be empty
}

func (Text) item()      {}
func (Code) item()      {}
func (Show) item()      {}
func (*Question) item() {}

// Parse reads a lesson. Errors name file and line.
func Parse(file, text string) (*Lesson, error) {
	p := &parser{lesson: &Lesson{Name: strings.TrimSuffix(filepath.Base(file), ".md"), File: file, Seed: 1, line: 1}}
	decoded, err := textfile.Decode([]byte(text))
	if bad, ok := errors.AsType[*textfile.Error](err); ok {
		return nil, p.lesson.at(bad.Line, errors.New(bad.Problem))
	}
	text = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\u00a0", " ").Replace(string(decoded))
	p.lesson.Source = text
	for i, line := range strings.Split(text, "\n") {
		if err := p.line(line, i+1); err != nil {
			return nil, p.lesson.at(i+1, err)
		}
	}
	p.end()
	switch l := p.lesson; {
	case p.fence != "":
		return nil, l.at(strings.Count(text, "\n")+1, fmt.Errorf("the code block is not closed; end it with %s", p.fence))
	case p.comment != 0:
		return nil, l.at(p.comment, errors.New("the comment is not closed; end it with -->"))
	case l.Title == "":
		return nil, l.at(1, errors.New("there is no title; begin with # TITLE"))
	case l.Scenario == "":
		return nil, l.at(2, errors.New("no scenario; below the title write > minutes: 8, scenario: split-brain, seed: 1"))
	}
	return p.lesson, p.lesson.check()
}

// at says where in the file an error is.
func (l *Lesson) at(line int, err error) error { return fmt.Errorf("%s:%d: %w", l.File, line, err) }

// check makes sure that each question can be answered.
func (l *Lesson) check() error {
	for _, part := range l.Parts {
		for _, item := range part.Items {
			if q, ok := item.(*Question); ok {
				if err := q.check(); err != nil {
					return l.at(q.Line, err)
				}
			}
		}
	}
	return nil
}

func (q *Question) check() error {
	if n := len(q.Choices); n < 2 || n > 9 {
		return fmt.Errorf("%d answers; want 2 to 9", n)
	}
	for _, c := range q.Choices {
		switch {
		case q.Truth == "" && c.Try == "":
			return fmt.Errorf("cannot grade %q; put an experiment after each answer, or a line such as `holds` below the list", c.Text)
		case q.Truth != "" && c.Try != "":
			return fmt.Errorf("%q has an experiment, but the question is graded by `%s`; remove one of them", c.Text, q.Truth)
		}
	}
	return nil
}
