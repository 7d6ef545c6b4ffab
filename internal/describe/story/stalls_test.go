package story

import (
	"slices"
	"strconv"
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

func TestTheStallOfAShrunkPlanIsToldBeforeFurtherEvidence(t *testing.T) {
	for faults, want := range map[int]bool{fewFaults: true, fewFaults + 1: false} {
		trace := &sim.Trace{Names: []sim.Name{{}}}
		var moments []moment
		for i, weight := range []int{final, named, decisive, evidence, interruption, interruption, interruption} {
			trace.Add(sim.Record{Core: sim.Core{Kind: sim.KindLog}, Text: map[int]string{6: "goroutine 1 stalls at apply.go:7 for 10ms"}[i]})
			moments = append(moments, moment{seq: trace.Len, text: strconv.Itoa(i), weight: weight})
		}
		teller := &Teller{trace: trace, faults: make([]*fault, faults)}
		told := slices.ContainsFunc(chosen(teller.withRoomForAStall(moments)), func(m moment) bool { return m.seq == trace.Len })
		if told != want {
			t.Errorf("with %d faults the delay is told: %t", faults, told)
		}
	}
}
