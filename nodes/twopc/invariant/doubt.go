package invariant

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/nodes/twopc/bank"
	"distsim/sim"
)

// InDoubt watches how long participants are in doubt: from the yes until they know
// the decision, crashes in between included. It is for one world:
//
//	w.AddInvariant(d.Watch(), d.Within("in-doubt-bounded", 4*time.Second))
type InDoubt struct {
	// Ended, if set, is told of each spell that is over.
	Ended func(at sim.NodeID, tx bank.Tx, lasted time.Duration)

	// CrashStop is that machines crash for good: the dead are in doubt about nothing.
	CrashStop bool

	open    []Doubt     // oldest first
	able    []able      // beside open
	idle    []*downtime // of each machine that was ever in doubt
	looked  sim.Time    // the event before
	longest spell       // that is over
	bounded bool        // by Within, which alone needs downtimes
	members sim.PerNode[progress]
}

// Doubt is one participant in doubt about one transaction.
type Doubt struct {
	At    sim.NodeID
	Tx    bank.Tx
	Since sim.Time
}

// able is for how long the machine of a doubt could have learned the decision.
type able struct {
	*downtime
	voted sim.Time // less what the machine had not run for by then
}

// since is when it voted, and later by as long as it did not run.
func (a able) since() sim.Time { return a.voted + a.total }

// downtime is for how long a machine did not run.
type downtime struct {
	id      sim.NodeID
	total   sim.Time
	stopped bool
}

// look counts the time since the event before.
func (m *downtime) look(w *sim.World, passed sim.Time) {
	if m.stopped {
		m.total += passed
	}
	m.stopped = !w.Up(m.id) || w.Paused(m.id)
}

// spell is a doubt that is over, and how long its machine was running until then.
type spell struct {
	Doubt
	lasted time.Duration
}

// progress is how much has been seen of a machine.
type progress struct {
	incarnation uint32
	seen        int
}

// Watch is what takes note of every event; it comes before Within.
func (d *InDoubt) Watch() sim.Invariant { return sim.ObserveFocused(d.focus) }

// focus follows the transactions of a server. Time passes at the events of any machine.
func (d *InDoubt) focus(w *sim.World, id sim.NodeID) func() {
	if d.CrashStop {
		d.bury(func(x Doubt) bool { return !w.Up(x.At) })
	}
	node, ok := w.Node(id).(Node)
	if !ok || !id.IsServer() {
		return func() { d.passes(w) }
	}
	p := d.members.Of(id)
	if inc := w.Incarnation(id); inc != p.incarnation {
		*p = progress{incarnation: inc}
		if d.CrashStop {
			d.bury(func(x Doubt) bool { return x.At == id })
		}
	}
	return func() {
		d.passes(w)
		for all := node.Changes(); p.seen < len(all); p.seen++ {
			if c := &all[p.seen]; c.State == Prepared || c.State == Committed || c.State == Aborted {
				d.note(w, id, c)
			}
		}
	}
}

// passes counts the time since the event before.
func (d *InDoubt) passes(w *sim.World) {
	if d.bounded {
		for _, m := range d.idle {
			m.look(w, w.Now()-d.looked)
		}
	}
	d.looked = w.Now()
}

// Within is the property that no machine is in doubt for longer than a bound. The time
// does not count while it is down or paused: it cannot learn the decision then. Call it before
// the run.
func (d *InDoubt) Within(property string, bound time.Duration) sim.Invariant {
	d.bounded = true
	return within{d, property, bound}
}

type within struct {
	*InDoubt
	property string
	bound    time.Duration
}

// Name is the property.
func (d within) Name() string { return d.property }

// Check looks at who has been in doubt for longest, and whether somebody was for too long
// who learns the decision in this very event, the first after the bound.
func (d within) Check(w *sim.World, _ sim.NodeID) *sim.Violation {
	if x := d.longest; x.lasted > d.bound {
		return violation([]sim.NodeID{x.At}, x.Tx, "%v was in doubt about %v for %v, more than %v", x.At, x.Tx, x.lasted, d.bound)
	}
	late := slices.IndexFunc(d.able, func(a able) bool { return time.Duration(w.Now()-a.since()) > d.bound })
	if late < 0 {
		return nil
	}
	x := d.open[late]
	v := violation([]sim.NodeID{x.At}, x.Tx, "%v has been in doubt about %v for more than %v%s", x.At, x.Tx, d.bound, d.locked(w, x))
	for i, y := range d.open {
		if i != late && y.Tx == x.Tx {
			v.Detail += fmt.Sprintf("; so has %v%s", y.At, d.locked(w, y))
		}
	}
	return v
}

// bury forgets the doubts of the dead.
func (d *InDoubt) bury(dead func(Doubt) bool) {
	for i := len(d.open) - 1; i >= 0; i-- {
		if dead(d.open[i]) {
			d.remove(i)
		}
	}
}

func (d *InDoubt) remove(i int) {
	d.open, d.able = slices.Delete(d.open, i, i+1), slices.Delete(d.able, i, i+1)
}

func (d *InDoubt) note(w *sim.World, id sim.NodeID, c *Change) {
	i := slices.IndexFunc(d.open, func(x Doubt) bool { return x.At == id && x.Tx == c.Tx })
	switch {
	case c.State == Prepared && i < 0:
		m := d.downtime(id)
		d.open, d.able = append(d.open, Doubt{id, c.Tx, w.Now()}), append(d.able, able{m, w.Now() - m.total})
	case c.State != Prepared && i >= 0:
		if lasted := time.Duration(w.Now() - d.able[i].since()); lasted > d.longest.lasted {
			d.longest = spell{d.open[i], lasted}
		}
		if d.Ended != nil {
			d.Ended(id, c.Tx, time.Duration(w.Now()-d.open[i].Since))
		}
		d.remove(i)
	}
}

// downtime is that of a machine, counted from its first doubt on.
func (d *InDoubt) downtime(id sim.NodeID) *downtime {
	for _, m := range d.idle {
		if m.id == id {
			return m
		}
	}
	m := &downtime{id: id}
	d.idle = append(d.idle, m)
	return m
}

// Open lists who is in doubt now, oldest first.
func (d *InDoubt) Open() []Doubt { return slices.Clone(d.open) }

// locked says what is locked meanwhile.
func (d *InDoubt) locked(w *sim.World, x Doubt) string {
	node, ok := w.Node(x.At).(Locker)
	if !ok {
		return ""
	}
	var names []string
	for _, lock := range node.Held() {
		if lock.Tx == x.Tx {
			names = append(names, lock.Account)
		}
	}
	if len(names) == 0 {
		return ""
	}
	return fmt.Sprintf(", with %s locked", strings.Join(names, " and "))
}
