package run

import (
	"strings"
	"testing"

	"distsim/checker"
	"distsim/internal/check/lookahead"
	"distsim/sim"
	"distsim/sim/history"
)

func TestEachOfTwoLostEffectsIsStillLost(t *testing.T) {
	lostBy := func(client int) checker.Result {
		return checker.Result{Property: "at-least-once", Verdict: checker.Stalled, Ops: []history.Op{{ID: history.ID{Client: client}}}}
	}
	o := overtimeState{lost: true, note: "that is still so", looks: []lookahead.Look{{Judged: []checker.Result{lostBy(1), lostBy(2)}}}}
	for client, want := range map[int]string{1: o.note, 2: o.note, 3: "that may only be late"} {
		if got := o.noteOn(&Finding{Violation: sim.Violation{Property: "at-least-once"}, Ops: lostBy(client).Ops}); !strings.HasPrefix(got, want) {
			t.Errorf("client %d: got the note %q, want %q", client, got, want)
		}
	}
}
