package cli

import (
	"strings"
	"testing"

	"distsim/cmd/simctl/internal/stress"
)

func TestALimitOfCPUTimeFailsNoStressTest(t *testing.T) {
	slow := stress.Failure{Kind: "hang", Summary: "the test is in a busy loop: it has computed for 5s without waiting"}
	verdictOn := func(failures ...stress.Failure) verdict {
		_, v := stressVerdict([]*stress.Report{{Tests: []stress.TestReport{{Result: stress.Pass}, {Result: stress.Fail, Failures: failures}}}})
		return v
	}
	if v := verdictOn(slow); v.word() != verdictError || !strings.Contains(v.hint, "SIM_HANG") {
		t.Errorf("a slow test gives %s (%s), want an error that names the setting", v.word(), v.hint)
	}
	if v := verdictOn(slow, stress.Failure{Kind: "panic"}); v.word() != verdictFail {
		t.Errorf("a slow test that also panics gives %s", v.word())
	}
}
