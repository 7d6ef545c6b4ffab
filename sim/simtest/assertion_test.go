package simtest

import (
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"pgregory.net/rapid"

	"distsim/checker/spec"
	"distsim/faults"
	"distsim/internal/plan/planfile"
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
	properties["skipping once"] = func(t *testing.T) {
		var skip sync.Once
		Check(t, storm, func(w *sim.World) {
			serve(forgetful)(t, w)
			w.AddClient(sim.Go(func(*sim.Proc) { skip.Do(t.SkipNow) }))
		})
	}
	properties["sharing a slice"] = sharing(func(row []int) sim.Message { return row })
	properties["sharing a pointer"] = sharing(func(row []int) sim.Message { return &row[0] })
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
	m.fails(t, "idle machine", "RAPID_CHECKS=0", "its draws now give other actions", "to record the plan again")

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

func TestASkippedCheckHidesNoLaterFailure(t *testing.T) {
	newModule(t).fails(t, "skipping once", "RAPID_SEED=1 SIM_SHRINK=0", "linearizable violated")
}

// sharing has a client that changes what it has sent.
func sharing(message func(row []int) sim.Message) func(t *testing.T) {
	return func(t *testing.T) {
		Check(t, calm(), func(w *sim.World) {
			serve(durable)(t, w)
			w.AddClient(sim.Go(func(p *sim.Proc) {
				row := []int{1}
				p.Send(sim.Server(1), message(row))
				row[0]++
			}))
		})
	}
}

func TestASharedMessageLeavesAPlan(t *testing.T) {
	m := newModule(t)
	write(t, filepath.Join(m.dir, "go.mod"), "module distsim/sim/simtest\n") // only the nodes of the package under test are watched
	file, _ := m.replayed(t, m.fails(t, "sharing a slice", "RAPID_SEED=1", "frozen violated"))
	m.fails(t, "sharing a slice", "SIM_PLAN="+file, "two nodes share a message", "exact replay")
	m.know(t, accepting(submatch(t, m.fails(t, "sharing a slice", "SIM_SHRINK=0"), `cause: (frozen.*)`)))
	m.passes(t, "sharing a slice", "RAPID_SEED=1 RAPID_CHECKS=5", "only known failures", "in 3 of 5 seeds")
	m.passes(t, "sharing a pointer", "RAPID_SEED=1 RAPID_CHECKS=5", "passes now", "through a message")
}
