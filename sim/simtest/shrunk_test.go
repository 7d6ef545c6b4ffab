package simtest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"distsim/internal/dev/reporttest"
	"distsim/sim"
)

type (
	numbers struct{ Items []int }
	editDue struct{}
)

// editor sends a list to n2 and then overwrites it, so that n2 divides by zero.
type editor struct{ items []int }

func (e *editor) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	first := env.ID() == sim.Server(1)
	switch m := m.(type) {
	case sim.Boot:
		if first {
			e.items = []int{3}
			env.Send(sim.Server(2), numbers{e.items})
			env.Arm(editDue{}, 10*time.Millisecond)
		}
	case numbers:
		e.items = m.Items
		env.Arm(editDue{}, 20*time.Millisecond)
	case editDue:
		if first {
			e.items[0] = 0
		} else {
			env.Logf("%d", 6/e.items[0])
		}
	}
}

func twoEditors(_ *testing.T, w *sim.World) {
	for range 2 {
		w.AddServer(func() sim.Node { return &editor{} })
	}
	w.AddClient(busyFor(time.Second))
}

func TestFailingSeedIsRerunWithFreezeCheck(t *testing.T) {
	const found = "a rerun with FreezeCheck found a message that was modified after it was sent"
	m := newModule(t)
	m.fails(t, "editing a message", "", "(panic)", found, "At 10ms: a simtest.numbers sent by n1 at 0s was changed")
	m.fails(t, "editing a message", "", found) // by its saved plan
	if out := newModule(t).fails(t, "forgetful", ""); strings.Contains(out, "FreezeCheck") {
		t.Errorf("no message is modified, and yet:\n%s", out)
	}
}

// The explanation belongs to the shrunk run, and the trace hash to the original.
func TestReportSeparatesShrunkAndOriginalRun(t *testing.T) {
	m := newModule(t)
	out := m.fails(t, "forgetful", "")
	for _, name := range []string{"seed-1.html", "seed-1-small.html"} {
		if r := reporttest.Read(t, filepath.Join(m.dir, "testdata/sim/TestInChild", name)); !r.Displays {
			t.Errorf("%s has no timers for the player: %s", name, r.Note)
		}
	}
	listed := reporttest.Read(t, filepath.Join(m.dir, "testdata/sim/TestInChild/seed-1-small.html")).Stories[0]
	contains(t, out, "Shrunk counterexample ("+listed.Size+"):")
	head, rest, _ := strings.Cut(out, "Shrunk counterexample (")
	shrunk, original, _ := strings.Cut(rest, "original: ")
	original, commands, _ := strings.Cut(original, "report: ")
	contains(t, shrunk+commands, "n1 crashes (for ", "seed-1-small.yaml")
	contains(t, original, "trace hash ", "seed-1.yaml")
	if strings.Contains(head, "violated at") || strings.Contains(shrunk, "trace hash") || strings.Contains(original, "-small") {
		t.Errorf("the two runs are mixed:\n%s", out)
	}
}

func TestFailingSavedPlanIsShrunkAndExplained(t *testing.T) {
	m := newModule(t)
	m.fails(t, "forgetful", "")
	const explanation = "n1 restarts, and has lost: value 1→0"
	if out := m.fails(t, "forgetful", "", explanation); strings.Contains(out, "Shrunk counterexample") || strings.Contains(out, "trace records up to") {
		t.Errorf("a small plan should be explained, and not shrunk again:\n%s", out)
	}
	if err := os.Remove(filepath.Join(m.dir, "testdata/sim/TestInChild/seed-1-small.yaml")); err != nil {
		t.Fatal(err)
	}
	m.fails(t, "forgetful", "", "--- FAIL: TestInChild/seed-1.yaml", "Shrunk counterexample (", " steps, 1 fault, 2 operations", explanation)
	if got := strings.Join(m.plans(t), " "); got != "seed-1-small.yaml seed-1.yaml" {
		t.Errorf("plans: got %q, want the saved one and its small one", got)
	}
}

func TestFailureNamesAMissingSyncDir(t *testing.T) {
	newModule(t).fails(t, "nameless", "", `the crash erased the new file "value": no env.SyncDir followed`)
}

func TestAssertionInAnImpossibleScheduleIsTakenBack(t *testing.T) {
	out := newModule(t).fails(t, "punctual", "", "ignore the message above", "Shrunk counterexample (")
	if n := strings.Count(out, "the timer is late"); n != 1 {
		t.Errorf("the assertion has failed %d times, want once:\n%s", n, out)
	}
}
