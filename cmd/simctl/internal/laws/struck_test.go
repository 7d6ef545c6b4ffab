//go:build linux

package laws

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/internal/hunt"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// A bug that has struck is reported. Each bug of the corpus marks, unseen by the checks, the moment at which it does
// lasting damage. That very seed must fail or raise a doubt, or its summary must name the limit that hid it.
//
// The gate samples one seed of the thorough bugs, and of those that no seed finds. TestSweepBugsAreFound requires each bug to show its mark.
func TestSweepABugThatHasStruckIsReported(t *testing.T) {
	sweep.Only(t)
	for _, s := range corpus(t) {
		for _, b := range s.bugs(t) {
			if b.Exempt != "" || b.Cause != "" && !s.isThorough(t, b) && !testlevel.Further(t) {
				continue
			}
			t.Run(s.name+"/"+b.Name, func(t *testing.T) {
				test := s.open(t, b.Name)
				from, to := sweep.Few(t, 1, findsWithin, 1)
				skipped := max(b.From, 1) - 1
				marked := false
				for seed := from; seed <= to; seed++ {
					if reportsDamage(t, test, b, skipped+seed) {
						marked = true
					}
				}
				if !marked && isRelease(t) {
					t.Error("no seed has the mark of the bug's damage")
				}
			})
		}
	}
}

// reportsDamage checks the law on one seed, and reports whether that has a mark.
func reportsDamage(t *testing.T, test hunt.Test, b bug, seed int) (marked bool) {
	t.Helper()
	r, err := test.Run(seeded(seed), run.Options{Records: true})
	must(t, err)
	marks := b.marks(t, r)
	lasting := slices.IndexFunc(marks, func(mark sim.Record) bool { return !b.Volatile || !bootsAfter(r, mark) })
	if lasting < 0 || len(causesOf(r)) > 0 {
		return len(marks) > 0
	}
	report := hunted(t, test, seed, seed)
	if report.Doubts.Standing.Has(b.Doubt) {
		return true
	}
	summary := strings.Join(report.Sweep().Summary().Lines(), "\n")
	if b.HiddenBy == "" || !strings.Contains(summary, b.HiddenBy) {
		mark := marks[lasting]
		t.Errorf("seed %d passes at %v, although the bug has struck on %v at %v:\n%s", seed, r.End, mark.Node, mark.At, summary)
	}
	return true
}

// marks returns the records at which a bug has done damage.
func (b bug) marks(t *testing.T, r *run.Result) (marks []sim.Record) {
	t.Helper()
	isMark := derivations[b.Derived]
	if isMark == nil {
		t.Fatalf("there is no derivation %q", b.Derived)
	}
	for _, record := range r.Trace.Records() {
		if isMark(r, record) {
			marks = append(marks, record)
		}
	}
	return marks
}

// derivations report whether a record is a mark, by bug.Derived.
var derivations = map[string]func(*run.Result, sim.Record) bool{
	"":                printsMark,
	"lost-submission": losesSubmission,
	"repeated-id":     repeatsID,
	"replica-reboots": rebootsReplica,
	"second-charge":   chargesAgain,
	"split-decision":  splitsDecision,
}

// printsMark accepts the line "damage done". A program that abandons work which may be finished all the same prints
// "damage done to WORK". That counts unless a node prints "finished WORK", or the work is an unacknowledged submission.
func printsMark(r *run.Result, at sim.Record) bool {
	work, ok := strings.CutPrefix(line(at), "damage done to ")
	if !ok {
		return line(at) == "damage done"
	}
	unacknowledged := func(op history.Op) bool { return submitted(op) == work && op.Outcome != history.OK }
	return !prints(r, "finished "+work) && !slices.ContainsFunc(r.Operations, unacknowledged)
}

// losesSubmission accepts a store's list of recovered ids if it lacks an acknowledged one.
func losesSubmission(r *run.Result, at sim.Record) bool {
	ids, ok := strings.CutPrefix(line(at), "recovered ")
	return ok && slices.ContainsFunc(r.Operations, func(op history.Op) bool {
		id := submitted(op)
		return id != "" && returnedBefore(op, at) && !strings.Contains(ids, strconv.Quote(id))
	})
}

// repeatsID accepts the return of an id that a client has had before. The server has forgotten that it issued it.
func repeatsID(r *run.Result, at sim.Record) bool {
	if at.Kind != sim.KindReturn {
		return false
	}
	i := slices.IndexFunc(r.Operations, func(op history.Op) bool { return op.Outcome == history.OK && op.Returned == at.Seq })
	return i >= 0 && slices.ContainsFunc(r.Operations, func(op history.Op) bool {
		return returnedBefore(op, at) && fmt.Sprint(op.Output) == fmt.Sprint(r.Operations[i].Output)
	})
}

// rebootsReplica accepts a boot that finds the file of an earlier one. A printed mark would become the name of an exit's cause.
func rebootsReplica(r *run.Result, at sim.Record) bool {
	return at.Kind == sim.KindBoot && r.Trace.NodeNames[at.Node] == "replica" &&
		slices.ContainsFunc(r.Trace.Records()[:at.Seq], func(x sim.Record) bool { return x.Kind == sim.KindSynced && x.Node == at.Node })
}

// chargesAgain accepts the bank's log line about an order that it has already charged.
func chargesAgain(r *run.Result, at sim.Record) bool {
	order := func(x sim.Record) string {
		_, rest, _ := strings.Cut(line(x), "charged order ")
		id, _, _ := strings.Cut(rest, " ")
		return id
	}
	id := order(at)
	return id != "" && slices.ContainsFunc(r.Trace.Records()[:at.Seq-1], func(x sim.Record) bool { return order(x) == id })
}

// splitsDecision accepts the abort of a transaction that another node commits.
func splitsDecision(r *run.Result, at sim.Record) bool {
	id, ok := strings.CutPrefix(line(at), string(ops.Aborted)+" ")
	return ok && prints(r, string(ops.Committed)+" "+id)
}

// line is what a record prints; "" if it is of another kind.
func line(at sim.Record) string {
	if at.Kind != sim.KindLog {
		return ""
	}
	return at.Text
}

func prints(r *run.Result, text string) bool {
	return slices.ContainsFunc(r.Trace.Records(), func(x sim.Record) bool { return line(x) == text })
}

func bootsAfter(r *run.Result, at sim.Record) bool {
	return slices.ContainsFunc(r.Trace.Records()[at.Seq:], func(x sim.Record) bool { return x.Kind == sim.KindBoot && x.Node == at.Node })
}

func returnedBefore(op history.Op, at sim.Record) bool {
	return op.Outcome == history.OK && op.Returned < at.Seq
}

// submitted is the id of a submission; "" for another operation.
func submitted(op history.Op) string {
	submit, _ := op.Input.(ops.Submit)
	return submit.ID
}
