package page

import (
	"fmt"
	"testing"

	"distsim/internal/run"
	"distsim/sim"
	"distsim/testdata/generators/tracetest"
)

// Each boot starts without items, so it must list the whole log again.
func TestLogOfAGuestIsDisplayed(t *testing.T) {
	var v sim.View
	v.Text("role", "follower")
	v.Int("term", 3)
	v.Int("commit", 8)
	v.Int("snapshot", 7)
	v.Text("log", "[1×2 3]")
	s := tracetest.New()
	for range 2 {
		s.Restart(sim.Server(1))
		s.Record(s.Step).Fields = v.Fields
		result, _ := withDisplay(&Run{Result: &run.Result{Trace: s.Trace()}})
		got := ""
		for _, x := range result.Displayed[s.Step] {
			got += fmt.Sprintf("(%d %d %d)", x.Index, x.N, x.M)
		}
		if want := "(0 8 10)(8 1 0)(9 1 0)(10 3 0)"; got != want {
			t.Errorf("the log and its entries are %s, want %s", got, want)
		}
	}
}

func TestVoteOfAGuestNamesANode(t *testing.T) {
	s := tracetest.New()
	for term, x := range []struct{ role, vote, want string }{{"follower", "0", "-"}, {"candidate", "7", "n2"}, {"follower", "8", "8"}} {
		var v sim.View
		v.Text("role", x.role)
		v.Int("term", int64(term))
		v.Text("vote", x.vote)
		s.Wait(sim.Server(2), 1)
		s.Record(s.Step).Fields = v.Fields
		shown := merged(v.Fields, withReplicas(&run.Result{Trace: s.Trace()}).Fields[s.Step])
		if len(shown) != 3 || shown[2].Value() != x.want {
			t.Errorf("the vote %s is shown as %v, want %s", x.vote, shown, x.want)
		}
	}
}
