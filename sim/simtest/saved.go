package simtest

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"distsim/faults"
	"distsim/internal/guests"
	"distsim/internal/hunt"
	"distsim/internal/plan/planfile"
	"distsim/internal/report/cause"
	"distsim/internal/run"
	"distsim/internal/text/escape"
	"distsim/internal/text/limited"
	"distsim/internal/text/numbered"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// savedPlan runs the plan of an earlier failure as a subtest.
func (r *runner) savedPlan(t *testing.T, file string) {
	t.Helper()
	ok := t.Run(filepath.Base(file), func(t *testing.T) {
		t.Helper()
		r.rerun(t, file, false)
	})
	if !ok && len(r.hunt.Groups.All) == 0 { // it could not run
		r.hunt.Halt()
	}
}

// replay runs the plan that SIM_PLAN names.
func (r *runner) replay(t *testing.T, file string) {
	t.Helper()
	t.Run("replay", func(t *testing.T) {
		t.Helper()
		r.rerun(t, r.site.locate(file), true)
	})
}

// rerun runs a plan file and compares what happens with what it expects. The whole story
// is for whoever asked for this plan.
func (r *runner) rerun(t testing.TB, file string, whole bool) {
	t.Helper()
	r.site.track(file)
	data, err := limited.ReadFile(file, limited.Plan)
	if err != nil {
		fatalf(t, "simtest: cannot read a plan: %s", escape.Line(err.Error()))
	}
	plan, err := r.decode(t, file, data)
	if err != nil {
		fatalf(t, "simtest: %v", err)
	}
	if r.order.breakAt != 0 {
		if err := r.debug(t, plan); err != nil {
			fatalf(t, "simtest: %v", inFile(file, data, err))
		}
		return
	}
	job, budget := hunt.Job{Kind: hunt.Saved, File: file}, r.order.shrink
	if whole {
		job.Kind, budget = hunt.Rerun, 0
	}
	o := r.try(t, attempt{job: job, plan: plan, whole: whole,
		tell: func(o *Outcome) string {
			doubt := ""
			if !o.asserted {
				doubt = r.doubt(t, file, plan, o.Findings[0].Property)
			}
			if !t.Failed() {
				r.analyze(t, o, file, budget)
			}
			if whole && !t.Failed() {
				r.listSteps(t, o)
			}
			_, compared := o.compare(plan.Expect)
			return o.footer(r.filesOf(o, file), o.idle()+compared+doubt)
		},
		blame: func(err error) error { return inFile(file, data, err) },
	})
	if o == nil {
		return
	}
	same, compared := o.compare(plan.Expect)
	if whole && !same {
		errorf(t, "simtest: %s\n%s", escape.Line(file), indented("  ", compared+o.idle()))
		return
	}
	if err := r.stale(t, file, plan, o); err != nil {
		fatalf(t, "simtest: %s: %v", escape.Line(file), err)
	}
	if !r.passesNearby(t, file, plan, o) {
		return
	}
	text := fmt.Sprintf("simtest: %s passes now; keep it as a regression test, or delete it\n%s%s", escape.Line(file), o.report(whole), indented("  ", o.idle()+compared))
	if whole {
		say(t, text)
	} else {
		logf(t, "%s", text)
	}
}

// stale returns an error for a plan that has passed, but cannot guard its bug.
func (r *runner) stale(t testing.TB, file string, plan faults.Plan, o *Outcome) error {
	_, hasDraws := plan.Param(drawsParam)
	if in := r.cfg.input; in != nil && in.act != nil && !hasDraws && filepath.Base(filepath.Dir(file)) == "assertions" { // of an earlier version
		return fmt.Errorf("the plan has no draws, so it cannot repeat the assertion of its actions; %s", hunt.RecordAgain)
	}
	return hunt.Stale(plan, o.Result, func(plan faults.Plan, opt run.Options) (result *run.Result, err error) {
		apart(func() { result, err = r.candidate(t, plan, opt) })
		return result, err
	})
}

// inFile gives an error its place in a plan's file.
func inFile(file string, data []byte, err error) error {
	if placed := planfile.Blame(file, data, err); placed != err {
		return placed
	}
	return fmt.Errorf("%s: %w", escape.Line(file), err)
}

// idle lists what of the plan came to nothing: its faults found no target, or the plan
// is older than the code, or was edited.
func (o *Outcome) idle() string {
	var s strings.Builder
	for _, line := range escape.List(o.Result.Unapplied) {
		fmt.Fprintf(&s, "not applied: %s\n", line)
	}
	if c := o.Result.Coverage; c != nil && c.Lacking != "" {
		fmt.Fprintf(&s, "not tested: %s\n", c.Lacking)
	}
	return s.String()
}

