package lesson

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Feedback is what the runs say about one answer.
type Feedback struct {
	Right bool   `json:"right"`
	Text  string `json:"text"` // may be empty; of a wrong answer it does not quote the right one
	Evidence
}

// rightOne is the index of the right answer, or -1.
func rightOne(all []Feedback) int {
	return slices.IndexFunc(all, func(f Feedback) bool { return f.Right })
}

// judge asks the runs. A question must have one right answer.
func (s *Session) judge(q *Question) ([]Feedback, error) {
	by := s.compare
	if q.Truth == "" {
		by = s.experiments
	}
	all := make([]Feedback, len(q.Choices))
	if err := by(all, q); err != nil {
		return nil, err
	}
	first := rightOne(all)
	for i, c := range q.Choices {
		if all[i].Right && i != first {
			return nil, fmt.Errorf("%q and %q are both right", q.Choices[first].Text, c.Text)
		}
		all[i].Text = strings.TrimSpace(all[i].Text + " " + c.Why)
		all[i].Shared = s.shared(all[i].Evidence, q)
	}
	return all, nil
}

// compare finds the answer that equals what the run says; after about, the one that is nearest to it.
func (s *Session) compare(all []Feedback, q *Question) error {
	truth, about := strings.CutPrefix(q.Truth, "about ")
	says, evidence, err := s.ask(truth)
	if err != nil {
		return err
	}
	for i, c := range q.Choices {
		all[i].Right = plain(c.Text) == plain(says)
	}
	if about {
		if err := nearest(all, q, says); err != nil {
			return err
		}
	}
	right := rightOne(all)
	if right < 0 {
		return fmt.Errorf("no answer is right; the result of the run is %s%s", says, dashHint(q))
	}
	source := "run"
	if evidence.Run == nil {
		source = "runs"
	}
	all[right].Text, all[right].Evidence = "Result of the "+source+": "+says+".", evidence
	return nil
}

// dashHint helps where a hyphen was taken for part of an answer.
func dashHint(q *Question) string {
	if slices.ContainsFunc(q.Choices, func(c Choice) bool { return strings.Contains(c.Text, " - ") }) {
		return "; if a dash begins an explanation, use the same kind of dash in all answers"
	}
	return ""
}

// experiments run one for each answer.
func (s *Session) experiments(all []Feedback, q *Question) error {
	for i, c := range q.Choices {
		o, err := s.try(c.Try)
		if err != nil {
			return fmt.Errorf("%q: %w", c.Text, err)
		}
		all[i] = Feedback{Right: o.Broken == 0, Text: fmt.Sprintf("With this change, %v.", o), Evidence: o.Evidence}
	}
	if rightOne(all) < 0 {
		return errors.New("no answer is right: the property is violated with each of them")
	}
	return nil
}

// nearest finds the answer whose ratio to what the run says is nearest to 1.
func nearest(all []Feedback, q *Question, text string) error {
	says, err := amount(text)
	if err != nil {
		return err
	}
	best := math.Inf(1)
	for i, c := range q.Choices {
		n, err := amount(c.Text)
		if err != nil {
			return err
		}
		if far := math.Abs(math.Log((n + 1e-9) / (says + 1e-9))); far <= best {
			if far < best {
				clear(all)
			}
			best, all[i].Right = far, true
		}
	}
	return nil
}

// amount reads 12, 0.5 or 30ms.
func amount(text string) (float64, error) {
	text = plain(text)
	if d, err := time.ParseDuration(text); err == nil {
		return d.Seconds(), nil
	}
	n, err := strconv.ParseFloat(text, 64)
	if err != nil || math.IsNaN(n) || math.IsInf(n, 0) || n < 0 {
		return 0, fmt.Errorf("%q is neither a number nor a time such as 30ms", text)
	}
	return n, nil
}

// plain compares answers without quotes and case.
func plain(text string) string {
	numbers := map[string]string{"none": "0", "one": "1", "two": "2", "three": "3", "four": "4", "five": "5"}
	text = strings.ToLower(strings.Trim(unmarked(strings.TrimSpace(text)), "\"“”`."))
	if n, ok := numbers[text]; ok {
		return n
	}
	return text
}
