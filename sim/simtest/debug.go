package simtest

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"distsim/faults"
	"distsim/internal/child"
	"distsim/internal/delve"
	"distsim/internal/guests"
	"distsim/internal/run"
	"distsim/sim"
)

// debug is the command that stops a plan at a record; "" for record 0.
func (s site) debug(file string, r *run.Result, record uint64) string {
	if record == 0 {
		return ""
	}
	if !r.Evidence().Memory {
		return fmt.Sprintf("%s replay %s --break %d", s.simctl(), s.fromRoot(file), record)
	}
	return delve.Test(s.pkg, s.test, filepath.ToSlash(file), record)
}

// step is the record at which to debug a failed run itself, rather than its shrunk one; 0: none.
func (o *Outcome) step() uint64 {
	if s := o.small; s != nil && !s.shrunk {
		return delve.Explained(s.run, s.why)
	}
	if o.record != nil {
		return delve.Violation(o.record, o.Findings[0].Property)
	}
	return delve.Violation(o.Result, o.Findings[0].Property)
}

// debug runs a plan up to the record of SIM_BREAK, and on to its end. It runs nothing else, so that the
// user's own breakpoints see one run. Only checks of recovery need runs before it, to get their baselines.
func (r *runner) debug(t testing.TB, plan faults.Plan) error {
	t.Helper()
	if err := delve.Attached(); err != nil && guests.Linked {
		return r.debugGuest(t, plan)
	} else if err != nil {
		fatalf(t, "simtest: SIM_BREAK=%d: %v", r.order.breakAt, err)
	}
	stop := &sim.Breakpoint{Record: r.order.breakAt}
	result, err := r.candidate(t, plan, run.Options{Records: true, Break: stop})
	if err != nil {
		return err
	}
	if err := delve.Missed(stop, result.Trace); err != nil {
		fatalf(t, "simtest: SIM_BREAK=%d: %v", r.order.breakAt, err)
	}
	if o := outcomeOf(result, r.cfg.System == nil); o.Failed() {
		errorf(t, "%v", o)
	}
	return nil
}

// debugGuest starts Delve on the Go guest that has the record of SIM_BREAK.
func (r *runner) debugGuest(t testing.TB, plan faults.Plan) error {
	t.Helper()
	rerun := func(o sim.Observer) (*run.Result, error) {
		return r.candidate(t, plan, run.Options{Records: true, Observer: o})
	}
	usual, err := rerun(nil)
	if err != nil {
		return err
	}
	if err := delve.Guest(usual, r.order.breakAt, rerun, os.Stderr); err != nil && usual.Evidence().Memory {
		fatalf(t, "simtest: SIM_BREAK=%d: %v", r.order.breakAt, err)
	} else if err != nil {
		fmt.Print(printable("simtest: SIM_BREAK=%d: %v\n", r.order.breakAt, err))
		child.Exit(2) // simctl takes 1 for the failure of the plan
	}
	if o := outcomeOf(usual, r.cfg.System == nil); o.Failed() {
		errorf(t, "%s", o.Findings[0].head())
	}
	return nil
}

// parseBreak reads SIM_BREAK; 0 if it is not set.
func parseBreak(s, plan string) (uint64, error) {
	if s == "" {
		return 0, nil
	}
	record, err := delve.ParseRecord(s)
	if err == nil && plan == "" {
		return 0, fmt.Errorf("SIM_BREAK=%s needs SIM_PLAN, the plan in which to stop", s)
	}
	return record, named("SIM_BREAK", s, "a record number such as 126", err)
}
