//go:build linux

package laws

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"distsim/faults"
	"distsim/internal/describe/story"
	"distsim/internal/dev/semanticstest"
	"distsim/internal/dev/sweep"
	"distsim/internal/doubt"
	"distsim/internal/hunt"
	"distsim/internal/plan/matrix"
	"distsim/internal/run"
	"distsim/internal/semantics"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/simtest"
)

// inbox has a subscription, a blocking pop, and a pool that is too large to measure. No restart repairs it.
func inbox(p guest.Program) (simtest.Config, func(*sim.World)) {
	cfg := simtest.Standard().Protect(sim.Server(2))
	cfg.Probe = p.Node("smoke", "inbox")
	return cfg, func(w *sim.World) {
		w.AddNamedServer("hub", p.Node("hub"))
		w.AddNamedServer("inbox", p.Node("inbox"))
	}
}

func openInbox(t *testing.T, bugs ...string) hunt.Test {
	t.Helper()
	sweep.Only(t)
	s := inGo("inbox", inbox)
	return s.open(t, bugs...)
}

// batchWith is the plan of the first seed that has a cell of a column.
func batchWith(test hunt.Test, column matrix.Column) faults.Plan {
	cells := test.Control(nil).Matrix.Report().Cells
	i := slices.IndexFunc(cells, func(e matrix.Entry) bool { return e.Column == column })
	return seeded(int(cells[i].Seed))
}

// This is the control of the tests below.
func TestSweepACorrectInboxPassesEveryCell(t *testing.T) {
	test := openInbox(t)
	report := hunted(t, test, 1, int(test.Control(nil).Matrix.Seeds()))
	passes(t, report)
	summary := strings.Join(report.Sweep().Summary().Lines(), "\n")
	if m := report.Coverage.Matrix; len(m.With(matrix.Passed)) != len(m.Cells) {
		t.Errorf("a cell has not passed:\n%s", summary)
	}
	if !strings.Contains(summary, "no pool with a constant size of 2 to 15 connections was found") {
		t.Errorf("the summary lacks the limit for pools:\n%s", summary)
	}
}

func TestSweepAFaultReachesTheReplyToABlockingPopOfTheInbox(t *testing.T) {
	test := openInbox(t)
	plan := mustRun(t, test, batchWith(test, matrix.LostReply)).Plan
	plan.Faults = slices.DeleteFunc(plan.Faults, func(e faults.Entry) bool {
		f, ok := e.Fault.(faults.ResetConnection)
		return !ok || !f.Reply || f.Truncate || !strings.HasPrefix(f.Request, "POP")
	})
	semanticstest.Sides(t, semantics.BlockingRequests, false, true, func(version int) bool {
		plan.Semantics = version
		r, err := test.Run(plan, run.Options{Records: true})
		must(t, err)
		return slices.ContainsFunc(r.Trace.Struck, func(s sim.Struck) bool { return s.Send != 0 })
	})
}

func TestSweepAStallOfTheInboxNamesItsHalfOpenConnection(t *testing.T) {
	for bug, parts := range map[string][]string{
		"awaits-reply":  {"for the reply to `PUBLISH", "set a timeout or keep-alive"},
		"awaits-events": {"for data from hub after `SUBSCRIBE events`", "add a heartbeat or keep-alive"},
	} {
		t.Run(bug, func(t *testing.T) {
			test := openInbox(t, bug)
			r, err := test.Run(batchWith(test, matrix.FrozenPowerLoss), run.Options{Records: true})
			if err != nil || len(r.Findings) == 0 {
				t.Fatalf("got no failure: %v", err)
			}
			told := r.Stories()[0]
			for _, part := range append(parts, "that hub lost in its crash") {
				if !strings.Contains(fmt.Sprint(told.Waits), part) {
					t.Errorf("the waits lack %q: %v", part, told.Waits)
				}
			}
			if len(r.Trace.Erased) == 0 || strings.Contains(fmt.Sprint(told.Steps), "erased") {
				t.Errorf("the crash has erased %v; want a loss that the steps leave out: %v", r.Trace.Erased, told.Steps)
			}
			isHint := slices.ContainsFunc(told.Waits, func(w story.Wait) bool { return w.Hint && strings.Contains(w.Text, parts[0]) })
			if strings.Contains(fmt.Sprint(told.Steps), "unsynced writes are lost") != isHint {
				t.Errorf("the steps must mention the loss only if the wait is a hint: %v, %v", told.Steps, told.Waits)
			}
		})
	}
}

func TestSweepTheMatrixDrainsTheLargePoolOfTheInbox(t *testing.T) {
	test := openInbox(t, "drains-pool")
	r := mustRun(t, test, batchWith(test, matrix.ResetOften))
	if failed := r.Coverage.Matrix.With(matrix.Failed); len(failed) != 1 || failed[0].Column != matrix.ResetOften {
		t.Errorf("got %q and %q; want a failure of the repeated resets", causesOf(r), r.Coverage.Matrix.Lines())
	}
}

func TestSweepADoubledHandlerOfTheInboxIsADoubt(t *testing.T) {
	test := openInbox(t, "adds-handler", "scans")
	seed := int(batchWith(test, matrix.Outage).Seed)
	report := hunted(t, test, seed, seed)
	if report.Exit() != 3 || !report.Doubts.Standing.Has(doubt.RepeatedWork) {
		t.Errorf("got the exit status %d and the doubts %v", report.Exit(), report.Doubts.Standing)
	}
	has := func(prefix string) bool {
		return slices.ContainsFunc(report.Coverage.Damage, func(x run.Damage) bool { return strings.HasPrefix(x.Cause, prefix) })
	}
	if !has("copies: PUSH") || has("copies: SCAN") {
		t.Errorf("got %v; want copies of PUSH, and none of SCAN, whose number grows with the data", report.Coverage.Damage)
	}
}
