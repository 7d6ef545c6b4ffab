package experiment

import (
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"
)

// plotWidth is how many columns the longest bar has.
const plotWidth = 60

// A Plot draws the first measure of an experiment as bars on one scale.
type Plot struct {
	OfTime bool // its values are nanoseconds
	Bars   []Bar
}

// A Bar is one line of a plot.
type Bar struct {
	Row   string // the value of the setting
	Label string // what stands between that and the bar
	At    float64
	Never bool // it goes off the scale
	Text  string
}

func (p Plot) String() string {
	s, ok := p.scale()
	if !ok {
		return "no plot: no run has a value\n"
	}
	wide := 0
	for _, m := range p.Bars {
		wide = max(wide, len(m.Row))
	}
	var b strings.Builder
	for i, m := range p.Bars {
		if i > 0 && m.Row == p.Bars[i-1].Row {
			m.Row = ""
		}
		fmt.Fprintf(&b, "%*s  %s%s\n", wide, m.Row, m.Label, s.draw(m))
	}
	fmt.Fprintf(&b, "%*s  %s%s\n", wide, "", s.margin, s.axis())
	return b.String()
}

// scale is what bars are drawn on: spans of time by their logarithm, between two powers
// of ten nanoseconds, and other figures from nothing up.
type scale struct {
	log      bool
	from, to float64 // log₁₀, if log
	margin   string  // as wide as labels
}

// scale holds every bar that is not never; false: there is none.
func (p Plot) scale() (s scale, ok bool) {
	s = scale{log: p.OfTime, from: math.Inf(1), to: math.Inf(-1)}
	for _, m := range p.Bars {
		s.margin = strings.Repeat(" ", len(m.Label))
		if m.Never {
			continue
		}
		ok = true
		if s.log {
			at := max(m.At, 1)
			s.from = min(s.from, math.Floor(math.Log10(at)))
			s.to = max(s.to, math.Ceil(math.Log10(at+1)))
		} else {
			s.from, s.to = 0, max(s.to, roundNumber(m.At))
		}
	}
	return s, ok
}

// roundNumber is the least of 1, 2, 5, 10, 20, 50 … or 0.5, 0.2, 0.1 … that is not below
// x; for nothing it is 1.
func roundNumber(x float64) float64 {
	if x <= 0 {
		return 1
	}
	power := math.Pow(10, math.Floor(math.Log10(x)))
	for _, digit := range []float64{1, 2, 5} {
		if digit*power >= x {
			return digit * power
		}
	}
	return 10 * power
}

func (s scale) draw(m Bar) string {
	if m.Never {
		return strings.Repeat("#", plotWidth) + "> never"
	}
	if !s.log {
		return strings.Repeat("#", int(m.At/s.to*plotWidth)) + " " + m.Text
	}
	part := (math.Log10(max(m.At, 1)) - s.from) / (s.to - s.from)
	return strings.Repeat("#", max(1, int(part*plotWidth))) + " " + m.Text
}

// axis is the line under the bars, with its two ends.
func (s scale) axis() string {
	from, to, kind := "0", strconv.FormatFloat(s.to, 'f', -1, 64), ""
	if s.log {
		from, to, kind = time.Duration(math.Pow(10, s.from)).String(), time.Duration(math.Pow(10, s.to)).String(), " (logarithmic)"
	}
	return from + strings.Repeat("-", max(1, plotWidth-len(from)-len(to))) + to + kind
}
