package guesttrace

import (
	"fmt"
	"path"
	"strconv"
	"time"

	"distsim/internal/guests"
	"distsim/internal/lazyregexp"
	"distsim/sim"
)

// A Delay is what a stall does to one goroutine. The trace has it as a log line of the node.
type Delay struct {
	Goroutine int64
	Folder    string        // of the line, as guests.ShortLine has it: kvd/
	Line      string        // store.go:41, or postgres:fsync for a thread of a native program
	For       time.Duration // 0: until the other goroutines are blocked
}

// Noun is the word for what is delayed.
func (d Delay) Noun() string {
	if guests.IsCall(d.Line) {
		return "thread"
	}
	return "goroutine"
}

// Place is the line with its package.
func (d Delay) Place() string { return d.Folder + d.Line }

// String is the log line.
func (d Delay) String() string {
	if d.For == 0 {
		return fmt.Sprintf("%s %d stalls at %s until the others are blocked", d.Noun(), d.Goroutine, d.Place())
	}
	return fmt.Sprintf("%s %d stalls at %s for %v", d.Noun(), d.Goroutine, d.Place(), d.For)
}

var delayText = lazyregexp.New(`^(?:goroutine|thread) (\d+) stalls at (.+:\w+) (?:for (\S+)|until the others are blocked)$`)

// DelayOf reads the log line, and reports whether a record is one.
func DelayOf(r *sim.Record) (d Delay, ok bool) {
	if r.Kind != sim.KindLog {
		return d, false
	}
	m := delayText.FindStringSubmatch(r.Text)
	if m == nil {
		return d, false
	}
	d.Folder, d.Line = path.Split(m[2])
	d.Goroutine, _ = strconv.ParseInt(m[1], 10, 64)
	d.For, _ = time.ParseDuration(m[3]) // 0 for none
	return d, true
}
