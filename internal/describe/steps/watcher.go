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

	printer printer
	view    sim.View    // of the running step's node
	spare   []sim.Field // memory for its fields
	nodes   map[sim.NodeID]*watched
	latest  sim.Core // of the record that begins the running step
	seq     uint64   // its number
}

// watched is the running incarnation of a node.
type watched struct {
	root    sim.Node
	spot    spot           // of root
	renamed []string       // see besideView
	fields  []sim.Field    // after its latest step
	items   []display.Item // likewise
}

// NewWatcher returns a watcher for one run.
func NewWatcher() *Watcher {
	return &Watcher{Changes: map[uint64][]sim.Field{}, nodes: map[sim.NodeID]*watched{}}
}

// Display makes the watcher collect what the player draws too. The result is filled in while the world runs.
func (w *Watcher) Display(world *sim.World) display.Changes {
	w.world = world
	w.displayed = display.Changes{}
	w.printer = printer{limited: true, budget: displayBudget}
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
	w.view.Fields = w.view.Fields[:0]
	if viewer, ok := n.root.(sim.Viewer); ok {
		viewer.View(&w.view)
	}
	now := n.spot.appendTexts(w.spare[:0], reflect.ValueOf(n.root), &w.printer)
	now = n.besideView(now, w.view.Fields)
	if changes := changed(n.fields, now, w.view.Fields); changes != nil {
		w.Changes[w.seq] = append(w.Changes[w.seq], changes...)
	}
	n.fields, w.spare = now, n.fields
}

// changed lists the fields that are new or have a new text, and then, without a text, those that have gone.
func changed(old, now, view []sim.Field) (changes []sim.Field) {
	for i, f := range now {
		stays := i < len(old) && old[i] == f || slices.Contains(old, f)
		if !stays {
			changes = append(changes, f)
		}
	}
	for i, f := range old {
		hasName := func(other sim.Field) bool { return other.Name == f.Name }
		stays := i < len(now) && hasName(now[i]) || slices.ContainsFunc(now, hasName)
		if !stays && namesake(view, f.Name) == nil { // as behind a pointer that is now nil
			changes = append(changes, sim.Field{Name: f.Name})
		}
	}
	return changes
}

// besideView removes the fields that a View shows. It renames and keeps those that a number in the View would hide,
// although they have held something else: a log beside its length, for example.
func (n *watched) besideView(own, view []sim.Field) []sim.Field {
	kept := own[:0]
	for _, f := range own {
		shown := namesake(view, f.Name)
		switch {
		case slices.Contains(n.renamed, f.Name):
			f.Name += "(field)"
		case shown == nil:
		case isNumber(shown.Value()) && shown.Value() != f.Text:
			n.renamed = append(n.renamed, f.Name)
			f.Name += "(field)"
		default:
			continue
		}
		kept = append(kept, f)
	}
	return kept
}

// namesake returns the field of a View that has a name, in any case; nil if there is none.
func namesake(view []sim.Field, name string) *sim.Field {
	for i := range view {
		if len(view[i].Name) == len(name) && strings.EqualFold(view[i].Name, name) {
			return &view[i]
		}
	}
	return nil
}

func isNumber(text string) bool {
	_, err := strconv.ParseInt(text, 10, 64)
	return err == nil
}
