package faults_test

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/sim"
)

// guestKinds are generated only in worlds with guests.
var guestKinds = []faults.Kind{"stall", "terminate", "kill_child", "recreate", "hold_connection", "reset_connection", "drop_connection", "freeze"}

// The tests of internal/guests/network and of the guests run these faults on connections that carry data.
func TestConnectionFaultsWithoutAConnection(t *testing.T) {
	commit := faults.Connection{To: []sim.NodeID{n(1)}, Contains: "COMMIT"}
	w := mixedWorld(t, 1)
	in := install(t, w,
		between(5*ms, 30*ms, faults.HoldConnection{Connection: commit}),
		between(5*ms, 30*ms, faults.ResetConnection{}),
		between(5*ms, 30*ms, faults.DropConnection{All: true}))
	w.RunUntil(50 * ms)
	want := []string{
		`no matching packet with "COMMIT" arrived while it was active`,
		"no matching packet with new data arrived while it was active",
		"no matching connection was established at that time",
	}
	got := in.Unapplied()
	if len(got) != len(want) {
		t.Fatalf("got %v, want all three faults", got)
	}
	for i, u := range got {
		if u.Why != want[i] {
			t.Errorf("got %v, want %s", u, want[i])
		}
	}
}

// Seeds give the faults that they would without these kinds, unless a guest uses sockets.
func TestConnectionFaultsNeedSockets(t *testing.T) {
	added := []faults.Kind{"hold_connection", "reset_connection", "drop_connection", "freeze"}
	with := faults.Model{Kinds: append([]faults.Kind{"crash"}, added...), MaxDown: 1}
	without := faults.Model{Kinds: []faults.Kind{"crash"}, MaxDown: 1}
	seen := map[faults.Kind]bool{}
	for seed := range uint64(20) {
		if got, want := drawn(with, 3, seed), drawn(without, 3, seed); !reflect.DeepEqual(got, want) {
			t.Errorf("seed %d without guests: got %v, want %v", seed, got, want)
		}
		for _, e := range faults.Draw(with, mixedWorld(t, seed), time.Second) {
			seen[e.Fault.Kind()] = true
		}
	}
	if len(seen) != len(with.Kinds) {
		t.Errorf("with guests got %v, want all of %v", seen, with.Kinds)
	}
}

func TestImpossibleSelectionsOfPacketsAreRefused(t *testing.T) {
	for want, f := range map[string]faults.ResetConnection{
		"contains selects a packet": {Connection: faults.Connection{Contains: "COMMIT"}, All: true},
		"skip selects a packet":     {Connection: faults.Connection{Skip: 1}, All: true},
		"cannot be negative":        {Connection: faults.Connection{Skip: -1}},
	} {
		if err := faults.Check(f); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

// The tests of sim/guest freeze real processes.
func TestStoriesOfAFrozenHandler(t *testing.T) {
	w := shouting()
	install(t, w, between(15*ms, 35*ms, faults.Freeze{Target: faults.On(n(2))}))
	w.RunUntil(45 * ms)
	wantStory(t, w, "freeze")
}
