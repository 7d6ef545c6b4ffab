package run

import (
	"math"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"slices"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/check/mistakes"
	"distsim/sim"
)

// monitor looks for mistakes in the nodes of an attempt. It implements kernel.Monitor.
type monitor struct {
	watch  mistakes.Watch
	pulse  *pulse
	strays *strays // nil: no node has code that starts a goroutine

	unlimited bool   // steps may do any amount of work
	event     uint64 // of the latest call of Worked
	work      int    // in that event
	leastHeap uint64 // likewise, from the second call
	collected bool   // garbage, once
}

// scrutiny asks for a closer look at a run than its seed would get.
type scrutiny struct {
	depth   mistakes.Depth
	earlier *Result // another run, whose nodes may share memory with this one's
	twist   twist   // of a run that tests a suspicion
}

func (t *attempt) beginMonitor() {
	m, asked := &t.monitor, t.opt.scrutiny
	m.pulse, m.unlimited = t.guard.pulse, t.opt.Hang < 0 || t.opt.debugs()
	m.watch.World, m.watch.Depth = t.world, asked.depth
	if t.plan.Faults == nil { // a search tries many plans of one seed
		m.watch.Depth = max(asked.depth, mistakes.DepthOf(t.plan.Seed))
	}
	if t.judgesMessages() {
		m.watch.Depth = mistakes.Messages
	}
	if asked.earlier != nil {
		m.watch.Earlier = asked.earlier.mistakes.Servers
	}
	t.world.Internals().Monitor(m)
}

// judgesMessages reports whether a shared message that changes is a violation in this run, and no mere doubt.
func (t *attempt) judgesMessages() bool {
	e := t.plan.Expect
	recorded := e != nil && slices.ContainsFunc(e.Properties, func(p faults.Property) bool { return p.Name == frozenProperty })
	return !t.opt.FreezeCheck && (t.opt.Shortcuts.Messages || t.opt.Property == frozenProperty || recorded)
}

func (t *attempt) judgeMessages() {
	if text := t.monitor.watch.Frozen; text != "" && t.judgesMessages() {
		t.Find(checker.Result{Property: frozenProperty, Verdict: checker.Violated, Detail: text})
	}
}

func (t *attempt) endMonitor() {
	t.monitor.watch.Leave() // again, if the attempt has gone on after it was abandoned
	if s := t.monitor.strays; s != nil {
		s.over.Store(true)
	}
}

func (m *monitor) Boot(id uint32, node any, build func() sim.Node) bool {
	goroutines := m.watch.Boot(sim.NodeID(id), node, build)
	if goroutines && m.strays == nil {
		m.strays = &strays{pulse: m.pulse}
		m.watch.World.AddInvariant(sim.Observe(m.strays.afterEvent))
	}
	return goroutines
}

func (m *monitor) Enter() { m.strays.enter() }

func (m *monitor) Nest() { m.pulse.claim(goroutine()) }

// A step is taken for endless once the heap has grown by stepMemory during it, or after stepWork records and effects.
const (
	stepMemory = 384 << 20
	stepWork   = 1 << 24
)

// Worked ends a step that would use up the memory before the watchdog's time is over.
func (m *monitor) Worked(amount int) {
	w := m.watch.World
	if m.event != w.Events() {
		m.event, m.work, m.leastHeap = w.Events(), 0, math.MaxUint64
		return
	}
	if m.unlimited || w.Internals().Guest(uint32(w.Stepping())) != nil { // guests have their own limits
		return
	}
	m.work += amount
	if m.work >= stepWork || m.heapHasGrown() {
		m.pulse.raise(&alarm{property: HangProperty, node: w.Stepping(), stack: string(debug.Stack())})
		runtime.Goexit()
	}
}

func (m *monitor) heapHasGrown() bool {
	grown := m.heapGrowth()
	if grown < stepMemory/16 || m.collected && grown < stepMemory { // an earlier run may have left as much behind
		return false
	}
	m.collected = true
	runtime.GC()
	return m.heapGrowth() >= stepMemory*3/4 // or else the next collection would follow at once
}

// heapGrowth is that during the step, with garbage.
func (m *monitor) heapGrowth() uint64 {
	heap := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
	metrics.Read(heap)
	size := heap[0].Value.Uint64()
	m.leastHeap = min(m.leastHeap, size)
	return size - m.leastHeap
}
