package simtest

import (
	"cmp"
	"fmt"
	"testing"
	"time"

	"distsim/internal/advice"
	"distsim/internal/guests"
	"distsim/internal/hunt"
)

const progressEvery = 15 * time.Second // of wall time

// progress is a line for a hunt that has said nothing for a while, or "".
func (r *runner) progress() string {
	b := r.hunt.Budget
	if b == nil || b.Last.Sub(cmp.Or(r.told, b.Began)) < progressEvery {
		return ""
	}
	r.told = b.Last
	return fmt.Sprintf("simtest: %s: %s in %s so far (%v)\n", r.site.test, r.found(), r.runs(), b.Last.Sub(b.Began).Round(time.Second))
}

// found is what the hunt has found so far.
func (r *runner) found() string {
	switch {
	case len(r.hunt.Groups.All) > 0:
		return count(len(r.hunt.Groups.All), "new cause")
	case r.hunt.Known.Seen():
		return "only known failures"
	case len(r.seen.seen) > 0:
		return count(len(r.seen.seen), "expected violation")
	}
	return "no violations"
}

// runs names those so far. It gives a range only if all its seeds have run.
func (r *runner) runs() (text string) {
	o, ran := r.order, r.started.Load()-uint64(r.seen.skipped)
	switch {
	case r.hunt.Drawn && r.inputs > 0:
		return count(r.seen.Coverage.Runs, "plan") + " with " + count(r.inputs, "input")
	case r.hunt.Drawn:
		return count(r.seen.Coverage.Runs, "plan")
	case ran == 0 && len(r.hunt.Tried) > 0:
		return count(len(r.hunt.Tried), "saved plan")
	case ran < 1+o.index(r.last):
		text = count(int(ran), "seed")
	case r.last == o.from:
		text = fmt.Sprintf("seed %d", r.last)
	case o.shard.IsValid():
		text = fmt.Sprintf("shard %v of seeds %d-%d", o.shard, o.from, r.last)
	default:
		text = "seeds " + o.gaps.Text(o.from, r.last)
	}
	if r.shortRuns > 0 {
		text += " and " + count(r.shortRuns, "short run")
	}
	if r.order.noFaults {
		text += " without faults"
	}
	return text
}

// sum gives the verdict on all runs together, and says what they have covered, also without -v.
func (r *runner) sum(t *testing.T) {
	t.Helper()
	o, started := r.order, r.started.Load()
	if started == 0 && selects(causeSubtest) {
		t.Fatal("simtest: -run cannot select a cause, which only the seeds can find; run the whole test, or the replay command of the failure")
	}
	offered := started
	if !r.hunt.Drawn {
		offered = 1 + o.index(r.last)
	}
	r.noteEnding(t)
	r.keepDamage(t)
	r.hunt.AddDoubts(&r.seen.Coverage)
	sweep := r.sweep(r.seen.sweep(r.cfg))
	sweep.Unseen = len(r.seen.declared) > 0 && len(r.seen.seen) == 0 && offered > 1 && !r.sample && !r.isWrong() && !sweep.TooSlow
	sweep.Replay = !o.noFaults && !r.hunt.Drawn && (o.chosen && offered == 1 || started < offered)
	sweep.Replay = sweep.Replay || sweep.TooSlow || o.noFaults && r.cfg.input != nil // too few runs for doubts of coverage
	sweep.Calm, sweep.Final = o.noFaults, r.isHopeless()
	if !t.Failed() {
		r.decide(t, sweep)
	}
	if sweep.Failed {
		t.Fail()
	} else {
		r.seen.fail(t, sweep, r.runs())
	}
	why := sweep.Verdict()
	if r.erred.Load() && t.Failed() {
		why = min(why, hunt.WrongSetUp)
	}
	if x := r.seen.row; x != nil && why.Exit() != 0 {
		x.verdict = why.Word()
	}
	say(t, fmt.Sprintf("simtest: %s: %s\n%s", r.site.test, r.verdict(t.Failed(), why, offered), r.summary(t, sweep, offered)))
}

// summary is the text below the verdict.
func (r *runner) summary(t testing.TB, sweep *hunt.Sweep, offered uint64) string {
	s := sweep.Summary()
	s.Brief, s.Verbose = sweep.Failed && r.brief.Load(), testing.Verbose()
	if !t.Failed() && r.started.Load() > 0 {
		s.NotTested = r.gaps(t, offered > 1)
		s.Notes = append(r.settingsOfOthers(), r.fewChecks()...)
	}
	text := indentedLines(s.Lines())
	if testing.Verbose() && guests.Linked && r.discards.Count() > 0 {
		text += r.discards.String() + "\n"
	}
	return text
}

// verdict is the first line of the summary.
func (r *runner) verdict(failed bool, why hunt.Reason, offered uint64) string {
	text := "PASS, " + r.found() + " in " + r.runs()
	if failed {
		text = why.Word() + " (see above) after " + r.runs()
	}
	if r.seen.stoppedBy != "" {
		text += " (" + r.seen.stoppedBy + ")"
	}
	if r.started.Load() < offered && !failed {
		text += " (go test selected no other run)"
	}
	if r.seen.skipped > 0 {
		text += fmt.Sprintf(" (the test skipped %s)", count(r.seen.skipped, "other run"))
	}
	return text
}

// noteEnding says which limit has ended the seeds. Those that fit into the default budget count as all seeds of the test,
// for the required coverage.
func (r *runner) noteEnding(t testing.TB) {
	t.Helper()
	why, limits := r.hunt.Ending, r.hunt.Limits
	switch {
	case why == hunt.BudgetSpent && !limits.CPU.Default:
		r.seen.stoppedBy = r.hunt.StoppedBy()
	case why == hunt.BudgetSpent:
		r.seen.stoppedBy = r.hunt.StoppedBy() + advice.RunMoreSeeds.After("; ", r.cfg.audience)
	case r.hunt.TooSlow():
		errorf(t, "simtest: the test is too slow to finish before go test's timeout on this machine; raise -timeout, or %s", r.fewerRuns())
	case why == hunt.DeadlineNear:
		r.seen.stoppedBy = "stopped in time for go test's -timeout"
	}
	for i := range r.seen.Coverage.Demands {
		if d := &r.seen.Coverage.Demands[i]; why == hunt.BudgetSpent && limits.CPU.Default && d.Enough == standardSeeds {
			d.Enough = d.Runs
		}
	}
}

// fewerRuns names the setting with which a test that was too slow would have ended in time.
func (r *runner) fewerRuns() string {
	n := r.hunt.Affordable()
	switch {
	case r.order.chosen:
		return fmt.Sprintf("set SIM_SEEDS=%d", n)
	case r.hunt.Drawn && (n <= rapidChecks || !r.outlastsRapid()):
		return fmt.Sprintf("add -rapid.checks=%d", n)
	}
	return fmt.Sprintf("set Config.Seeds to %d", n)
}
