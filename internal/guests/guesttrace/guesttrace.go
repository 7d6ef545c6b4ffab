// Package guesttrace reads the trace of a run with guests. The kernel sees their packets and wake-ups, and
// not their messages and timers, so reports must pick other records than they do for other nodes.
package guesttrace

import (
	"slices"
	"strings"

	"distsim/internal/guests"
	"distsim/internal/lazyregexp"
	"distsim/internal/traits"
	"distsim/sim"
)

// EvidenceOf says what a trace holds, for a reader that has nothing else of its run. Only guests that have booted count.
func EvidenceOf(t *sim.Trace) traits.Evidence {
	return guests.Kinds{Go: hasDraw(t, guests.SeedDraw), Console: HasConsoles(t)}.Traits().Evidence()
}

// HasConsoles reports whether a program that talks through its standard streams has booted in a run.
func HasConsoles(t *sim.Trace) bool { return hasDraw(t, guests.ConsoleSeedDraw) }

func hasDraw(t *sim.Trace, name string) bool {
	return slices.ContainsFunc(t.Names, func(n sim.Name) bool { return n.Name == name })
}

// Involved leaves out the clients that do nothing in a run with consoles, which always has all of its services.
func Involved(t *sim.Trace, clients []sim.NodeID) []sim.NodeID {
	if !HasConsoles(t) {
		return clients
	}
	active := map[sim.NodeID]bool{}
	for _, r := range t.Records() {
		if r.Kind == sim.KindSend {
			active[r.From()], active[r.To()] = true, true
		}
	}
	return slices.DeleteFunc(slices.Clone(clients), func(id sim.NodeID) bool { return !active[id] })
}

// Noise reports whether a record is of a packet without a payload, such as an acknowledgement or a handshake,
// or of a timer or notice that only keeps a guest going. Ask only about a trace that has guests.
func Noise(t *sim.Trace, r *sim.Record) bool {
	switch r.Kind {
	case sim.KindSend, sim.KindDeliver, sim.KindMiss, sim.KindUnsent, sim.KindTimer:
		layer, _, _ := strings.Cut(t.NameOf(&r.Core), ".")
		return layer == "tcp" || layer == "udp" || layer == "guest"
	}
	return false
}

// AnsweredBy is the node whose data ended an operation of a guest, given the record of that end. It is 0 if
// that is not certain: a client with several open operations may end one in the step that answers another.
func AnsweredBy(t *sim.Trace, end *sim.Record) sim.NodeID {
	step := t.At(end.Cause)
	if step == nil || !arrival(t, step) {
		return 0
	}
	open, rivals := map[uint64]bool{}, false
	for _, r := range t.Records()[:end.Seq-1] {
		switch {
		case r.Node != end.Node || r.Inc != end.Inc:
		case r.Kind == sim.KindInvoke:
			open[r.K] = true
		case r.Kind == sim.KindReturn && r.Cause != end.Cause:
			delete(open, r.K)
		case open[end.K] && r.Peer != step.Peer && (arrival(t, &r) || r.Kind == sim.KindSend && !Noise(t, &r)):
			rivals = true
		}
	}
	if rivals && len(open) > 1 {
		return 0
	}
	return step.Peer
}

var withError = lazyregexp.New(`(?s)^(.*? -> (?:unknown|failed)) \((.*)\)$`)

// CutError takes the error of guest.Do from the text that ends its operation; "" if it has none.
func CutError(text string) (rest, why string) {
	if m := withError.FindStringSubmatch(text); m != nil {
		return m[1], m[2]
	}
	return text, ""
}

// arrival reports whether a record delivers data from another node.
func arrival(t *sim.Trace, r *sim.Record) bool {
	return r.Kind == sim.KindDeliver && r.Peer != r.Node && !Noise(t, r)
}
