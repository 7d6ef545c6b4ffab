package lesson

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"distsim/internal/hunt/engine"
)

// measure is what is run many times: spread=0s,20ms over 20 seeds, and after a colon the figures that are
// taken; without any the runs that break the promise are counted. scenario=A,B compares scenarios.
type measure struct {
	name    string
	values  []string
	seeds   int
	figures []string
}

func readMeasure(text string) (m measure, err error) {
	text, figures, more := strings.Cut(text, ": ")
	if more {
		m.figures = strings.Split(figures, ", ")
	}
	values, over, _ := strings.Cut(text, " over ")
	name, list, ok := strings.Cut(values, "=")
	m.name, m.values = name, strings.Split(strings.ReplaceAll(list, ", ", ","), ",")
	if !ok || over == "" {
		return m, fmt.Errorf("want NAME=A,B over 20 seeds, not %q", text)
	}
	m.seeds, err = readSeeds(over)
	return m, err
}

// with is the experiment with one value.
func (m measure) with(value string) string {
	if m.name == "scenario" {
		return fmt.Sprintf("scenario %s, over %d seeds", value, m.seeds)
	}
	return fmt.Sprintf("set %s=%s, over %d seeds", m.name, value, m.seeds)
}

// measure executes one.
func (s *Session) measure(text string) (*Exhibit, error) {
	m, err := readMeasure(text)
	if err != nil {
		return nil, err
	}
	t, row := &Table{Head: append([]string{m.name}, m.figures...)}, s.figures
	if m.figures == nil {
		t.Head, row = append(t.Head, "failing runs"), s.failures
	}
	for _, value := range m.values {
		r, err := row(m, value)
		if err != nil {
			return nil, err
		}
		t.Rows = append(t.Rows, r)
	}
	return &Exhibit{Table: t}, nil
}

// failures counts the runs with one value that break the promise.
func (s *Session) failures(m measure, value string) (Row, error) {
	o, err := s.try(m.with(value))
	return Row{Cells: []string{value}, Broken: o.Broken, Of: o.Of}, err
}

// figures is what the scenario measures with one value.
func (s *Session) figures(m measure, value string) (Row, error) {
	row := Row{Cells: []string{value}}
	e, err := s.changed(m.with(value))
	if err != nil {
		return row, err
	}
	spreads, err := e.hunt()
	if err != nil {
		return row, err
	}
	for _, name := range m.figures {
		at := slices.IndexFunc(spreads, func(s engine.Spread) bool { return s.Name == name })
		if at < 0 {
			return row, fmt.Errorf("%s does not measure %q", e.Scenario.Name, name)
		}
		row.Cells = append(row.Cells, middle(&spreads[at]))
	}
	return row, nil
}

// middle is the median of a measure, or what a ratio is.
func middle(s *engine.Spread) string {
	ranks, ranked := s.Ranks()
	switch {
	case !ranked:
		x, _ := s.Mean()
		return decimal(x)
	case s.Unit == engine.OfCount:
		return strconv.FormatInt(ranks.P50, 10)
	default:
		return span(ranks.P50)
	}
}
