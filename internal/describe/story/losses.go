package story

import (
	"path"
	"slices"
	"strings"

	"distsim/internal/describe/activity"
	"distsim/sim"
)

// A crash may erase hundreds of writes, and a run may have many crashes. These are the ones to tell.

// fileOf is the file in the words of a loss.
func fileOf(loss string) string {
	_, file, _ := strings.Cut(loss, `"`)
	file, _, _ = strings.Cut(file, `"`)
	return file
}

// complaints are the errors that a node has logged after a record.
func (t *Teller) complaints(after *sim.Record) []*activity.Event {
	return slices.DeleteFunc(slices.Clone(t.wholeRun()), func(e *activity.Event) bool {
		return e.Kind != sim.KindLog || e.Node != after.Node || e.Seq < after.Seq || !e.Alarming()
	})
}

// namesLoss reports whether one of some log lines has the name of a lost file. A short one may be there by chance.
func namesLoss(lines []*activity.Event, loss string) bool {
	const shortest = 8
	name := path.Base(fileOf(loss))
	return len(name) >= shortest && slices.ContainsFunc(lines, func(e *activity.Event) bool { return strings.Contains(e.Text, name) })
}

// namedCrash is the latest before a record that has erased a file which its node then names in an error.
func (t *Teller) namedCrash(end uint64) []moment {
	var crash *sim.Record
	var complaints []*activity.Event
	for _, e := range slices.Backward(t.trace.Erased) {
		r := t.trace.At(e.Crash)
		if r == nil || r.Seq > end {
			continue
		}
		if crash == nil || crash.Seq != r.Seq {
			crash, complaints = r, t.complaints(r)
		}
		if f := t.stoppedBy(crash); f != nil && namesLoss(complaints, e.Words) {
			return []moment{t.weighted(f, evidence)}
		}
	}
	return nil
}

// sortByImportance orders the losses of a crash: first those of files that the node later names in an error, then of those that
// it has ever synced, then by their last write.
func (t *Teller) sortByImportance(losses []string, boot *sim.Record) {
	synced, written := map[string]bool{}, map[string]int{}
	for i, r := range t.trace.Records()[:boot.Seq] {
		if r.Node == boot.Node && r.Kind == sim.KindSync {
			synced[t.trace.NameOf(&r.Core)] = true
		} else if r.Node == boot.Node && r.Kind == sim.KindWrite {
			written[t.trace.NameOf(&r.Core)] = i
		}
	}
	complaints, importance := t.complaints(boot), map[string]int{}
	for _, loss := range losses {
		file := fileOf(loss)
		importance[loss] = written[file] + int(boot.Seq)*(boolean(synced[file])+2*boolean(namesLoss(complaints, loss)))
	}
	slices.SortStableFunc(losses, func(a, b string) int { return importance[b] - importance[a] })
}
