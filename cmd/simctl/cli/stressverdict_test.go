package cli

import (
	"strings"
	"testing"

	"distsim/cmd/simctl/internal/stress"
	"distsim/cmd/simctl/internal/stress/gotest"
	"distsim/cmd/simctl/internal/stress/render"
)

func TestALimitOfCPUTimeFailsNoStressTest(t *testing.T) {
	slow := stress.TestReport{Result: stress.OverTime, Failures: []stress.Failure{{Kind: "hang"}}}
	reports := []*stress.Report{{Tests: []stress.TestReport{{Result: stress.Pass}, slow}}}
	if _, v := stressVerdict(reports); v.word() != verdictError || !strings.Contains(v.hint, "SIM_HANG") || strings.Contains(v.reason, "failed") {
		t.Errorf("a slow test gives %s (%s), want an error that names the setting", v.headline(), v.hint)
	}
	var junit strings.Builder
	if err := gotest.WriteJUnit(&junit, render.Results(reports, false)); err != nil || !strings.Contains(junit.String(), `failures="0" errors="1"`) {
		t.Errorf("want one error and no failure, got %v:\n%s", err, &junit)
	}
	reports[0].Tests[0].Result = stress.Fail
	if _, v := stressVerdict(reports); v.word() != verdictFail {
		t.Errorf("a slow test beside one that fails gives %s", v.word())
	}
}
