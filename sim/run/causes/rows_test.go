package causes

import (
	"strings"
	"testing"
)

func TestEventsBetweenFaultsLeaveTheRowsBounded(t *testing.T) {
	x := &Explanation{Steps: []Step{{Record: 1000, Impossible: true}}}
	for i := range uint64(mostFaults) {
		x.insert(Step{Record: 2 * (i + 1), Text: "n1 crashes", Fault: true})
	}
	for i := range uint64(guestRows) {
		if s := (Step{Record: 2*i + 3, Text: "n1 logs"}); x.takes(s) {
			x.insert(s)
		}
	}
	x.fitRows()
	if got := x.height(); got > roomy || got < roomy-1 {
		t.Errorf("got %d rows, want %d or one fewer", got, roomy)
	}
}

func TestLegendDoesNotPromiseAPassIfAnotherViolationRemains(t *testing.T) {
	for instead, want := range map[string]bool{"": false, "panic": true} {
		x := &Explanation{Steps: []Step{{Fault: true, Without: Needed, Instead: instead}}}
		if got := x.legend(); strings.Contains(got, "another way") != want {
			t.Errorf("with %q violated instead, the legend is %q", instead, got)
		}
	}
}
