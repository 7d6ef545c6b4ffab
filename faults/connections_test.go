package faults_test

import (
	"testing"

	"distsim/faults"
	"distsim/sim"
)

// guestKinds are generated only in worlds with guests.
var guestKinds = []faults.Kind{"stall", "terminate", "kill_child", "hold_connection", "reset_connection", "drop_connection", "freeze"}

// The tests of sim/guest/internal/network and of the guests run these faults on connections that carry data.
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

// The tests of sim/guest freeze real processes.
func TestFreezePausesANodeThatIsNoGuest(t *testing.T) {
	w := shouting()
	install(t, w, between(15*ms, 35*ms, faults.Freeze{Target: faults.On(n(2))}))
	w.RunUntil(45 * ms)
	wantStory(t, w, "freeze")
}
