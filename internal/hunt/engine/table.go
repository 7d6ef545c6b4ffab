package engine

import (
	"context"
	"strconv"
	"time"

	"distsim/faults"
	"distsim/internal/hunt/experiment"
)

// Never is the text of a measure without a value.
const Never = "never"

// Table presents an experiment. verdict words that of a row. It is not part of the API.
func (r *VaryReport) Table(verdict func(*HuntReport) string) *experiment.Table {
	first := &r.Rows[0].Spread
	t := &experiment.Table{Version: experiment.Version, Param: r.Param, Measures: r.Measures, Heading: heading(r), Failed: r.Exit() != 0}
	t.Plot.OfTime = first.Unit == OfTime
	for _, row := range r.Rows {
		t.Rows = append(t.Rows, append(cells(row, len(ColumnsOf(first)), r.Tails), verdict(row.Hunt)))
		if row.Hunt.Ran > 0 {
			t.Plot.Bars = append(t.Plot.Bars, barsOf(row.Value, &row.Spread)...)
		}
	}
	return t
}

// barsOf are p50 and p99, or the value of a ratio.
func barsOf(row string, m *Spread) []experiment.Bar {
	if t, ok := m.Ranks(); ok {
		return []experiment.Bar{
			{Row: row, Label: "p50 ", At: float64(t.P50), Never: t.P50 < 0, Text: Figure(m.Unit, t.P50)},
			{Row: row, Label: "p99 ", At: float64(t.P99), Never: t.P99 < 0, Text: Figure(m.Unit, t.P99)},
		}
	}
	value, ok := m.Mean()
	return []experiment.Bar{{Row: row, At: value, Never: !ok, Text: MeanText(m)}}
}

// AsExperiment is for a Go test of the scenario. It is not part of the API.
func (s *Scenario) AsExperiment() experiment.Runner {
	if s.Vary == nil {
		return experiment.Runner{}
	}
	return experiment.Runner{Param: s.Vary.Param, Run: func(params []faults.Param, from uint64) (*experiment.Table, error) {
		var given []Value
		for _, p := range params {
			given = append(given, Value{p.Name, p.Value})
		}
		r, err := s.Experiment(context.Background(), given, from, 1, nil)
		if err != nil {
			return nil, err
		}
		return r.Table(func(h *HuntReport) string {
			if h.Exit() == 0 {
				return "PASS"
			}
			return h.Sweep().Verdict().Word()
		}), nil
	}}
}

// Figure is a value of a measure in its unit; below zero: never.
func Figure(unit Unit, v int64) string {
	switch {
	case v < 0:
		return Never
	case unit == OfCount:
		return strconv.FormatInt(v, 10)
	default:
		return Span(time.Duration(v))
	}
}

// Span is a span of time to a tenth of a millisecond, and below ten milliseconds to a
// microsecond.
func Span(d time.Duration) string {
	if d < 10*time.Millisecond {
		return d.Round(time.Microsecond).String()
	}
	return d.Round(100 * time.Microsecond).String()
}

// Decimals is a mean or a ratio.
func Decimals(x float64) string { return strconv.FormatFloat(x, 'f', 2, 64) }

// MeanText is the mean of a measure, or what a ratio is.
func MeanText(m *Spread) string {
	switch x, ok := m.Mean(); {
	case !ok:
		return Never
	case m.Unit == OfTime:
		return Span(time.Duration(x))
	default:
		return Decimals(x)
	}
}

// ColumnsOf are the figures of a measure over many runs: its ranks, or what a ratio is.
func ColumnsOf(m *Spread) []string {
	t, ranked := m.Ranks()
	switch {
	case m.Runs == 0:
		return []string{"-", "-", "-"}
	case ranked:
		return []string{Figure(m.Unit, t.P50), Figure(m.Unit, t.P99), Figure(m.Unit, t.Max)}
	default:
		return []string{MeanText(m)}
	}
}

// heading names the columns of an experiment. The first measure has all its ranks, the
// others their p50; a ratio is one figure.
func heading(r *VaryReport) []string {
	first := r.Rows[0]
	out := []string{r.Param, "runs", "never"}
	_, ranked := first.Ranks()
	switch {
	case !ranked:
		out = append(out, first.Name)
	case len(first.Others) == 0:
		out = append(out, "p50", "p99", "max")
	default:
		out = append(out, first.Name+" p50", "p99", "max")
	}
	for _, m := range first.Others {
		name := m.Name
		_, ranked := m.Ranks()
		if ranked {
			name += " p50"
		}
		out = append(out, name)
		if ranked && r.Tails {
			out = append(out, "p99")
		}
	}
	for _, v := range first.Beside {
		out = append(out, v.Name)
	}
	return append(out, "verdict")
}

// cells are a row of an experiment, under a heading with so many columns for the first
// measure.
func cells(row VaryRow, columns int, tails bool) []string {
	out := []string{row.Value, strconv.Itoa(row.Runs), strconv.Itoa(row.Never)}
	out = append(out, ColumnsOf(&row.Spread)[:columns]...)
	for i := range row.Others {
		ranks := ColumnsOf(&row.Others[i])
		out = append(out, ranks[0])
		if _, ranked := row.Others[i].Ranks(); ranked && tails {
			out = append(out, ranks[1])
		}
	}
	for _, v := range row.Beside {
		out = append(out, v.Text)
	}
	return out
}
