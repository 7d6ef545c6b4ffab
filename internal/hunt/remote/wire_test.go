package remote

import (
	"bytes"
	"encoding/gob"
	"reflect"
	"testing"

	"distsim/faults"
	"distsim/internal/guests"
	"distsim/internal/run"
	"distsim/sim"
)

// A session that holds nothing must not arrive as none.
func TestPacketsReachTheOtherProcess(t *testing.T) {
	parts := []guests.Part{{Role: guests.Reply, Number: 2, Text: "COMMIT"}}
	sent := []guests.Packet{{Record: 1, From: 5432, Payload: guests.Payload{Parts: parts, Session: &guests.Session{}}}, {Record: 2}}
	r := &run.Result{Plan: faults.Plan{Version: faults.Version, Scenario: "store", Seed: 1}, Trace: &sim.Trace{Packets: sent}}
	r.Build = "other"

	var wire bytes.Buffer
	var received reply
	if err := gob.NewEncoder(&wire).Encode(replyOf(r, nil)); err != nil {
		t.Fatal(err)
	}
	if err := gob.NewDecoder(&wire).Decode(&received); err != nil {
		t.Fatal(err)
	}
	got, err := received.result()
	if err != nil {
		t.Fatal(err)
	}
	if !reflect.DeepEqual(got.Trace.Packets, sent) {
		t.Errorf("got %+v, want %+v", got.Trace.Packets, sent)
	}
}
