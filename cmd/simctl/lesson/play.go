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
}

// Result is how far a student came in a lesson.
type Result struct {
	Questions int  `json:"questions"`
	Right     int  `json:"right"` // at the first try
	Done      bool `json:"done"`  // to its end
}

// Play takes a student through a lesson. It ends early where the answers do. What was answered Before is not
// asked again.
func (l *Lesson) Play(all []*scenarios.Scenario, s *Student) (Result, error) {
	var done Result
	session, err := l.Open(all)
	if err != nil {
		return done, err
	}
	fmt.Fprintf(s.Out, "%s\n", strings.ToUpper(l.Title))
	for _, part := range l.Parts {
		if part.Title != "" {
			fmt.Fprintf(s.Out, "\n── %s ──\n", part.Title)
		}
		for _, item := range part.Items {
			if show, ok := item.(Show); ok && strings.HasPrefix(show.What, "hint ") {
				continue
			}
			fmt.Fprintln(s.Out)
			goOn, err := s.item(session, item, &done)
			if err != nil || !goOn {
				return done, err
			}
		}
	}
	done.Done = true
	fmt.Fprintf(s.Out, "\nDone. %d of %d answers were right on the first try.\n", done.Right, done.Questions)
	return done, s.report(done)
}

func (s *Student) report(r Result) error {
	if s.Progress == nil {
		return nil
	}
	return s.Progress(r)
}

func (s *Student) item(session *Session, item Item, done *Result) (goOn bool, err error) {
	switch x := item.(type) {
	case Text:
		s.say(string(x))
	case Code:
		fmt.Fprintf(s.Out, "    %s\n", strings.ReplaceAll(string(x), "\n", "\n    "))
	case Show:
		exhibit, err := session.Show(x)
		if err != nil {
			return false, err
		}
		return true, exhibit.WriteText(s.Out, s.Width)
	case *Question:
		graded, err := session.Grade(x)
		if err != nil {
			return false, err
		}
		return s.question(x, session.lesson.Mode, graded, done)
	}
	return true, nil
}

// question asks one, or repeats the answer that was given before.
func (s *Student) question(q *Question, mode Mode, graded []Feedback, done *Result) (goOn bool, err error) {
	if q.Text != "" {
		s.say(q.Text)
	}
	s.list(q.Choices)
	if done.Questions < s.Before.Questions {
		if mode == Pretest {
			fmt.Fprintln(s.Out, "Already answered.")
		} else {
			fmt.Fprintf(s.Out, "Already answered; the right answer is %c.\n", 'a'+rightOne(graded))
		}
		if done.Questions++; done.Questions == s.Before.Questions {
			done.Right = s.Before.Right
		}
		return true, nil
	}
	first, err := s.answer(q, mode, graded)
	if errors.Is(err, io.EOF) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	done.Questions++
	if first {
		done.Right++
	}
	return true, s.report(*done)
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
	for {
		if s.Ask {
			fmt.Fprint(s.Out, "your answer: ")
		}
		typed, err := s.In.ReadSlice('\n')
		line := strings.ToLower(strings.Trim(strings.TrimSpace(string(typed)), ")"))
		byText := slices.IndexFunc(all, func(c Choice) bool { return plain(c.Text) == plain(line) })
		switch {
		case errors.Is(err, bufio.ErrBufferFull):
			return 0, fmt.Errorf("cannot read the answers: a line is longer than %d bytes; type one letter", len(typed))
		case err != nil && line == "":
			fmt.Fprintln(s.Out)
			return 0, io.EOF
		case len(line) == 1 && line[0] >= 'a' && int(line[0]-'a') < len(all):
			return int(line[0] - 'a'), nil
		case byText >= 0 && line != "":
			return byText, nil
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
	fmt.Fprint(s.Out, label)
	at := margin
	for word := range strings.FieldsSeq(unmarked(text)) {
		n := len([]rune(word))
		switch {
		case at == margin:
		case s.Width > 0 && at+1+n > s.Width:
			fmt.Fprintf(s.Out, "\n%*s", margin, "")
			at = margin
		default:
			fmt.Fprint(s.Out, " ")
			at++
		}
		fmt.Fprint(s.Out, word)
		at += n
	}
	fmt.Fprintln(s.Out)
}
