package steps

import (
	"reflect"
	"slices"
	"strconv"
	"strings"

	"distsim/internal/kernel/display"
	"distsim/internal/self"
	"distsim/sim"
)

// Watcher is a sim.Observer that reads the fields of each node as texts, except those that its View shows.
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
func (w *Watcher) Record(seq uint64, c *sim.Core) {
	if c.Kind == sim.KindBoot || c.Kind == sim.KindTimer || c.Kind == sim.KindDeliver {
		w.latest = *c
	}
	if c.Kind == sim.KindSynced && w.world != nil {
		w.readDisk(seq, c.Node)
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
	if !hasCompleteView(n.root) {
		w.readFields(n)
	}
}

// hasCompleteView reports whether a node is one of distsim's own with a View. Its other fields are buffers and caches.
func hasCompleteView(n sim.Node) bool {
	t := reflect.TypeOf(n)
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	_, hasView := n.(sim.Viewer)
	return hasView && strings.HasPrefix(t.PkgPath(), self.Prefix) && !strings.HasSuffix(t.PkgPath(), "_test")
}

// readDisk updates a node's last item, its unsynced files, between its steps.
func (w *Watcher) readDisk(seq uint64, id sim.NodeID) {
	n := w.nodes[id]
	if n == nil || len(n.items) == 0 {
		return
	}
	items := w.world.Displayed(id)
	was, now := &n.items[len(n.items)-1], items[len(items)-1]
	if *was != now {
		*was = now
		w.displayed[seq] = []display.Item{now}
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
	var view sim.View
	if viewer, ok := n.root.(sim.Viewer); ok {
		viewer.View(&view)
	}
	inView := func(f sim.Field) bool {
		return slices.ContainsFunc(view.Fields, func(shown sim.Field) bool { return strings.EqualFold(shown.Name, f.Name) })
	}
	now := texts(reflect.ValueOf(n.root), path{}, w.print)
	n.renameNamesakes(now, view.Fields)
	now = slices.DeleteFunc(now, inView)
	for _, f := range now {
		if !slices.Contains(n.fields, f) {
			w.Changes[w.seq] = append(w.Changes[w.seq], f)
		}
	}
	for _, old := range n.fields {
		gone := !slices.ContainsFunc(now, func(f sim.Field) bool { return f.Name == old.Name })
		if gone && !inView(old) { // as behind a pointer that is now nil
			w.Changes[w.seq] = append(w.Changes[w.seq], sim.Field{Name: old.Name})
		}
	}
	n.fields = now
}

// renameNamesakes keeps the fields that a number in the View would hide, although they hold something else:
// a log beside its length, for example.
func (n *watched) renameNamesakes(own, view []sim.Field) {
	for i, f := range own {
		name := f.Name + "(field)"
		differs := func(shown sim.Field) bool {
			return strings.EqualFold(shown.Name, f.Name) && isNumber(shown.Value()) && shown.Value() != f.Text
		}
		differed := func(old sim.Field) bool { return old.Name == name }
		if slices.ContainsFunc(view, differs) || slices.ContainsFunc(n.fields, differed) {
			own[i].Name = name
		}
	}
}

func isNumber(text string) bool {
	_, err := strconv.ParseInt(text, 10, 64)
	return err == nil
}
