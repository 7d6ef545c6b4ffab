package lock

import (
	"time"

	"distsim/internal/hunt/engine"
	"distsim/nodes/lock/invariant"
	"distsim/sim"
)

// overlap is for how long two were in a critical section at the same time.
const overlap = "overlap"

// measureOverlap takes every spell in which two clients were in the section of one lock.
func measureOverlap(b *engine.Build) {
	any := int64(0)
	b.Ratio(twoHolders, func() (num, den int64) { return any, 1 })
	spells := b.Samples(overlap)
	since := map[string]sim.Time{}
	var last sim.PerNode[section]
	w := b.World
	changed := func() {
		held := inSections(w)
		for name, n := range held { //simlint:allow maprange each lock by itself
			if _, running := since[name]; n > 1 && !running {
				since[name], any = w.Now(), 1
			}
		}
		for name, from := range since { //simlint:allow maprange each lock by itself
			if held[name] < 2 {
				spells.Add(time.Duration(w.Now() - from))
				delete(since, name)
			}
		}
	}
	w.AddInvariant(sim.ObserveFocused(func(_ *sim.World, id sim.NodeID) func() {
		if !id.IsClient() {
			return nil
		}
		p, known := processOn(w, id), last.Of(id)
		return func() {
			if now := sectionOf(p); now != *known {
				*known = now
				changed()
			}
		}
	}))
}

// inSections counts who is in the critical section of each lock.
func inSections(w *sim.World) map[string]int {
	held := map[string]int{}
	for _, id := range w.Clients() {
		if s := sectionOf(processOn(w, id)); s.in {
			held[s.lock]++
		}
	}
	return held
}

// section is the critical section that a client is in, if it is in one.
type section struct {
	in   bool
	lock string
}

// processOn is the user of locks on a machine, or nil.
func processOn(w *sim.World, id sim.NodeID) invariant.Process {
	p, _ := w.Node(id).(invariant.Process)
	return p
}

func sectionOf(p invariant.Process) section {
	if p == nil {
		return section{}
	}
	s, in := p.Section()
	return section{in, s.Lock}
}
