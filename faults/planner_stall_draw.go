package faults

import (
	"slices"
	"time"

	"distsim/sim"
)

// How the planners generate stalls: each as the timed planner does, also beside scenes and patterns.
// A world without guests gets the faults that it would without the kind.

func guestsAmong(w *sim.World, nodes []sim.NodeID) []sim.NodeID {
	return slices.DeleteFunc(slices.Clone(nodes), func(id sim.NodeID) bool { return w.Internals().Guest(uint32(id)) == nil })
}

// stallable lists the servers that are guests or, if there is none, the clients that are and may stall.
// Otherwise stalls are aimed at clients like all faults.
func (m Model) stallable(w *sim.World) []sim.NodeID {
	if !w.Internals().Takes().Processes || !m.Allows("stall") {
		return nil
	}
	if servers := guestsAmong(w, w.Servers()); len(servers) > 0 || !m.aimsAtClients("stall") {
		return servers
	}
	return guestsAmong(w, w.Clients())
}

func isStall(e Entry) bool {
	_, ok := e.Fault.(Stall)
	return ok
}

func (Stall) needs(m Model) []need { return []need{atLeast("Stall", m.Stall, grain)} }

// draw varies the density, because a small program has few lines, and a large one makes no progress if all stall.
func (Stall) draw(d *dice) Fault {
	if len(d.guests) == 0 {
		return nil
	}
	limit := d.model.Stall
	lengths := []time.Duration{0, max(grain, d.round(limit/64)), max(grain, d.round(limit/8)), limit, limit}
	f := Stall{
		Target: On(d.guests[d.below("node", int64(len(d.guests)))]),
		OneIn:  1 << d.countdown("density", 7),
		By:     lengths[d.below("by", int64(len(lengths)))],

		SkipAtomics: !d.model.StallAtomics || d.below("atomics", 2) == 0,
	}
	if d.below("everywhere", 3) > 0 {
		f.Target = On(slices.Clone(d.guests)...)
	}
	return f
}

func (Stall) timing(d *dice, e *Entry) {
	if d.below("whole run", 3) > 0 {
		e.wholeRun()
	}
}

// crashesDuring draws short crashes of stalled nodes, in half of the runs. A crash falls between two statements
// only while a goroutine stalls there.
func crashesDuring(plan []Entry, m Model, w *sim.World, chaos time.Duration) (crashes []Entry) {
	d := &dice{seed: w.Seed(), kind: "crash in stall", model: m, servers: w.Servers(), chaos: chaos}
	if !slices.ContainsFunc(plan, isStall) || !m.Allows("crash") || d.below("on", 2) == 0 {
		return nil
	}
	for _, stall := range plan {
		f, ok := stall.Fault.(Stall)
		for i := 0; ok && f.By > 0 && f.Target.Who == 0 && i < m.each(); i++ {
			d.k++
			if crash, ok := d.fault(Crash{}).(Crash); ok {
				crash.Target = On(f.Target.Nodes[d.below("victim", int64(len(f.Target.Nodes)))])
				crashes = append(crashes, d.during(stall, crash))
			}
		}
	}
	return crashes
}

// during places a short fault inside another.
func (d *dice) during(e Entry, f Fault) Entry {
	length := d.chaos - time.Duration(e.At)
	if e.For > 0 {
		length = min(length, e.For)
	}
	_, most := d.model.lengths()
	return Entry{Fault: f, At: e.At + sim.Time(d.round(d.span("at", length))), For: max(grain, d.model.MinDowntime, d.round(d.span("for", most/8)))}
}

// restartDuring makes restarts more likely in scenes that have stalls, for the same reason.
func (st *style) restartDuring(plan []Entry, m Model) {
	if slices.ContainsFunc(plan, isStall) && m.Allows("crash") && m.MaxDown > 0 && m.MinDowntime == 0 {
		st.restart = max(st.restart, oneOf(&st.rand, 0, 10, 40))
	}
}
