// These tests use packages that import events. Next to its internal tests, they would make go test compile those a second time.
package events_test

import (
	"bytes"
	"fmt"
	"testing"
	"time"

	"distsim/internal/describe/transcript"
	"distsim/internal/dev/golden"
	"distsim/nodes/events"
	"distsim/nodes/events/saga"
	"distsim/nodes/raft"
	"distsim/sim"
)

// Stories of clients and a store on one server, kept in words in testdata/events. What is crucial
// must be in them, whatever the golden file says.
func TestTranscripts(t *testing.T) {
	for _, s := range []struct {
		name    string
		clients []func() sim.Node
		crucial []string
	}{
		{"a-conflict", []func() sim.Node{sim.Go(books), sim.Go(books)}, []string{
			`completes c1#1 read(flight,from 1) -> version 0`, `completes c2#1 read(flight,from 1) -> version 0`,
			`completes c1#2 append(flight,expect none,["seat 1: c1"]) -> version 1`,
			`completes c2#2 append(flight,expect none,["seat 1: c2"]) -> conflict: version 1`,
			`completes c2#3 read(flight,from 1) -> [1:flight@1 "seat 1: c1"]`,
			`completes c2#4 append(flight,expect 1,["seat 2: c2"]) -> version 2`,
		}},
		{"a-saga-compensates", []func() sim.Node{
			saga.Manager{Steps: []saga.Step{saga.Payment(1), saga.Stock(0)}, Until: 500 * time.Millisecond}.Node,
			saga.Customer{Orders: 1, Think: sim.Fixed(400 * time.Millisecond)}.Node,
		}, []string{`["placed"]`, `["charged order-c2#1"]`, `["unavailable order-c2#1"]`, `["cancelled"]`, `["refunded order-c2#1"]`}},
	} {
		t.Run(s.name, func(t *testing.T) {
			got := tell(t, s.clients)
			golden.InOrder(t, got, s.crucial...)
			golden.Compare(t, "events/"+s.name+".txt", []byte(got))
		})
	}
}

// books takes the next free seat of a flight.
func books(p *sim.Proc) {
	p.Sleep(400 * time.Millisecond)
	flight := events.Aggregate[int]{Stream: "flight", Fold: func(taken int, _ string) int { return taken + 1 }}
	flight.Do(events.Open(p), func(taken int) []string { return []string{fmt.Sprintf("seat %d: %v", taken+1, p.ID())} })
}

func tell(t *testing.T, clients []func() sim.Node) string {
	w := sim.New(sim.Config{Seed: 1, Records: true, FreezeCheck: true, Invariants: events.Invariants(),
		Net: sim.NetConfig{Latency: sim.Fixed(time.Millisecond)}, Disk: sim.DiskConfig{Sync: sim.Fixed(time.Millisecond)}})
	defer w.Close()
	w.AddServer(events.New(raft.Config{}))
	for _, c := range clients {
		w.AddClient(c)
	}
	w.RunClients(sim.Time(time.Minute))
	if len(w.Violations()) > 0 {
		t.Error(w.Violations())
	}
	var out bytes.Buffer
	if err := transcript.Prose(&out, w.Trace(), transcript.Options{Fields: []string{"role"}, From: sim.Time(399 * time.Millisecond)}); err != nil {
		t.Fatal(err)
	}
	return out.String()
}
