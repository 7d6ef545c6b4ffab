package wallclock

import (
	"strconv"
	"strings"
	"time"

	"distsim/internal/lazyregexp"
	"distsim/sim"
)

// nanoseconds matches a number as long as a Unix time in nanoseconds.
var nanoseconds = lazyregexp.New(`\b\d{18,19}\b`)

// plausible is how far from the start of the run a number still counts as a time. About 1 in 2,000 random int64s does.
const plausible = 30 * 24 * time.Hour

// In replaces the wall-clock values in a text by times of day. It does not round, so different values stay different.
// The texts of guests are left as they are.
func (c *Clocks) In(text string) string {
	if c.verbatim || !hasLongNumber(text) {
		return text
	}
	return nanoseconds.ReplaceAllStringFunc(text, func(digits string) string {
		ns, err := strconv.ParseInt(digits, 10, 64)
		t := time.Unix(0, ns)
		if err != nil || t.Sub(c.start).Abs() > plausible {
			return digits
		}
		return c.format(t)
	})
}

// hasLongNumber spares most texts the regular expression.
func hasLongNumber(text string) bool {
	digits := 0
	for i := 0; i < len(text) && digits < 18; i++ {
		digits++
		if text[i] < '0' || text[i] > '9' {
			digits = 0
		}
	}
	return digits == 18
}

// format prints a time in UTC, with its date if it is far from the start of the run.
func (c *Clocks) format(t time.Time) string {
	layout := "15:04:05.000"
	if t.Nanosecond()%million != 0 {
		layout += "000000"
	}
	if t.Sub(c.start).Abs() >= 12*time.Hour {
		layout = "2006-01-02T" + layout
	}
	return t.UTC().Format(layout)
}

// True prints what an exact clock reads at an instant, to the millisecond.
func (c *Clocks) True(at sim.Time) string {
	return c.Describe(Reading{Wall: c.start.Add(time.Duration(at))})
}

// Describe prints a reading to the millisecond: "00:00:00.271 (31.2ms ahead, 1% fast)".
func (c *Clocks) Describe(r Reading) string {
	text := c.format(r.Wall.Truncate(time.Millisecond))
	if r.Exact() {
		return text
	}
	var remarks []string
	switch {
	case r.Skew > 0:
		remarks = append(remarks, rounded(r.Skew)+" ahead")
	case r.Skew < 0:
		remarks = append(remarks, rounded(-r.Skew)+" behind")
	}
	if r.PPM != 0 {
		remarks = append(remarks, r.Rate())
	}
	return text + " (" + strings.Join(remarks, ", ") + ")"
}

// Label is the error of a clock for a picture: "+31.2ms", or "1% fast" if it is not off yet; "" if it is exact.
func (r Reading) Label() string {
	switch {
	case r.Skew > 0:
		return "+" + rounded(r.Skew)
	case r.Skew < 0:
		return rounded(r.Skew)
	case r.PPM != 0:
		return r.Rate()
	}
	return ""
}

// Rate says how fast a clock runs: "5% slow".
func (r Reading) Rate() string {
	ppm := max(r.PPM, -r.PPM)
	if ppm > 10_000 { // above one percent, a tenth is exact enough
		ppm = (ppm + 500) / 1000 * 1000
	}
	percent := strconv.FormatFloat(float64(ppm)/(million/100), 'f', -1, 64)
	switch {
	case r.PPM == -million:
		return "stopped"
	case r.PPM == 0:
		return "at the true rate"
	case r.PPM < 0:
		return percent + "% slow"
	}
	return percent + "% fast"
}

// rounded prints a duration to three digits, or to the second.
func rounded(d time.Duration) string {
	unit := time.Nanosecond
	for unit < time.Second && d.Abs() >= 1000*unit {
		unit *= 10
	}
	return d.Round(unit).String()
}
