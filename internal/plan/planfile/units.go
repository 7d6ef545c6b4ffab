package planfile

import (
	"fmt"
	"strings"
	"time"

	"distsim/internal/lazyregexp"
)

// loneM is an M that may be minutes, or something else.
var loneM = lazyregexp.New(`\dM([^sSiI]|$)`)

// timeText is a duration or distribution as it is read: without spaces, units in lower case.
func timeText(s string) string {
	if loneM.MatchString(s) {
		return s
	}
	return bare(s)
}

// units turns other spellings of durations into ours.
var units = strings.NewReplacer("milliseconds", "ms", "millisecond", "ms", "millis", "ms", "msecs", "ms", "msec", "ms",
	"microseconds", "us", "microsecond", "us", "micros", "us", "usec", "us",
	"seconds", "s", "second", "s", "secs", "s", "sec", "s", "minutes", "m", "minute", "m", "mins", "m", "min", "m",
	"hours", "h", "hour", "h", "hrs", "h", "hr", "h", ",", ".", "−", "-", "–", "-")

// meant is a hint to the duration that was probably meant, or "".
func meant(s string) string {
	text := units.Replace(bare(strings.TrimRight(s, ",;")))
	if _, err := time.ParseDuration(text); err != nil {
		return ""
	}
	return fmt.Sprintf(": did you mean %s?", text)
}

// thousands is a number whose digits are in groups.
var thousands = lazyregexp.New(`^-?\d{1,3}([,_'. ]\d{3})+$`)

// grouped is a hint to the number that was probably meant, or "".
func grouped(s string) string {
	if !thousands.MatchString(s) {
		return ""
	}
	return fmt.Sprintf(": did you mean %s?", strings.NewReplacer(",", "", "_", "", "'", "", ".", "", " ", "").Replace(s))
}
