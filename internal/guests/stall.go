package guests

import (
	"strings"
	"time"
)

// A Stall delays the goroutines of a guest at some source lines. Several machines may share one.
type Stall struct {
	Lines  []string      // as in faults.Stall; nil: a sample
	OneIn  int64         // the sample has one line in so many
	Sample uint64        // selects them
	By     time.Duration // the longest delay; 0: until the other goroutines wait
	Always bool          // at every visit of a line, and for all of By

	Atomics bool // it may select atomic operations and go statements

	// Delayed is called whenever a goroutine is delayed, with the full name of the line.
	Delayed func(line string)
}

// SiteOf is the part of a stall's line that selects it: "kvd.Put+5" of "kvd.Put+5 at example.com/kvd/store.go:41",
// and all of "store.go:41".
func SiteOf(line string) string {
	site, _, _ := strings.Cut(line, " at ")
	if !strings.Contains(site, "+") || strings.Contains(site, "/") {
		return line
	}
	return site
}

// CutSuffix divides a site into a place, and "@atomic", "@go" or "".
func CutSuffix(site string) (place, suffix string) {
	for _, suffix := range []string{"@atomic", "@go"} {
		if place, ok := strings.CutSuffix(site, suffix); ok {
			return place, suffix
		}
	}
	return site, ""
}

// HasSuffix reports whether a stall's line names atomic operations or a go statement.
func HasSuffix(line string) bool {
	_, suffix := CutSuffix(SiteOf(line))
	return suffix != ""
}

// IsCall reports whether a stall's line names a native program and a system call, as in postgres:fsync or postgres:*.
func IsCall(line string) bool {
	colon := strings.LastIndexByte(line, ':')
	if colon < 1 || strings.ContainsAny(line, "/\x00") || strings.HasSuffix(line[:colon], ".go") {
		return false
	}
	call := line[colon+1:]
	return call == "*" || call >= "a" && strings.Trim(call, "abcdefghijklmnopqrstuvwxyz0123456789_") == ""
}
