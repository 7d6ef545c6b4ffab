package widen

import (
	"fmt"
	"testing"

	"distsim/faults"
)

func TestPlans(t *testing.T) {
	for _, c := range []struct {
		lines []string
		want  string
	}{
		{nil, ""},
		{[]string{"kv.Put+2@atomic at example.com/kv/store.go:7", "main.go:3@go"}, "[kv.Put+*@atomic main.go:*@go][main.go:*@go store.go:*@atomic][]"},
		{[]string{"main.withdraw+5 at example.com/bank/main.go:19", "main.withdraw+1 at example.com/bank/main.go:15"}, "[main.withdraw+*][main.go:*][]"},
		{[]string{"kv.(*Store).Put.func2.1+0 at example.com/kv@v1.2.0+incompatible/store.go:7"}, "[kv.(*Store).Put+*][store.go:*][]"},
		{[]string{"kv.All[...]-range1+2"}, "[kv.All[...]+*][]"},
		{[]string{"example.com/c++ at home/store.go:41"}, "[store.go:*][]"},
	} {
		plan := faults.Plan{Faults: []faults.Entry{{Fault: faults.Crash{}}, {Fault: faults.Stall{Lines: c.lines}}}}
		before, got := plan.GoString(), ""
		for _, p := range Plans(plan) {
			got += fmt.Sprint(p.Faults[1].Fault.(faults.Stall).Lines)
		}
		if got != c.want || plan.GoString() != before {
			t.Errorf("%q: got %s, want %s, and the plan unchanged", c.lines, got, c.want)
		}
	}
}
