package guesttrace

import (
	"fmt"
	"slices"
	"strings"

	"distsim/internal/guests"
	"distsim/sim"
	"distsim/sim/history"
)

// A Waiting is a client whose guest has not ended.
type Waiting struct {
	Client sim.NodeID
	Open   []history.Op // the oldest first

	world   *sim.World
	process guests.Process
}

// WaitingClients lists those of a world.
func WaitingClients(w *sim.World) (all []Waiting) {
	commands := &w.Internals().State().Commands
	for _, id := range w.Clients() {
		p, ok := w.Node(id).(guests.Process)
		if !ok || !p.Running() || commands.RunOn(uint32(id)) && !commands.Busy {
			continue
		}
		c, numbers := Waiting{Client: id, world: w, process: p}, p.OpenOperations()
		for _, op := range w.PeekHistory() {
			if op.ID.Client == id.Ordinal() && slices.Contains(numbers, op.ID.N) {
				c.Open = append(c.Open, op)
			}
		}
		all = append(all, c)
	}
	return all
}

// How many stacks are shown.
const ofEachNode, ofAllServers = 2, 3

// Stacks shows where the client waits. For an open operation they are that of its goroutine, and those that are
// blocked on the servers.
func (c Waiting) Stacks() string {
	if len(c.Open) == 0 {
		return strings.Join(named(c.Client, c.process.Stacks(false)), "\n")
	}
	var servers []string
	for _, id := range c.world.Servers() {
		if p, ok := c.world.Node(id).(guests.Process); ok {
			servers = append(servers, named(id, p.Stacks(true))...)
		}
	}
	own := named(c.Client, []string{c.process.StackOf(c.Open[0].ID.N)})
	return strings.Join(append(own, servers[:min(len(servers), ofAllServers)]...), "\n")
}

func named(id sim.NodeID, stacks []string) (out []string) {
	for _, stack := range stacks[:min(len(stacks), ofEachNode)] {
		if stack != "" {
			out = append(out, fmt.Sprintf("%v, %s", id, stack))
		}
	}
	return out
}

// A StackError is the error of a check that has the stack of a guest to show.
type StackError struct {
	Text, Stack string
	Node        sim.NodeID
}

func (e StackError) Error() string { return e.Text }
