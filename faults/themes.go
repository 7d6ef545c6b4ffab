package faults

import (
	"slices"

	"distsim/internal/guests"
	"distsim/internal/turns"
	"distsim/sim"
)

// A theme is what one seed does to guests that talk through sockets. Their seeds are few, so they take the themes in
// turn instead of drawing one.
type theme struct {
	needs   Kind // without which the seed draws patterns like one of any other world
	dense   []densePattern
	timings []timing // in place of dense patterns: restarts at these, and at times another pattern

	services bool // replicas get scenes instead, which find more bugs of consensus
	backends bool // servers also crash right after an acknowledgement
}

// always is a count at which a pattern takes about every second occasion that fits.
const always = 1000

func briefHolds(count int) densePattern {
	return densePattern{count, (*scenes).canHold, (*scenes).holdBriefly}
}

func longHolds(count int) densePattern {
	return densePattern{count, (*scenes).canHold, (*scenes).holdPastTimeout}
}

func resets(count int) densePattern { return densePattern{count, (*scenes).canReset, (*scenes).reset} }

func drops(count int) densePattern { return densePattern{count, (*scenes).canDrop, (*scenes).drop} }

// themes are those that the seeds take in turn, from seed 1. A theme has only the faults that the model allows. The zero
// theme leaves the seed to the other planners. Some give way to episodes, if the load can run again; see package turns.
func themes() [turns.Themes]theme {
	return [...]theme{
		{needs: "hold_connection", dense: []densePattern{longHolds(30), drops(2)}},
		{needs: "crash", timings: allTimings, backends: true},
		{needs: "reset_connection", dense: []densePattern{resets(15), drops(4)}},
		{needs: "crash", services: true, dense: []densePattern{{4, (*scenes).canTakeAway, (*scenes).takeAway}}},
		{needs: "hold_connection", dense: []densePattern{briefHolds(70)}},
		{needs: "crash", timings: afterStalls},
		{needs: "pause", dense: []densePattern{
			{always, (*scenes).canHoldBatch, (*scenes).holdForLong},
			{20, (*scenes).canSuspend, (*scenes).suspend},
		}},
		{needs: "hold_connection", dense: []densePattern{
			briefHolds(30),
			{5, (*scenes).canCut, (*scenes).cutLink},
			{8, (*scenes).canShiftClock, (*scenes).shiftClock},
		}},
		{needs: "hold_connection", dense: []densePattern{longHolds(15), resets(5), {8, (*scenes).canRestart, (*scenes).restartEnd}}},
		{needs: "disk_stall", dense: []densePattern{{30, (*scenes).canSlowSync, (*scenes).slowSync}, longHolds(8)}},
		{needs: "crash", timings: aroundSyncs},
		{},
	}
}

// leastMessages is how many a run must have for themes, most of which act on messages. An embedded store has none.
const leastMessages = 16

// hasThemes reports whether the seeds of a world take the themes.
func (m Model) hasThemes(w *sim.World) bool { return m.Messages >= leastMessages && hasSockets(w) }

// dealTheme gives a style the theme of its seed. It reports false if the model does not allow that.
func (st *style) dealTheme(m Model, w *sim.World, seed uint64, r *stream) bool {
	all := themes()
	th := all[turns.Theme(seed)]
	if m.OnlyPatterns { // hunts give it to every eighth seed, which would miss most themes
		th = oneOf(r, all[:len(all)-1]...)
	}
	switch {
	case th.needs == "" || th.services && hasReplicas(w):
		return !m.OnlyPatterns
	case !m.Allows(th.needs) || th.timings != nil && m.MaxDown == 0:
		return false
	case th.timings != nil:
		others := slices.DeleteFunc(drawPatterns(m, w, r)[1:], (*pattern).isDense)
		st.patterns = append(patterns()[:1], others...)
		st.timings = th.timings
		st.backends = th.backends
	default:
		st.dense = th.dense
	}
	return true
}

// denseShare is the percentage of seeds that hold many messages of handlers, beside those that draw it as a pattern.
const denseShare = 8

// drawTheme gives a style its patterns, in a share of the seeds. It serves worlds whose seeds are many.
func (st *style) drawTheme(m Model, w *sim.World, r *stream, share int) {
	if r.chance(share) {
		st.patterns = drawPatterns(m, w, r)
	}
	extra := &stream{seed: r.seed, name: "dense"}
	if !slices.ContainsFunc(st.patterns, (*pattern).isDense) && !(m.Servers > 1 && mayStraggle(m, w) && extra.chance(denseShare)) {
		return
	}
	st.patterns, st.dense = nil, []densePattern{briefHolds(100), longHolds(50)}
	if m.Servers > 2 && extra.chance(70) {
		st.dense = []densePattern{{always, (*scenes).canHoldBroadcast, (*scenes).holdForAWhile}, briefHolds(10)}
	}
}

// skewClocks adds clocks that disagree throughout a run, to some runs. A dense pattern then makes leases run out.
func (st *style) skewClocks(m Model, w *sim.World, plan []Entry) []Entry {
	if m.Servers < 2 {
		return plan
	}
	r := &st.rand
	odd := []sim.NodeID{sim.Server(1 + r.below(m.Servers))}
	if m.drifts() && r.chance(50) {
		plan = m.add(plan, Entry{Fault: ClockDrift{On(odd...), max(-m.DriftPPM, -million)}})
		plan = m.add(plan, Entry{Fault: ClockDrift{On(without(w.Servers(), odd)...), m.DriftPPM}})
	}
	if m.offsets() && r.chance(50) {
		plan = m.add(plan, Entry{Fault: ClockOffset{On(odd...), oneOf(r, m.Offset, -m.Offset)}})
	}
	return plan
}

func hasReplicas(w *sim.World) bool {
	return guests.HasReplicas(w.Internals().Guests(), func(id uint32) bool { return sim.NodeID(id).IsServer() })
}
