//go:build linux && amd64 && !distsim_guest

package tracer

import "syscall"

// callLimit exceeds the number of every system call.
const callLimit = 512

// A topic is a part of the table in calls.go, and of the manual's list.
type topic struct {
	name  string
	calls []systemCall
}

// A systemCall is one line of that table.
type systemCall struct {
	number          int
	route           route
	stalls          bool
	native, goGuest support
}

// A stall can delay the calls with which threads and processes affect each other, or other nodes.
// Saved plans depend on which those are.
const mayStall, noStall = true, false

// A route says who answers a call of a native program.
type route struct {
	forwards bool                  // the system layer does
	shapes   string                // of its arguments then; see forward
	wrap     func(handler) handler // does the tracer's part of such a call; nil: it has none
	handler  handler               // otherwise; nil: the real Linux
	refusal  errno                 // if that handler always fails
}

// Neither of these shapes passes an argument. They differ in the log of SIM_STRACE.
const (
	noArguments = " " // the call has none, and the log shows none
	unread      = ""  // the system layer ignores them, and the log shows them as numbers
)

// layer passes a call to the system layer, through at most one wrapper.
func layer(shapes string, wrapper ...func(handler) handler) route {
	r := route{forwards: true, shapes: shapes}
	if len(wrapper) > 0 {
		r.wrap = wrapper[0]
	}
	return r
}

// own has a handler of the tracer answer a call.
func own(h handler) route { return route{handler: h} }

// returns answers a call with a constant.
func returns(result int64) route { return own(func(*thread, args) int64 { return result }) }

// fails refuses a call without a report, because Linux may do the same, and programs then do without it.
func fails(e errno) route {
	r := returns(failure(e))
	r.refusal = e
	return r
}

// realLinux is for the calls that the seccomp filter lets through. The tracer never sees them.
var realLinux route

// A level says how much of a call's manual page holds in a guest.
type level int

const (
	levelSimulated level = iota
	levelPartly
	levelNoEffect // it succeeds, and does nothing
	levelRefused  // it always fails
)

// support is what the manual says about a call, for one kind of guest. Only tests and readers use it.
type support struct {
	level    level
	note     string // for levelPartly and levelNoEffect
	errno    errno  // for levelRefused
	reported bool   // the trace names the refusal
}

var (
	simulated = support{level: levelSimulated}
	absent    = support{level: levelRefused, errno: syscall.ENOSYS, reported: true} // it has no handler
)

func partly(note string) support   { return support{level: levelPartly, note: note} }
func noEffect(note string) support { return support{level: levelNoEffect, note: note} }
func refused(e errno) support      { return support{level: levelRefused, errno: e} }
func reported(e errno) support     { return support{level: levelRefused, errno: e, reported: true} }

// An entry is what serve needs of a call.
type entry struct {
	handler handler // nil: the call is not simulated
	shapes  string
	stalls  bool
}

// initTable indexes the calls by number.
func (k *tracer) initTable() {
	for _, topic := range systemCalls() {
		for _, c := range topic.calls {
			k.table[c.number] = entry{c.handler(), c.route.shapes, c.stalls}
		}
	}
}

func (c systemCall) handler() handler {
	r := c.route
	if !r.forwards {
		return r.handler
	}
	h := forward(c.number, r.shapes)
	if r.wrap != nil {
		h = r.wrap(h)
	}
	return h
}

// entryOf takes any number that a program has put into its register.
func (k *tracer) entryOf(number uint64) entry {
	if number >= callLimit {
		return entry{}
	}
	return k.table[number]
}
