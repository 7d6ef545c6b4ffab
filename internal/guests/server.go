package guests

import "time"

// A Server is a Node as the checks of recovery see it.
type Server interface {
	// OpenCalls lists the HTTP requests of clients that it has neither answered nor closed, the oldest first. Only those
	// count that have arrived under Account.KeepsCalls.
	OpenCalls() []Call

	// ReleaseCalls tells it of the connections that clients have closed, and forgets their calls.
	ReleaseCalls()

	// Wake has it set its timer anew, if that is late.
	Wake()
}

// A HealthChecked is a Node that may have a health check.
type HealthChecked interface {
	// CheckHealth starts one try of the check, and must be called between steps. It returns nil if the node has no check.
	// The result is filled in as the world runs on. It is never done if the node ends first.
	CheckHealth() *Health
}

// Health is the result of one try of a health check.
type Health struct {
	Done    bool
	Failure string // its status and its last line; "" if it has passed
}

// A Call is an HTTP request.
type Call struct {
	Line string // its method and path
	At   time.Duration
}

// A ProbeRun is the input of the operation that stands for a whole run of the probe. No checker sees it.
type ProbeRun struct{}

func (ProbeRun) String() string { return "run()" }

// LateTimers make a long wait cheap: the longer it has lasted, the later the timers of servers fire. Their number then
// grows only with its logarithm.
type LateTimers struct {
	Since time.Duration // the beginning of the wait; 0: timers are exact
	From  time.Duration // until then they are exact all the same
	Used  bool          // some timer has been late
}

// An Exception is one that nothing has caught: it has ended a thread, or a program that a supervisor restarts.
type Exception struct {
	Node   uint32
	At     time.Duration
	Record uint64 // the last one of its step; the runner fills it in

	Name    string // its type and the functions that tell it from others: "KeyError, in load, called by main"
	Message string // its line, with the type

	EndsThread bool // and not the program
	WhileLate  bool // timers were, so it may not happen with exact ones
}
