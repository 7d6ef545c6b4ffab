package recorded

import (
	"strconv"
	"time"
)

// stamp is the time field of an event.
type stamp struct {
	time float64
	line int // 0: there is none
}

func stampOf(e *event) stamp {
	if e.time.isNil() {
		return stamp{}
	}
	if isDigit(e.time[0]) {
		if t, err := strconv.Atoi(string(e.time)); err == nil { // much faster
			return stamp{float64(t), e.at.line}
		}
	}
	if t, err := strconv.ParseFloat(e.time.text(), 64); err == nil {
		return stamp{t, e.at.line}
	}
	if t, err := time.Parse(time.RFC3339Nano, e.time.text()); err == nil {
		return stamp{float64(t.UnixNano()), e.at.line}
	}
	return stamp{}
}

// clock notices that the lines of a file are not in the order of time, which is the order that is
// checked. Jepsen's threads read the time just before they append a line, so its times do go back
// a little. They never show that an operation ended before a line that precedes its invocation,
// and they do not go back by much of the whole run.
type clock struct {
	earliest, latest stamp
	from, to         stamp // the longest step back
}

func (c *clock) tick(s stamp) {
	if s.line == 0 {
		return
	}
	if c.earliest.line == 0 || s.time < c.earliest.time {
		c.earliest = s
	}
	if c.latest.line == 0 || s.time > c.latest.time {
		c.latest = s
	}
	if c.latest.time-s.time > c.from.time-c.to.time {
		c.from, c.to = c.latest, s
	}
}

// wentBack reports a step back of more than a quarter of the whole history.
func (c *clock) wentBack() bool {
	return c.from.time-c.to.time > max((c.latest.time-c.earliest.time)/4, c.to.slack(time.Second))
}

// slack is d for a date, and 0 for a time whose unit is unknown. Several programs may append to one file: some round their
// dates to milliseconds, and any may be held up between reading the clock and writing.
func (s stamp) slack(d time.Duration) float64 {
	const year2001 = 1e18 // in nanoseconds
	if s.time < year2001 {
		return 0
	}
	return float64(d)
}

const outOfOrder = "the time goes back: this line is earlier than line %d. Sort the lines by time, or remove the times if the order of the lines is right"
