package cli

import (
	"testing"

	"distsim/cmd/simctl/internal/stress/gotest"
	"distsim/internal/hunt/engine"
)

func TestTwoCausesWithOneBroadNameAreTwoTestCases(t *testing.T) {
	x := &engine.Failure{Cause: "exit: web", NarrowCause: "exit: web with status 3"}
	for earlier, want := range map[string]string{"seeds": x.Cause, x.Cause: x.NarrowCause} {
		if got := caseName([]gotest.Result{{Name: earlier}}, x.Cause, x); got != want {
			t.Errorf("after the case %q: got %q, want %q", earlier, got, want)
		}
	}
}
