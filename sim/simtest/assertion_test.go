package simtest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"distsim/checker/spec"
	"distsim/faults"
	"distsim/faults/planfile"
	"distsim/sim"
)

// assertingClient compares what it reads with the t of the whole test, in the way that $HOW names.
func assertingClient(server func() sim.Node) func(t *testing.T) {
	return func(t *testing.T) {
		fail := map[string]func(string, ...any){"error": t.Errorf, "fatal": t.Fatalf}[os.Getenv("HOW")]
		cfg := storm
		cfg.Judge = nil
		Check(t, cfg, func(w *sim.World) {
			w.AddServer(server)
			w.AddClient(sim.Go(func(p *sim.Proc) {
				_, written := sim.Call[answer](p, sim.Server(1), ask{Access: spec.Write, Value: 1}, 20*time.Millisecond)
				p.Sleep(150 * time.Millisecond)
				if a, ok := sim.Call[answer](p, sim.Server(1), ask{Access: spec.Read}, 20*time.Millisecond); written && ok && a.Value != 1 {
					fail("read %d, want 1", a.Value)
				}
			}))
		})
	}
}

func init() {
	properties["asserting client"] = assertingClient(forgetful)
	properties["content client"] = assertingClient(durable)
	properties["idle machine"] = func(t *testing.T) {
		CheckStateMachine(t, Standard(), machineOf(durable), func(*rapid.T, *Cluster[ask]) {})
	}
	properties["machine with the wrong t"] = func(t *testing.T) {
		CheckStateMachine(t, Standard(), machineOf(durable), func(*rapid.T, *Cluster[ask]) { t.Fatal("wrong") })
	}
}

func TestAnAssertionOfAClientLeavesAPlan(t *testing.T) {
	for _, how := range []string{"HOW=error ", "HOW=fatal "} {
		m := newModule(t)
		found := m.fails(t, "asserting client", how+"RAPID_SEED=1", "test violated at")
		if strings.Count(found, "read 0, want 1") != 1 || strings.Contains(found, "FailNow on a parent") {
			t.Errorf("want the message once, and none of package testing:\n%s", found)
		}
		file, plan := m.replayed(t, found)
		m.fails(t, "asserting client", how+"SIM_PLAN="+file, "read 0, want 1", "exact replay")

		if err := planfile.Write(filepath.Join(m.dir, filepath.Dir(file), "copy.yaml"), plan); err != nil {
			t.Fatal(err)
		}
		m.fails(t, "asserting client", how, "--- FAIL: TestInChild/copy.yaml", "--- FAIL: TestInChild/"+filepath.Base(file))
		m.passes(t, "content client", how+"RAPID_SEED=1 RAPID_CHECKS=10", "passes now")
	}
}

func TestAnAssertionOfAnActionReplays(t *testing.T) {
	const failure = "An action has failed: read 0, want "
	m := newModule(t)
	file, plan := m.replayed(t, m.fails(t, "asserting machine", "RAPID_SEED=1 RAPID_NOFAILFILE=true", failure))
	m.fails(t, "asserting machine", "RAPID_STEPS=2 SIM_PLAN="+file, failure, "exact replay")
	m.fails(t, "asserting machine", "RAPID_CHECKS=0", failure)
	m.passes(t, "durable machine", "RAPID_CHECKS=0", "passes now")
	m.passes(t, "idle machine", "RAPID_CHECKS=0", "its draws now give other actions")

	edit := func(plan faults.Plan, want string) {
		if err := planfile.Write(filepath.Join(m.dir, file), plan); err != nil {
			t.Fatal(err)
		}
		m.fails(t, "asserting machine", "SIM_PLAN="+file, want)
	}
	edit(withParam(plan, drawsParam, `{"version":2}`), "version is 2, and this build reads version 1")
	plan.Faults = []faults.Entry{}
	edit(plan, "the plan was changed, so the assertions of its actions do not apply")
}

func TestNumberedSeedsEvaluateTheAssertionsOfActions(t *testing.T) {
	m := newModule(t)
	file, _ := m.replayed(t, m.fails(t, "asserting machine", "SIM_SEEDS=5", "An action has failed"))
	m.fails(t, "asserting machine", "SIM_PLAN="+file, "An action has failed", "exact replay")
	m.passes(t, "durable machine", "SIM_SEEDS=5", "no violations in seeds 1-5")
}

func TestAnActionIsToldWhichTToUse(t *testing.T) {
	newModule(t).fails(t, "machine with the wrong t", "", "assert with the *rapid.T")
}
