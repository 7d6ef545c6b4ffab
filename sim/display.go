package sim

import (
	"fmt"
	"strconv"
	"time"

	"distsim/internal/kernel/display"
)

// Displayer is implemented by a node, or a part of one, that shows extra information in the player, the animation in
// the HTML report. By default the player draws only a node's view and timers. Display is called after each step, and
// only in a run that is drawn. It must not change the node, or use its Env.
type Displayer interface{ Display(d *Display) }

// Display collects what the player draws for one node.
type Display struct {
	items []display.Item
	part  string
}

// displayedEntries is how many entries at the end of a log are read after each step.
const displayedEntries = 12

// Log shows a replicated log with the indexes first to last, which is committed up to and including commit.
// entry returns the term and the command at an index. Only the last 12 entries are read. A node or part has one log.
func (d *Display) Log(first, last, commit int, entry func(index int) (term int, command any)) {
	d.add(display.Log, d.part, 0, display.Item{N: int64(commit), M: int64(last)})
	for i := max(first, last+1-displayedEntries); i <= last; i++ {
		term, command := entry(i)
		d.add(display.Entry, d.part, int64(i), display.Item{N: int64(term), Text: displayText(command)})
	}
}

// Lease shows that, as far as this node knows, holder has a lock until this node's Env.Now reads until.
// The fencing token is 0 if there is none.
func (d *Display) Lease(lock string, holder NodeID, token uint64, until int64) {
	d.lease(display.WallLease, lock, holder, token, until)
}

// MonotonicLease is like [Display.Lease], but the lease lasts until this node's Env.Elapsed reads until.
func (d *Display) MonotonicLease(lock string, holder NodeID, token uint64, until time.Duration) {
	d.lease(display.Lease, lock, holder, token, int64(until))
}

func (d *Display) lease(kind display.Kind, lock string, holder NodeID, token uint64, until int64) {
	if holder == 0 { // the lock is free
		return
	}
	item := display.Item{N: until}
	if token != 0 {
		item.Text = strconv.FormatUint(token, 10)
	}
	d.add(kind, lock, int64(holder), item)
}

// Countdown shows the time until this node's Env.Elapsed reads until, like a timer. It is for a deadline that
// the node checks without a timer of its own.
func (d *Display) Countdown(name string, until time.Duration) {
	d.add(display.Timer, name, 0, display.Item{N: int64(until)})
}

// Value shows a value on the node, such as a key of its store.
// The value named "node" says what the node is, such as "file server", and goes beside its name.
func (d *Display) Value(name string, value any) {
	d.add(display.Value, name, 0, display.Item{Text: displayText(value)})
}

// Transaction shows this node's vote on a transaction, and the decision that it knows; either may be "".
// A node is blocked while it can neither commit nor abort by itself.
func (d *Display) Transaction(id, vote, decision string, blocked bool) {
	d.add(display.Transaction, id, 0, display.Item{N: outcome(blocked), Text: vote + "\t" + decision})
}

func (d *Display) add(kind display.Kind, name string, index int64, item display.Item) {
	item.Key = display.Key{Kind: kind, Name: name, Index: index}
	d.items = append(d.items, item)
}

func displayText(value any) string {
	switch v := value.(type) {
	case nil:
		return ""
	case string:
		return v
	}
	return Summary(value)
}

// Displayed lists the timers of a node, the items that it and its parts display, and its unsynced files, in that order.
// It is not part of the API.
func (w *World) Displayed(id NodeID) []display.Item {
	var d Display
	m := w.mustMachine(id)
	count := map[int32]int64{}
	for _, t := range w.Timers(id) {
		d.add(display.Timer, w.trace.Names[t.Type].Name, count[t.Type], display.Item{N: m.clock.local(w.now) + int64(t.Left)})
		count[t.Type]++
	}
	for _, e := range m.envs {
		if e != nil {
			d.collect(e)
		}
	}
	d.add(display.Unsynced, "", 0, display.Item{Text: m.disk.unsyncedFiles()})
	return d.items
}

// collect calls the Display method of an Env's own handler. A panic is shown, and does not end the run.
func (d *Display) collect(e *Env) {
	n, ok := e.node.(Displayer)
	if !ok {
		return
	}
	defer func() {
		if r := recover(); r != nil {
			d.Value("Display panicked", fmt.Sprint(r))
		}
	}()
	d.part = e.PartName()
	n.Display(d)
}
