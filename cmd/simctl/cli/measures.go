package cli

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"distsim/internal/hunt/engine"
	"distsim/internal/text/english"
)

// measuredText is a figure of one run.
func measuredText(m engine.Measured) string {
	switch {
	case m.Quotient != nil:
		if value, ok := m.Quotient.Float(); ok {
			return fmt.Sprintf("%s (%d/%d)", engine.Decimals(value), m.Num, m.Den)
		}
	case m.Sampled != nil:
		if m.Samples > 0 {
			return fmt.Sprintf("p50 %s, p99 %s, max %s of %s", engine.Figure(m.Unit, m.P50), engine.Figure(m.Unit, m.P99), engine.Figure(m.Unit, m.Max),
				english.Plural(uint64(m.Samples), "sample"))
		}
	case m.Counted != nil:
		if v := m.Counted.Value; v != nil {
			return strconv.FormatInt(*v, 10)
		}
	case m.Took.Value != nil:
		return engine.Span(time.Duration(*m.Took.Value))
	}
	return engine.Never
}

// showMeasures prints how measures are spread over the runs. Where there are others
// than one span of time a run, it shows means and how many samples there are, too.
func (a *app) showMeasures(rep *engine.HuntReport) {
	head := []any{"measure", "runs", "never", "p50", "p99", "max"}
	more := slices.ContainsFunc(rep.Measures, func(m engine.Spread) bool {
		return m.Unit != engine.OfTime || m.Samples != nil
	})
	if more {
		head = append(head, "mean", "samples")
	}
	t := a.sheet(head...)
	for i := range rep.Measures {
		m := &rep.Measures[i]
		row := []any{printable(m.Name), m.Runs, m.Never, "-", "-", "-"}
		if _, ranked := m.Ranks(); ranked {
			for j, text := range engine.ColumnsOf(m) {
				row[3+j] = text
			}
		}
		if more {
			row = append(row, engine.MeanText(m), samplesText(m))
		}
		t.row(row...)
	}
	a.out.printf("%s\n", t)
}

func samplesText(m *engine.Spread) string {
	if m.Samples == nil {
		return "-"
	}
	return strconv.FormatInt(*m.Samples, 10)
}
