//go:build linux && (amd64 || arm64)

package linux

import (
	"runtime"
	"slices"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/wire"
)

// patience is how long a cycle of locks must last. Any goroutine may unlock a mutex, so a cycle can still end.
const patience = 3e9

// checkDeadlock is called when all goroutines wait, and does not return if some will for ever. next is when the
// program wants to be woken, or 0; it returns when the guest must be.
func (s *system) checkDeadlock(next int64) int64 {
	l := &s.locks
	stuck := next == 0 && !s.mayBeWoken()
	var cycle []lockEdge
	if l.suspect && l.waiting > 0 {
		cycle = l.cycle(hooks.Mono)
	}
	l.suspect = cycle != nil
	switch {
	case cycle != nil && stuck:
		s.lockDeadlock(cycle)
	case stuck:
		const what = "all goroutines are blocked, and none waits for a timer, the network or the disk"
		s.deadlocked(wire.AllBlocked, what, stacks(true))
	case cycle == nil:
		return next
	}
	if old := l.cycle(hooks.Mono - patience); old != nil {
		s.lockDeadlock(old)
	}
	var due int64
	for _, e := range cycle {
		due = max(due, e.wait.since+patience)
	}
	if next == 0 {
		return due
	}
	return min(next, due)
}

// A lockEdge is a wait, and a goroutine that holds its lock and waits in the next edge.
type lockEdge struct{ wait, hold *lockUse }

// cycle finds one among the waits that began at an instant or before, by depth-first search.
// It returns nil if there is none.
func (l *locks) cycle(before int64) []lockEdge {
	l.searches++
	for _, w := range &l.waits {
		for ; w != nil; w = w.next {
			if cycle := l.follow(w, l.path[:0], before); cycle != nil {
				return slices.Clone(cycle)
			}
		}
	}
	return nil
}

func (l *locks) follow(w *lockUse, path []lockEdge, before int64) []lockEdge {
	if w == nil || w.since > before {
		return nil
	}
	if w.search == l.searches {
		if i := slices.IndexFunc(path, func(e lockEdge) bool { return e.wait == w }); i >= 0 {
			return path[i:]
		}
		return nil
	}
	w.search = l.searches
	for h := *l.holders(w.lock); h != nil; h = h.next {
		if h.lock != w.lock || h.shared != (w.why == hooks.Drain) {
			continue
		}
		if !slices.Contains(l.semaphores, h.pc) {
			if cycle := l.follow(*l.waitOf(h.goroutine), append(path, lockEdge{w, h}), before); cycle != nil {
				return cycle
			}
		}
		if !h.shared { // any other is from before the program overwrote the lock
			break
		}
	}
	return nil
}

// lockDeadlock reports a cycle, and does not return.
func (s *system) lockDeadlock(cycle []lockEdge) {
	const most = 8 // edges in the sentence
	what := s.describeWait(cycle[0])
	for _, e := range cycle[1:min(len(cycle), most)] {
		what += "; " + s.describeWait(e)
	}
	if len(cycle) > most {
		what += "; and so on, through " + itoa(len(cycle)) + " goroutines"
	}
	s.deadlocked(wire.LockCycle, what, stacksOf(cycle))
}

// deadlocked does not return: the simulator may ask what the goroutines wait for, and then kills the process.
func (s *system) deadlocked(kind int64, what string, stacks []byte) {
	s.send(&wire.Message{Kind: wire.Deadlock, N: kind, Name: what, Data: stacks})
	s.receive()
}

func (s *system) describeWait(e lockEdge) string {
	waiter, holder := "goroutine "+itoa(int(e.wait.goroutine)), "goroutine "+itoa(int(e.hold.goroutine))
	if waiter == holder {
		holder = "it"
	}
	waits, took := waiter+" waits at "+s.place(e.wait.stack[:]...), " at "+s.place(e.hold.pc)
	switch e.wait.why {
	case hooks.RLock:
		return waits + " to read-lock an RWMutex for which " + holder + " called Lock" + took
	case hooks.Drain:
		return waits + " for an RWMutex that " + holder + " read-locked" + took
	}
	return waits + " for a mutex that " + holder + " locked" + took
}

// place names the line of the program among some return addresses as path:line. Package host shortens the path.
func (s *system) place(pcs ...uintptr) string {
	l := s.source.first(pcs)
	if l == nil {
		return "a line of the standard library"
	}
	return l.name
}

// stacksOf returns the stacks of the goroutines in a cycle, in its order.
func stacksOf(cycle []lockEdge) (out []byte) {
	all := allStacks()
	for _, e := range cycle {
		header := "goroutine " + itoa(int(e.wait.goroutine)) + " ["
		if i := slices.IndexFunc(all, func(stack string) bool { return startsWith(stack, header) }); i >= 0 {
			out = append(out, all[i]+"\n\n"...)
		}
	}
	return out[:min(len(out), wire.MaxData)]
}

func allStacks() (all []string) {
	var dump []byte
	for size := wire.MaxData; len(dump) == cap(dump); size *= 4 {
		dump = make([]byte, size)
		dump = dump[:runtime.Stack(dump, true)]
	}
	start := 0
	for i := 1; i < len(dump); i++ {
		if dump[i-1] == '\n' && dump[i] == '\n' {
			all, start = append(all, string(dump[start:i-1])), i+1
		}
	}
	return append(all, string(dump[start:len(dump)-1]))
}
