// Package phrase turns trace records into English. Transcripts, summaries, explanations, diffs,
// the stepper and exports all use it, so an event reads the same everywhere.
//
// It also has the one way to write times, lists of nodes and wrapped lines. Callers keep their own layout
// and the escaping that their format needs. The wording is for people and may change.
package phrase

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"distsim/sim"
)

// Event is what a sentence needs of a record. It has plain fields, so that a record exported by
// another build can fill it too.
type Event struct {
	Kind string // as sim.Kind prints it
	Node string // "": none
	Peer string // the other end of a message
	Type string // message type, timer or file, as it should be shown
	Text string
	Fate string // as sim.Fate prints it; "": delivered

	Incarnation uint32
	K           uint64
	Due         sim.Time
	Skew        time.Duration // the node's monotonic clock minus true time
}

// Of returns the event of a record whose type is shown as name.
func Of(r *sim.Record, name string) Event {
	e := Event{Kind: r.Kind.String(), Peer: r.Peer.String(), Type: name, Text: r.Text, Fate: r.Fate.String(),
		Incarnation: r.Inc, K: r.K, Due: r.Due, Skew: r.Local - time.Duration(r.At)}
	if r.Node != 0 {
		e.Node = r.Node.String()
	}
	return e
}

// Sentence describes the event: "n2 receives from n1: Heartbeat".
func (e Event) Sentence() string {
	if verb := e.verb(); verb != "" {
		return strings.TrimSpace(e.Node + " " + verb)
	}
	if e.Node == "" {
		return e.remark()
	}
	return e.Node + ": " + e.remark()
}

// Action is Sentence without the node, for a layout that shows the node elsewhere.
func (e Event) Action() string { return cmp.Or(e.verb(), e.remark()) }

// Message is the type of a message, and its summary if it has one.
func (e Event) Message() string {
	if e.Text == "" || e.Text == "{}" {
		return e.Type
	}
	return strings.TrimPrefix(e.Type+" "+e.Text, " ")
}

// Loss says why a message did not arrive. It is "" if the record shows no loss.
func (e Event) Loss() string {
	switch {
	case e.Kind == "unsent" && e.Due != 0:
		return "never sent: its step had not finished"
	case e.Kind == "unsent":
		return "never sent: it was waiting for a sync"
	case e.Fate == "cut" && e.Kind == "miss":
		return "cut in flight"
	case e.Fate == "broken" && (strings.HasPrefix(e.Type, "tcp:") || strings.HasPrefix(e.Type, "tcp.")):
		return "its connection is broken"
	}
	switch e.Fate {
	case "delivered", "duplicated":
		return ""
	case "down":
		return e.Node + " is down"
	case "late":
		return "too late: the call has ended"
	case "broken":
		return "its stream broke"
	case "corrupted":
		return "corrupted in flight and dropped"
	case "overflow":
		return "dropped: the queue of its link is full"
	}
	return e.Fate
}

// verb is what the node does; "" if the node is not the subject of the sentence.
func (e Event) verb() string {
	switch e.Kind {
	case "send":
		return e.transfer("sends to", e.Loss())
	case "deliver":
		return e.transfer("receives from", "")
	case "miss":
		return e.transfer("does not receive from", e.Loss())
	case "unsent":
		return e.transfer("does not send to", strings.TrimPrefix(e.Loss(), "never sent: "))
	case "invoke", "return":
		return verbs[e.Kind] + " " + e.Text
	case "boot":
		if e.Incarnation > 1 {
			return "starts again"
		}
		return "starts"
	case "crash":
		return cmp.Or(e.Text, "crashes")
	case "upgrade":
		return "gets build " + e.Text
	case "write", "sync", "synced", "draw":
		return e.effect()
	case "reached":
		return "reached: " + e.Type
	}
	if verb := verbs[e.Kind]; verb != "" {
		return explained(verb, e.Text)
	}
	return ""
}

var verbs = map[string]string{
	"invoke": "invokes", "return": "completes",
	"restart": "is started again", "pause": "is paused", "resume": "resumes", "halt": "halts", "wipe": "loses its disk",
	"write": "writes", "sync": "syncs", "synced": "has synced", "draw": "generates a random",
}

func (e Event) transfer(verb, loss string) string {
	peer := e.Peer
	if peer == e.Node {
		peer = "itself"
	}
	if loss != "" {
		loss = " (" + loss + ")"
	}
	return verb + " " + peer + ": " + e.Message() + loss
}

// effect describes a disk operation or a random choice.
func (e Event) effect() string {
	if e.Kind == "write" && e.Text != "" { // a rename, removal or truncation
		return e.Text
	}
	if e.Kind == "sync" && e.Fate == "lost" {
		return explained("fails to sync "+e.Type, e.Text)
	}
	return explained(strings.TrimSpace(verbs[e.Kind]+" "+e.Type), e.Text)
}

func explained(what, why string) string {
	if why == "" {
		return what
	}
	return what + ": " + why
}

// remark describes the events that have no verb.
func (e Event) remark() string {
	switch e.Kind {
	case "timer":
		return "timer " + e.Type + " fires"
	case "log":
		return e.Text
	case "clock":
		return e.clock()
	case "phase":
		return PhaseName(e.Text) + " begins"
	case "heal":
		return "ended: " + e.Text
	case "skip":
		return "skipped: " + e.Text
	}
	return explained(e.Kind, e.Text) // fault, violated, or a kind of a later build
}

// PhaseName names a phase of a run, given as traces and JSON spell it: "chaos" is the "fault phase".
func PhaseName(name string) string {
	switch name {
	case "setup":
		return "setup phase"
	case "chaos":
		return "fault phase"
	case "core":
		return "liveness phase"
	case "quiet":
		return "recovery phase"
	case "audit":
		return "audit phase"
	}
	return "phase " + name
}

func (e Event) clock() string {
	const normal = "the clocks run at the right rate again"
	switch ppm := int64(e.K); {
	case e.Due != 0:
		return fmt.Sprintf("the wall clock steps by %v", time.Duration(e.Due))
	case ppm == -1_000_000:
		return "the clocks stop"
	case ppm != 0:
		return fmt.Sprintf("the clocks run at %+d ppm", ppm)
	case e.Skew > 0:
		return fmt.Sprintf("%s, %v ahead", normal, e.Skew)
	case e.Skew < 0:
		return fmt.Sprintf("%s, %v behind", normal, -e.Skew)
	}
	return normal
}
