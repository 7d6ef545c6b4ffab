package evidence

import (
	"cmp"
	"strings"
	"time"
)

// An Allowance is what a search may still take, beside the time for its records; see package overrun.
type Allowance struct {
	Time time.Duration
	Heap uint64 // bytes by which the live heap may grow
}

// Kind tells the violations of one property apart: a history by its anomaly, and a panic or a failed check by the words
// of its detail, without numbers.
func (e *Evidence) Kind(property, detail string) string {
	if property != "panic" && property != "check" {
		return cmp.Or(e.OwnAnomaly, e.Anomaly)
	}
	return strings.Map(func(r rune) rune {
		if r >= '0' && r <= '9' {
			return -1
		}
		return r
	}, detail)
}
