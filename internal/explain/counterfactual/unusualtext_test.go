package counterfactual

import (
	"strings"
	"testing"
)

func TestUnusualText(t *testing.T) {
	step := UnusualStep{AtNS: 700e6, Record: 126, Text: "n2 handles Vote from n1", Reason: "set role to \x1bleader",
		Failing: Count{50, 50}, Passing: Count{2, 80}, Ordinary: Count{0, 20_000}, OrdinaryRuns: Count{0, 40}}
	want := `
Unusual steps (hints from other runs, not proven causes):
1. 0.700s #126 n2 handles Vote from n1
   set role to \x1bleader; in all 50 failing runs, 2 of 80 similar passing runs, none of 20,000 ordinary steps
`
	if got := (&Unusual{Steps: []UnusualStep{step}}).Text(0); got != want {
		t.Errorf("got %s\nwant %s", got, want)
	}
	for want, change := range map[string]func(*UnusualStep){
		"no other failing run":  func(s *UnusualStep) { s.Failing = Count{1, 1} },
		"no passing run":        func(s *UnusualStep) { s.Passing, s.Ordinary, s.OrdinaryRuns = Count{}, Count{}, Count{} },
		"3 of 40 ordinary runs": func(s *UnusualStep) { s.Ordinary, s.OrdinaryRuns = Count{3, 3}, Count{3, 40} },
	} {
		changed := step
		change(&changed)
		if got := (&Unusual{Steps: []UnusualStep{changed}}).Text(0); !strings.Contains(got, want) {
			t.Errorf("got %s\nwant %q in it", got, want)
		}
	}
	if got := (*Unusual)(nil).Text(0); got != "" {
		t.Errorf("without a ranking: %q", got)
	}
}
