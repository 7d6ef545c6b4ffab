package story

import (
	"slices"
	"testing"
	"time"

	"distsim/sim"
)

// A stall of every visit gives equal delays, of which the one before the crash has done the damage.
func TestDelayBeforeACrashIsToldBesideAnEqualOne(t *testing.T) {
	const delay = "goroutine 1 stalls at apply.go:7 for 10ms"
	nodes := []sim.NodeID{sim.Server(1)}
	head := sim.Trace{Names: []sim.Name{{}}, Struck: []sim.Struck{{Fault: 1, Kind: "stall", Nodes: nodes}, {Fault: 4, Kind: "crash", Nodes: nodes, Words: "n1 crashes"}}}
	var records []sim.Record
	for _, text := range []string{"stall", delay, delay, "crash", delay} {
		head.Len++
		r := sim.Record{Seq: head.Len, Text: text, Core: sim.Core{At: sim.Time(head.Len) * sim.Time(time.Second), Kind: sim.KindFault}}
		if text == delay {
			r.Kind, r.Node = sim.KindLog, nodes[0]
		}
		records = append(records, r)
	}
	var got []uint64
	for _, m := range chosen(New(sim.TraceOf(&head, records), nodes, nil).withDelays([]moment{{seq: head.Len}})) {
		got = append(got, m.seq)
	}
	if want := []uint64{3, 4, 5}; !slices.Equal(got, want) {
		t.Errorf("the story has the records %v, want %v", got, want)
	}
}
