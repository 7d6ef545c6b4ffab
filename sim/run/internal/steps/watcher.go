package steps

import (
	"reflect"
	"slices"

	"distsim/internal/display"
	"distsim/sim"
)

// Watcher is a sim.Observer that gives each node without a View a substitute: its fields as texts.
type Watcher struct {
	Changes map[uint64][]sim.Field // by the record that begins a step; a boot has all fields

	world     *sim.World      // see Display
	displayed display.Changes // likewise

	print  printer
	nodes  map[sim.NodeID]*watched
	latest sim.Core // of the record that begins the running step
	seq    uint64   // its number
}

// watched is the running incarnation of a node.
type watched struct {
	root   sim.Node
	fields []sim.Field    // after its latest step
	items  []display.Item // likewise
}

// NewWatcher returns a watcher for one run.
func NewWatcher() *Watcher {
	return &Watcher{Changes: map[uint64][]sim.Field{}, print: text, nodes: map[sim.NodeID]*watched{}}
}

// Display makes the watcher collect what the player draws too. The result is filled in while the world runs.
func (w *Watcher) Display(world *sim.World) display.Changes {
	w.world = world
	w.displayed = display.Changes{}
	w.print = limited(displayBudget)
	return w.displayed
}

// Record implements sim.Observer.
func (w *Watcher) Record(_ uint64, c *sim.Core) {
	if c.Kind == sim.KindBoot || c.Kind == sim.KindTimer || c.Kind == sim.KindDeliver {
		w.latest = *c
	}
}

// BeginStep implements sim.Observer.
func (w *Watcher) BeginStep(seq uint64, n sim.Node, _ sim.Message) bool {
	w.seq = seq
	if w.latest.Kind == sim.KindBoot {
		w.nodes[w.latest.Node] = &watched{root: n}
	}
	return true
}

// Send implements sim.Observer.
func (*Watcher) Send(sim.NodeID, sim.Message, bool) {}

// EndStep implements sim.Observer.
func (w *Watcher) EndStep(completed bool) {
	if !completed {
		return
	}
	n := w.nodes[w.latest.Node]
	if w.world != nil {
		w.readItems(n)
	}
	if _, hasView := n.root.(sim.Viewer); !hasView {
		w.readFields(n)
	}
}

func (w *Watcher) readItems(n *watched) {
	now := w.world.Displayed(w.latest.Node)
	if !slices.Equal(n.items, now) {
		w.displayed[w.seq] = display.Diff(n.items, now)
	}
	n.items = now
}

func (w *Watcher) readFields(n *watched) {
	now := texts(reflect.ValueOf(n.root), path{}, w.print)
	for _, f := range now {
		if !slices.Contains(n.fields, f) {
			w.Changes[w.seq] = append(w.Changes[w.seq], f)
		}
	}
	for _, old := range n.fields {
		gone := !slices.ContainsFunc(now, func(f sim.Field) bool { return f.Name == old.Name })
		if gone { // as behind a pointer that is now nil
			w.Changes[w.seq] = append(w.Changes[w.seq], sim.Field{Name: old.Name})
		}
	}
	n.fields = now
}
