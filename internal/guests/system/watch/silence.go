//go:build linux

package watch

import (
	"reflect"
	"strconv"
	"time"

	"distsim/internal/guests/system/hooks"
)

// shortestSilence is that of the event silent.
const shortestSilence = int64(250 * time.Millisecond)

// A caller is a server of a lab. It is silent while it has no open call.
type caller struct {
	number, open int
	since        int64 // its last call has returned
}

var (
	callers      []*caller          // by the number of the server, from 1
	callersByEnd map[string]*caller // likewise by the names of its peers
)

func addCaller(number int, ends []string) {
	c := &caller{number: number, since: hooks.Mono}
	callers = append(callers, c)
	if callersByEnd == nil {
		callersByEnd = map[string]*caller{}
	}
	for _, end := range ends {
		callersByEnd[end] = c
	}
}

// openCall takes the receiver and the other arguments of a call. It returns nil unless a server of a lab makes that.
func openCall(others []any) *caller {
	if callers == nil || len(others) == 0 {
		return nil
	}
	c := callersByEnd[endOf(reflect.ValueOf(others[0]))]
	if c != nil {
		reportSilence(c.number)
		c.open++
	}
	return c
}

func (c *caller) closeCall() {
	if c != nil {
		c.open, c.since = c.open-1, hooks.Mono
	}
}

// reportSilence precedes a server's call, its new term or role, and its stop.
func reportSilence(number int) {
	if number > len(callers) {
		return
	}
	if c := callers[number-1]; c.open == 0 && hooks.Mono-c.since >= shortestSilence {
		emit("silent", number, strconv.FormatInt((hooks.Mono-c.since)/int64(time.Microsecond), 10))
	}
}
