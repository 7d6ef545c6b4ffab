package faultindex

import (
	"slices"
	"testing"
	"time"

	"distsim/sim"
)

var n1, n2, n3 = sim.Server(1), sim.Server(2), sim.Server(3)

// example has one record per second. Its loss ends, and its reset takes a later packet and never ends.
func example() *sim.Trace {
	t := &sim.Trace{Struck: []sim.Struck{
		{Fault: 1, Kind: "loss"},
		{Fault: 2, Kind: "reset_connection", Nodes: []sim.NodeID{n1, n2}, Send: 3},
	}}
	for i, r := range []sim.Record{
		{Core: sim.Core{Kind: sim.KindFault}},
		{Core: sim.Core{Kind: sim.KindFault}},
		{Core: sim.Core{Kind: sim.KindSend, Node: n1, Peer: n2}},
		{Core: sim.Core{Kind: sim.KindHeal, Cause: 1}},
		{Core: sim.Core{Kind: sim.KindPhase}, Text: "core"},
	} {
		r.At = sim.Time(i+1) * sim.Time(time.Second)
		t.Add(r)
	}
	return t
}

func TestAFaultIsInForceFromItsBeginningUntilItsEnd(t *testing.T) {
	x := Of(example())
	for record, want := range []bool{false, true, true, true, false, false} {
		if got := x.InForce(uint64(record), "loss"); got != want {
			t.Errorf("after record %d the loss is in force: %t, want %t", record, got, want)
		}
	}
	if got := x[0].Lasts(); got != 3*time.Second {
		t.Errorf("the loss lasts %v, want 3s", got)
	}
	if reset := x[1]; reset.Lasts() != 0 || !reset.InForce(5) {
		t.Errorf("got %+v, want a fault without an end", reset)
	}
}

func TestAFaultOnAConnectionTakesEffectAtItsPacket(t *testing.T) {
	x := Of(example())
	reset := x.At(2)
	if reset.Effect() != 3 || reset.BeganAt != sim.Time(2*time.Second) || reset.EffectAt != sim.Time(3*time.Second) {
		t.Errorf("got %+v, want it to begin at 2s and to take effect at 3s", reset)
	}
	if !reset.IsAt(2) || !reset.IsAt(3) || x.At(3) != nil {
		t.Error("want IsAt to accept both records, and At only the beginning")
	}
}

func TestAFaultWithoutTargetsCoversAllLinks(t *testing.T) {
	x, message := Of(example()), &sim.Record{Core: sim.Core{Kind: sim.KindSend, Node: n3, Peer: sim.Client(1)}}
	covering := x.Where(func(f *Fault) bool { return f.Covers(message) })
	if !slices.Equal(covering, x[:1]) {
		t.Errorf("got %v, want only the loss", covering)
	}
}

func TestLivenessCheck(t *testing.T) {
	if with, without := LivenessCheck(example()), LivenessCheck(&sim.Trace{}); with != 5 || without != 0 {
		t.Errorf("got the records %d and %d, want 5 and 0", with, without)
	}
}

func TestATraceWithoutRecordsHasFaultsWithoutTimes(t *testing.T) {
	if x := Of(&sim.Trace{Struck: example().Struck}); len(x) != 2 || x[0].BeganAt != 0 || x[0].Ended != 0 {
		t.Errorf("got %v, want two faults without times", x)
	}
}