// decode reads a plan and refuses one of another test.
func (r *runner) decode(t testing.TB, file string, data []byte) (faults.Plan, error) {
	plan, err := planfile.DecodeNamed(file, data, func(string) ops.Vocabulary { return r.cfg.vocabulary() }, func() map[sim.NodeID]string {
		empty, err := r.candidate(t, faults.Plan{Version: faults.Version, Faults: []faults.Entry{}}, run.Options{MaxRecords: 1})
		if err != nil {
			return nil
		}
		return empty.Trace.NodeNames
	})
	if err != nil {
		return faults.Plan{}, err
	}
	if want := r.site.scenario(); plan.Scenario != want {
		return faults.Plan{}, fmt.Errorf("%s: scenario: the plan belongs to %s, but this test is %s%s", escape.Line(file), escape.Short(plan.Scenario), want,
			"\n(after renaming a test, change the plan's scenario or delete the plan; with SIM_PLAN, select the plan's test with -run)")
	}
	return plan, nil
}

// save writes a failed run's files and returns the footer.
func (r *runner) save(o *Outcome, notes string) string { return o.footer(r.keep(o), notes) }

// keep writes a failed run's plan and HTML report.
func (r *runner) keep(o *Outcome) files {
	plan := r.planOf(o)
	file, err := r.site.keep(plan)
	if err != nil {
		return unsaved(plan, err)
	}
	saved := r.filesOf(o, file)
	saved.bare = r.site.fromLog(o, file)
	return saved
}

// planOf is the plan that repeats an outcome, for a file of this test.
func (r *runner) planOf(o *Outcome) faults.Plan {
	plan := cause.Recorded(o.Result)
	plan.Scenario = r.site.scenario()
	return plan
}

// keep stores a plan in its file.
func (s site) keep(plan faults.Plan) (file string, err error) {
	if err := os.MkdirAll(s.folder(), 0o755); err != nil {
		return "", err
	}
	file = s.fileFor(plan)
	return file, planfile.Write(file, plan)
}

// fileFor names a plan after its seed. A plan that stands there already and says
// something else, or was edited, stays; the new one then gets the hash of its run as a
// second name, and a number if that is taken too.
func (s site) fileFor(plan faults.Plan) string {
	return free(fmt.Sprintf("%s/seed-%d", s.folder(), plan.Seed), plan)
}

func free(name string, plan faults.Plan) string {
	isFree := func(file string) bool { return !exists(file) || holds(file, plan) }
	if isFree(name + ".yaml") {
		return name + ".yaml"
	}
	return numbered.First(fmt.Sprintf("%s-%.8s.yaml", name, plan.Expect.Hash), isFree)
}

// holds reports whether a file holds the plan without edits, whatever it expects.
func holds(file string, plan faults.Plan) bool {
	data, err := limited.ReadFile(file, limited.Plan)
	if err != nil {
		return false
	}
	old, err := planfile.Decode(file, data)
	if err != nil || !planfile.Unedited(data) {
		return false
	}
	old.Expect, plan.Expect, plan.Comments = nil, nil, nil
	a, err1 := planfile.Encode(old)
	b, err2 := planfile.Encode(plan)
	return err1 == nil && err2 == nil && bytes.Equal(a, b)
}

// compare says in a line how a run differs from what its plan expects. It is the same as
// far as anybody can tell: hashes of different builds prove nothing.
func (o *Outcome) compare(want *faults.Expect) (same bool, text string) {
	switch {
	case want == nil:
		return true, ""
	case want.Edited:
		return true, "the plan was edited after it was recorded, so trace hashes are not compared\n"
	case want.Hash == "":
		return true, ""
	}
	if other := o.otherCause(want); other != "" {
		return true, other
	}
	switch got := fmt.Sprintf("%016x", o.Hash()); {
	case got == want.Hash:
		return true, "exact replay (trace hash matches)\n"
	case o.Result.ChangedFiles(want) != "":
		return true, "this run may differ from the recorded one; " + o.Result.ChangedFiles(want) + "\n"
	case run.SameBuild(want.Build, o.Result.Build) && strings.HasSuffix(want.Build, guests.NativeMark):
		return false, "replay diverged: the same build recorded trace hash " + want.Hash + ". If you edited the plan, delete its expect key.\n" +
			"A native program may also see a difference between the machines that plans do not record, such as a file that it lists but does not read.\n" +
			"If a second replay has the trace hash of this one, that is the likely cause.\n"
	case run.SameBuild(want.Build, o.Result.Recorded().Expect.Build):
		return false, "replay diverged: the same build recorded trace hash " + want.Hash + ". If you edited the plan, delete its expect key.\n" +
			"Otherwise the code is not deterministic, or depends on state left by earlier runs.\n"
	default:
		return true, "another build recorded the plan (trace hash " + want.Hash + "), so this run may differ from the recorded one\n"
	}
}

// otherCause is a line if the run has the verdicts of its plan, but other causes.
func (o *Outcome) otherCause(want *faults.Expect) string {
	list, _ := cause.Differences(o.Result, want)
	if len(list) != 1 || list[0].What != "cause" {
		return ""
	}
	return fmt.Sprintf("this is not the failure that the plan recorded, which was %s\n", escape.Line(list[0].Expected))
}
