package mistakes

import (
	"fmt"
	"reflect"
	"slices"

	"distsim/internal/check/mistakes/source"
	"distsim/sim"
)

// memory has the regions that constructors have given to servers. One that is given twice and also changes is a
// mistake, or a test's own recorder. One that never changes is configuration.
type memory struct {
	given   map[span]*gift
	before  map[span]*gift // those of the latest watched run
	shared  []*gift
	boots   int
	next    uint64 // the event after which the shared ones are compared again
	changed bool
}

type gift struct {
	region
	sum     uint64
	to      sim.NodeID // the first; 0: a server of an earlier run
	build   func() sim.Node
	sharing *sharing // nil: it was given once
}

// A sharing has the formats of a suspicion, for a field and for a constructor, and its remedy.
type sharing struct{ what, cause, remedy string }

var (
	byBoots = &sharing{"%v outlives a crash, which hides lost data", "the constructor (%s) gives the same memory to every boot",
		"create the node with its maps and slices inside the constructor, and save state with env.File"}
	byNodes = &sharing{"servers share %v and change it, which bypasses the network and crashes", "the constructor (%s) gives them the same memory",
		`create or clone that memory inside the constructor, or tag a field that is meant to be shared with sim:"shared"`}
	byRuns = &sharing{"%v is state shared between runs, and outlives crashes", "the constructor (%s) gives the same memory to every run",
		"create the node with its maps and slices inside the constructor"}
)

// latest is memory.given of the latest watched run. It is used only within Watch.alone.
var latest map[span]*gift

// mostBoots is how many boots of a run are looked at.
const mostBoots = 16

func (w *Watch) noteMemory(id sim.NodeID, node any, build func() sim.Node) {
	m := &w.memory
	if w.Depth < Memory || m.changed || m.boots == mostBoots || !traitsOf(reflect.TypeOf(node)).refers {
		return
	}
	m.boots++
	w.alone(func() {
		if m.given == nil {
			m.given, m.before = map[span]*gift{}, latest
			latest = m.given
			for _, earlier := range w.Earlier[:min(len(w.Earlier), mostBoots)] {
				m.give(0, regionsOf(earlier, w.locks), nil)
			}
		}
		shared := len(m.shared)
		m.give(id, regionsOf(node, w.locks), build)
		if shared == 0 && len(m.shared) > 0 {
			w.World.AddInvariant(sim.Observe(w.afterEvent))
		}
		w.compareShared()
	})
}

func (m *memory) give(to sim.NodeID, regions []region, build func() sim.Node) {
	for _, r := range regions {
		g := m.given[r.span]
		isNew := g == nil
		if isNew {
			g = &gift{region: r, sum: r.digest(), to: to}
			m.given[r.span] = g
		}
		switch {
		case to == 0 || g.sharing != nil:
			continue
		case g.to == 0 || m.before[r.span] != nil:
			g.sharing = byRuns
		case isNew:
			continue
		case g.to == to:
			g.sharing = byBoots
		default:
			g.sharing = byNodes
		}
		g.build = build
		m.shared = append(m.shared, g)
	}
}

// afterEvent compares ever less often. The end alone would miss state that returns to where it began, such as a lock.
func (w *Watch) afterEvent(*sim.World, sim.NodeID) {
	if events := w.World.Events(); events >= w.memory.next && !w.memory.changed {
		w.memory.next = events + events/4 + 1
		w.alone(w.compareShared)
	}
}

func (w *Watch) compareShared() {
	for _, g := range w.memory.shared {
		if sum := g.digest(); sum != g.sum && sum != 0 && g.sum != 0 {
			w.memory.changed = true
			x := source.SharedMemory(fmt.Sprintf(g.sharing.what, g.field), fmt.Sprintf(g.sharing.cause, placeOf(g.build)), g.sharing.remedy)
			w.Suspicions = slices.Insert(w.Suspicions, 0, x) // first, since it is more than a line of source
			return
		}
	}
}
