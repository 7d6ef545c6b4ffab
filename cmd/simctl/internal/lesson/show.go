package lesson

import (
	"errors"
	"fmt"
	"strings"

	"distsim/internal/recording"
)

// show executes a directive.
func (s *Session) show(what, steps string) (*Exhibit, error) {
	switch word, rest, _ := strings.Cut(what, " "); word {
	case "story":
		return s.story(strings.TrimPrefix(rest, "with "), steps)
	case "why":
		why, err := s.first.Explain(s.about)
		return &Exhibit{Why: why}, err
	case "run":
		return s.other(strings.Fields(rest), steps)
	case "recording":
		return recorded(rest)
	case "measure":
		return s.measure(rest)
	case "hint":
		return &Exhibit{Hint: rest}, nil
	case "faults":
		return s.faults(), nil
	case "ask":
		says, _, err := s.ask(rest)
		return &Exhibit{Lines: []string{fmt.Sprintf("  %s: %s", rest, says)}}, err
	case "try":
		o, err := s.try(rest)
		return &Exhibit{Lines: []string{fmt.Sprintf("  %s: %v", rest, o)}}, err
	}
	return nil, fmt.Errorf("%q is not a directive; use story, why, faults, step, beside CHANGE, hint TEXT, ask QUESTION, try EXPERIMENT, run SCENARIO, recording NAME or measure NAME=A,B over 20 seeds", what)
}

// story tells the first run, or a changed one.
func (s *Session) story(changes, steps string) (*Exhibit, error) {
	b, run, err := s.single(changes)
	if err != nil {
		return nil, err
	}
	told, err := summary(run.Result, b.about, steps)
	if told == nil {
		return nil, errors.New("the run is inconclusive and has no summary; choose another seed")
	}
	return &Exhibit{Story: told, Run: new(b.Path), Stretch: stretchOf(run.Result, told)}, err
}

// recorded shows a stored run of a real system. It has no Run, since it cannot be repeated here.
func recorded(name string) (*Exhibit, error) {
	r, err := recording.Open(name)
	if err != nil {
		return nil, err
	}
	return &Exhibit{Lines: []string{"Recording of " + r.System}, Story: r.Story}, nil
}

// faults lists those of the first run, by the numbers that experiments give them.
func (s *Session) faults() *Exhibit {
	x := &Exhibit{}
	for i, f := range s.first.Plan().Faults {
		x.Lines = append(x.Lines, fmt.Sprintf("  fault %d  %v", i+1, f))
	}
	return x
}

// other shows the first seed with another scenario, or with other values: run NAME SET….
func (s *Session) other(words []string, steps string) (*Exhibit, error) {
	if len(words) == 0 {
		return nil, errors.New("want run SCENARIO")
	}
	b, run, err := s.single(otherScenario(words))
	if err != nil {
		return nil, err
	}
	told, err := summary(run.Result, "", steps)
	verdict := "FAIL"
	if told == nil {
		verdict = "inconclusive"
	} else if told.Property == "" {
		verdict = "PASS"
	}
	return &Exhibit{Lines: []string{strings.Join(words, " ") + ": " + verdict}, Story: told, Run: new(b.Path), Stretch: stretchOf(run.Result, told)}, err
}
