//go:build unix

package simtest

import (
	"os"
	"os/signal"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"testing"

	"pgregory.net/rapid"

	"distsim/sim"
)

// interrupting is a build function that presses Ctrl-C at some call, which must be after the failure.
func interrupting(at int) func(*testing.T, *sim.World) {
	builds := 0
	return func(t *testing.T, w *sim.World) {
		if builds++; builds == at {
			syscall.Kill(os.Getpid(), syscall.SIGINT)
			for !interrupts.came() {
				runtime.Gosched()
			}
		}
		serve(forgetful)(t, w)
	}
}

// A failure runs 64 more times, and under 200 seeds without faults, before it is shrunk.
const duringReruns, duringShrinking = 60, 64 + 200 + 60

func init() {
	systems["interrupted early"] = system{cfg: bolt(), build: interrupting(duringReruns)}
	systems["interrupted"] = system{cfg: bolt(), build: interrupting(duringShrinking)}
	properties["interrupted with a handler"] = func(t *testing.T) {
		own := make(chan os.Signal, 4)
		signal.Notify(own, os.Interrupt)
		Run(t, bolt(), interrupting(duringShrinking))
		<-own
		<-own
		t.Logf("the handler has got %d interrupts", 2+len(own))
	}
	properties["interrupted with inputs"] = func(t *testing.T) {
		build := interrupting(8)
		CheckWith(t, bolt(), rapid.Int(), func(w *sim.World, _ int) { build(t, w) })
	}
}

func TestCtrlCKeepsTheViolationAndTheBestPlan(t *testing.T) {
	for system, suffix := range map[string]string{"interrupted": "-small.yaml", "interrupted early": ".yaml", "interrupted with inputs": ".yaml"} {
		m := newModule(t)
		m.flags = []string{"-test.v=false"}
		output := m.fails(t, system, "", " violates linearizable; shrinking store/testdata/sim/TestInChild/seed-",
			"replay: ", "Shrinking was cut short: the test was interrupted.", "continue: ")
		if !slices.ContainsFunc(m.plans(t), func(name string) bool { return strings.HasSuffix(name, suffix) }) {
			t.Errorf("%s: no plan among %v ends with %s", system, m.plans(t), suffix)
		}
		if strings.HasSuffix(output, "\nFAIL\n") {
			t.Errorf("%s: the tests went on after Ctrl-C:\n%s", system, output)
		}
	}
}

// docs/reference/reports.md says so.
func TestAHandlerOfTheTestGetsCtrlCTwice(t *testing.T) {
	t.Parallel()
	newModule(t).fails(t, "interrupted with a handler", "", "the handler has got 2 interrupts")
}
