package recovery

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/sim"
)

// A Baseline is what a run without faults has learned. Nothing changes it afterwards.
type Baseline struct {
	// Unfit says why the probe or the clients cannot run again and again; "": they can.
	Unfit string

	Round     time.Duration // the longest that one run of them has taken
	RoundWork uint64        // of the last

	// Of clients, without a probe.
	Reliable []string // the kinds of operations that have always succeeded
	Streak   int      // so many successes of those in a row show that the service works

	Requests []*Request      // in the order of their first appearance
	Steps    []Step          // in the order of a round
	Timeouts []time.Duration // after which callers of a frozen back end have given up

	CallsEnd bool // servers have had HTTP requests, and have ended each
	Width    int  // how many connections to the back ends wait at once, at most; 0: no limit was found

	known map[string]*Request // by Key
}

// A Request is a kind of request.
type Request struct {
	Key  string
	Name string // its first words, which are the same in all seeds
	Text string // of the first one
	Type string // as in faults.Connection

	From, To []sim.NodeID
	Contains string // words that are in all of them; may be empty

	Opening bool          // it only begins connections
	Gap     time.Duration // the longest wait for one under load; 0: there was none

	// If idle servers repeat it.
	Period   time.Duration // the longest time between two
	Repeats  []sim.NodeID  // the servers that do
	Answered bool          // each has had a reply
}

// ByServer reports whether servers send it, and not clients.
func (r *Request) ByServer() bool { return r.From[0].IsServer() }

// Periodic lists the requests that idle servers repeat.
func (b *Baseline) Periodic() []*Request {
	return slices.DeleteFunc(slices.Clone(b.Requests), func(r *Request) bool { return r.Period == 0 })
}

// StillSends reports whether idle servers repeat a request of another baseline.
func (b *Baseline) StillSends(r *Request) bool {
	return b.known[r.Key] != nil && b.known[r.Key].Period > 0
}

// Callers lists the servers that ask other servers.
func (b *Baseline) Callers() (all []sim.NodeID) {
	for _, r := range b.Requests {
		if r.ByServer() {
			all = append(all, r.From...)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// Backends lists the servers that other servers ask, and that ask none themselves.
func (b *Baseline) Backends() (all []sim.NodeID) {
	for _, r := range b.Requests {
		if r.ByServer() {
			all = append(all, r.To...)
		}
	}
	slices.Sort(all)
	callers := b.Callers()
	return slices.DeleteFunc(slices.Compact(all), func(id sim.NodeID) bool { return slices.Contains(callers, id) })
}

// String says what the checks compare with, in one line.
func (b *Baseline) String() string {
	parts := []string{fmt.Sprintf("one round of the load takes %v", b.Round.Round(time.Millisecond))}
	if n := len(b.Periodic()); n > 0 {
		parts = append(parts, "idle servers repeat "+count(n, "request"))
	}
	if b.Width > 0 {
		parts = append(parts, fmt.Sprintf("at most %d connections wait at once", b.Width))
	}
	if len(b.Timeouts) > 0 {
		var texts []string
		for _, d := range b.Timeouts {
			texts = append(texts, d.String())
		}
		parts = append(parts, "callers give up after "+strings.Join(texts, ", "))
	}
	return strings.Join(parts, "; ")
}

func count(n int, what string) string {
	if n != 1 {
		what += "s"
	}
	return fmt.Sprint(n, " ", what)
}
