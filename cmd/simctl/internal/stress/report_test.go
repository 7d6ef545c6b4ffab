package stress

import "testing"

func TestALimitOfTimeIsNoFailure(t *testing.T) {
	slow := Failure{Kind: "hang", Summary: "the test is in a busy loop: it has computed for 5s without waiting"}
	r := TestReport{Result: Fail, Failures: []Failure{slow, {Kind: "panic"}}, Subtests: []TestReport{{Result: Fail, Failures: []Failure{slow}}}}
	r.setTimeApart()
	if r.Result != Fail || r.Failures[0].Kind != "panic" {
		t.Errorf("a slow test that also panics has the result %s, for a %s", r.Result, r.Failures[0].Kind)
	}
	if got := r.Subtests[0].Result; got != OverTime {
		t.Errorf("a slow subtest has the result %s", got)
	}
}
