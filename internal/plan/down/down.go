// Package down limits how many servers are down at once if some of them declare their recovery with
// sim.View.Recovering. A list of faults does not say how long a recovery takes, so the rule applies when a fault strikes.
package down

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"distsim/sim"
)

// ErrTooMany is wrapped by the errors of Check.
var ErrTooMany = errors.New("too many servers are down or still recovering")

// A Stop is a fault that stops some nodes.
type Stop struct {
	Nodes   []sim.NodeID
	Pauses  bool // they keep their memory
	MidStep bool // they are in the middle of a step, so their views must not be read
}

// Minority is the largest number of n servers that leaves a majority, but at least one.
func Minority(n int) int { return max(1, (n-1)/2) }

// Check says why a fault may not strike now, beside those in force, or nil. It is nil if no server declares its recovery.
//
// A maxDown above the number of servers states no limit. Then a minority of the servers that declare their recovery
// may be down, and pauses do not count.
func Check(w *sim.World, maxDown int, next Stop, inForce []Stop) error {
	stated := maxDown <= w.ServerCount()
	stops := func(s Stop, id sim.NodeID) bool { return (stated || !s.Pauses) && slices.Contains(s.Nodes, id) }
	members, declared, affected := 0, false, false
	down := make([]sim.NodeID, 0, 8)
	for i := range w.ServerCount() {
		id := sim.Server(i + 1)
		isDown := !w.Up(id) || next.MidStep && slices.Contains(next.Nodes, id)
		if !isDown {
			declares, recovering := status(w, id)
			if !declares && !stated {
				continue
			}
			declared = declared || declares
			isDown = recovering
		}
		members++
		affected = affected || stops(next, id)
		if isDown || stops(next, id) || slices.ContainsFunc(inForce, func(s Stop) bool { return stops(s, id) }) {
			down = append(down, id)
		}
	}
	if !stated {
		maxDown = Minority(members)
	}
	if !declared || !affected || len(down) <= maxDown {
		return nil
	}
	names := make([]string, len(down))
	for i, id := range down {
		names[i] = id.String()
	}
	return fmt.Errorf("%w at %v (%s); the limit is %d", ErrTooMany, w.Now(), strings.Join(names, ", "), maxDown)
}

// Declared reports whether a server that is up declares its recovery.
func Declared(w *sim.World) bool {
	return slices.ContainsFunc(w.Servers(), func(id sim.NodeID) bool {
		declares, _ := status(w, id)
		return declares
	})
}

// Recovering lists the servers that are up, and say that they are still recovering.
func Recovering(w *sim.World) []sim.NodeID {
	return slices.DeleteFunc(w.Servers(), func(id sim.NodeID) bool {
		_, recovering := status(w, id)
		return !recovering
	})
}

// status reads the view of a handler. It is recovering if any of its parts is.
func status(w *sim.World, id sim.NodeID) (declares, recovering bool) {
	if w.Internals().Guest(uint32(id)) != nil || w.PeekAt(id, "recovering").Name == "" {
		return false, false
	}
	var both sim.View // these fields differ from those that View.Bool makes
	both.Recovering(false)
	both.Recovering(true)
	fields := w.Peek(id).Fields
	recovering = slices.Contains(fields, both.Fields[1])
	return recovering || slices.Contains(fields, both.Fields[0]), recovering
}
