package lesson

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"distsim/scenarios"
)

// Student reads and answers.
type Student struct {
	In       *bufio.Reader
	Out      io.Writer
	Width    int  // of lines; 0: any
	Ask      bool // print a prompt
	Before   Result
	Progress func(Result) error // called after each question and at the end; may be nil

	// Screen returns the size of the terminal, to show a screen at a time. If it is nil, only questions read from In.
	Screen func() (columns, rows int)

	page *pager
}

// Result is how far a student came in a lesson.
type Result struct {
	Questions int  `json:"questions"`
	Right     int  `json:"right"` // at the first try
	Done      bool `json:"done"`  // to its end

	// Answers has the letters that the student tried in a browser, with a comma between questions: "ba,c".
	// A question has none if it was answered in a terminal, or before version 2 of the state.
	Answers string `json:"answers,omitempty"`
}

// Play takes a student through a lesson. It ends early where the answers do. What was answered Before is not
// asked again.
func (l *Lesson) Play(all []*scenarios.Scenario, s *Student) (Result, error) {
	var done Result
	session, err := l.Open(all)
	if err != nil {
		return done, err
	}
	s.page = &pager{in: s.In, out: s.Out, size: s.Screen}
	err = s.play(session, &done)
	if errors.Is(err, io.EOF) {
		return done, nil
	}
	return done, err
}

// play returns io.EOF if the student leaves early.
func (s *Student) play(session *Session, done *Result) error {
	fmt.Fprintf(s.page, "%s\n", strings.ToUpper(session.lesson.Title))
	for _, part := range session.lesson.Parts {
		if err := s.part(session, part, done); err != nil {
			return err
		}
	}
	done.Done = true
	fmt.Fprintf(s.page, "\nDone. %d of %d answers were right on the first try.\n", done.Right, done.Questions)
	if err := s.report(*done); err != nil {
		return err
	}
	return s.page.flush()
}

func (s *Student) part(session *Session, part Part, done *Result) error {
	if part.Title != "" {
		fmt.Fprintf(s.page, "\n── %s ──\n", part.Title)
	}
	for _, item := range part.Items {
		if show, ok := item.(Show); ok && strings.HasPrefix(show.What, "hint ") {
			continue
		}
		flush := s.page.flush
		if done.Questions < s.Before.Questions {
			flush = s.page.skip
		}
		fmt.Fprintln(s.page)
		if err := s.item(session, item, done); err != nil {
			return err
		}
		if text, ok := item.(Text); ok && strings.HasSuffix(string(text), ":") {
			continue // it stays with what it introduces
		}
		if err := flush(); err != nil {
			return err
		}
	}
	return nil
}

func (s *Student) report(r Result) error {
	if s.Progress == nil {
		return nil
	}
	return s.Progress(r)
}

func (s *Student) item(session *Session, item Item, done *Result) error {
	switch x := item.(type) {
	case Text:
		s.say(string(x))
	case Code:
		fmt.Fprintf(s.page, "    %s\n", strings.ReplaceAll(string(x), "\n", "\n    "))
	case Show:
		exhibit, err := session.Show(x)
		if err != nil {
			return err
		}
		return exhibit.WriteText(s.page, s.Width)
	case *Question:
		graded, err := session.Grade(x)
		if err != nil {
			return err
		}
		return s.question(x, session.lesson.Mode, graded, done)
	}
	return nil
}

// question asks one, or repeats the answer that was given before.
func (s *Student) question(q *Question, mode Mode, graded []Feedback, done *Result) error {
	if q.Text != "" {
		s.say(q.Text)
	}
	s.list(q.Choices)
	if done.Questions < s.Before.Questions {
		if mode == Pretest {
			fmt.Fprintln(s.page, "Already answered.")
		} else {
			fmt.Fprintf(s.page, "Already answered; the right answer is %c.\n", 'a'+rightOne(graded))
		}
		if done.Questions++; done.Questions == s.Before.Questions {
			done.Right = s.Before.Right
		}
		return nil
	}
	first, err := s.answer(q, mode, graded)
	if err != nil {
		return err
	}
	done.Questions++
	if first {
		done.Right++
	}
	return s.report(*done)
}

// answer reads as many answers as the mode allows, and reports whether the first one was right.
func (s *Student) answer(q *Question, mode Mode, graded []Feedback) (first bool, err error) {
	for first = true; ; first = false {
		i, err := s.choice(q.Choices)
		switch right := rightOne(graded); {
		case err != nil:
			return false, err
		case mode == Pretest:
			return i == right, nil
		case i == right:
			s.say("Right. " + graded[i].Text)
			return first, nil
		case mode == Posttest:
			s.say(fmt.Sprintf("Wrong: the answer is %c. %s", 'a'+right, graded[right].Text))
			return false, nil
		}
		s.say("Wrong. " + graded[i].Text + " Try again.")
	}
}

// choice reads an answer: its letter or its text. The error is io.EOF at the end of the input.
func (s *Student) choice(all []Choice) (int, error) {
	prompt := ""
	if s.Ask {
		prompt = "your answer: "
	}
	for {
		if err := s.page.flush(); err != nil {
			return 0, err
		}
		line, err := s.page.read(prompt)
		byText := slices.IndexFunc(all, func(c Choice) bool { return plain(c.Text) == plain(line) })
		switch {
		case err != nil:
			return 0, err
		case len(line) == 1 && line[0] >= 'a' && int(line[0]-'a') < len(all):
			return int(line[0] - 'a'), nil
		case byText >= 0 && line != "":
			return byText, nil
		case s.page.quits(line):
			return 0, io.EOF
		case line == "?" || line == "help":
			s.say("If you are not sure, guess. The choices are:")
			s.list(all)
		}
		s.say(fmt.Sprintf("Type a letter from a to %c, or the answer itself. Ctrl-C quits.", 'a'+len(all)-1))
	}
}

func (s *Student) list(all []Choice) {
	for i, c := range all {
		s.hang(fmt.Sprintf("  %c) ", 'a'+i), c.Text)
	}
}

// say wraps each line of a text.
func (s *Student) say(text string) {
	for line := range strings.SplitSeq(text, "\n") {
		marker := lineMarker.FindString(line)
		s.hang(marker, line[len(marker):])
	}
}

// hang wraps a text behind a label, and below itself.
func (s *Student) hang(label, text string) {
	margin := len([]rune(label))
	fmt.Fprint(s.page, label)
	at := margin
	for word := range strings.FieldsSeq(unmarked(text)) {
		n := len([]rune(word))
		switch {
		case at == margin:
		case s.Width > 0 && at+1+n > s.Width:
			fmt.Fprintf(s.page, "\n%*s", margin, "")
			at = margin
		default:
			fmt.Fprint(s.page, " ")
			at++
		}
		fmt.Fprint(s.page, word)
		at += n
	}
	fmt.Fprintln(s.page)
}
