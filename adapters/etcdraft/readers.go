package main

import (
	"slices"
	"time"

	"distsim/faults"
	"distsim/nodes/kv"
	"distsim/scenarios"
	"distsim/sim"
)

const (
	readers   = 3
	readsEach = 250 // about as long as leaders are isolated
)

// addReaders adds clients that only read. They have no reason to leave a leader that is cut off from the
// other servers.
func addReaders(b *scenarios.Build) {
	c := kv.Client{Ops: readsEach, Keys: b.Values.Int("keys"), Mix: kv.Mix{Get: 1}, Think: sim.Uniform(0, 20*time.Millisecond)}
	asked := b.Values.Int("ops")*b.Values.Int("scale") + readers*readsEach
	if b.Workload != nil {
		c.Workload, asked = listed(b.Workload.Calls), len(b.Workload.Calls)
	}
	for range readers {
		b.World.AddClient(c.Node)
	}
	b.Asks(asked)
}

// listed are the operations of a plan, in the order of their numbers.
func listed(calls []faults.Call) []kv.Planned {
	out := make([]kv.Planned, len(calls))
	for i, c := range slices.SortedStableFunc(slices.Values(calls), func(a, b faults.Call) int { return a.ID.N - b.ID.N }) {
		out[i] = kv.Planned{ID: c.ID, Op: c.Op, At: time.Duration(c.At)}
	}
	return out
}
