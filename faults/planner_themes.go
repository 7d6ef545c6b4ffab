package faults

import (
	"slices"

	"distsim/internal/guests"
	"distsim/internal/plan/schedule"
	"distsim/internal/plan/settings"
	"distsim/sim"
)

// A theme is the faults of a schedule.Theme: what one seed does to guests that talk through sockets.
type theme struct {
	name    schedule.Theme
	dense   []densePattern
	timings []timing // in place of dense patterns: restarts at these, and at times another pattern

	sequence bool    // in place of all patterns; see planner_sequence.go
	stages   []stage // likewise; see planner_script.go
	backends bool    // servers also crash right after an acknowledgement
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

// themes lists all but schedule.Scenes, which leaves the seed to the other planners. A theme has only the faults that the
// model allows.
func themes() []theme {
	return []theme{
		{name: schedule.LongDelays, dense: []densePattern{longHolds(30), drops(2)}},
		{name: schedule.CrashesAfterAcks, timings: allTimings, backends: true},
		{name: schedule.Resets, dense: []densePattern{resets(15), drops(4)}},
		{name: schedule.LongOutages, dense: []densePattern{{4, (*scenes).canTakeAway, (*scenes).takeAway}}},
		{name: schedule.BriefDelays, dense: []densePattern{briefHolds(70)}},
		{name: schedule.CrashesAfterStalls, timings: afterStalls},
		{name: schedule.Pauses, dense: []densePattern{
			{always, (*scenes).canHoldBatch, (*scenes).holdForLong},
			{20, (*scenes).canSuspend, (*scenes).suspend},
		}},
		{name: schedule.PartitionsAndSkew, dense: []densePattern{
			briefHolds(30),
			{5, (*scenes).canCut, (*scenes).cutLink},
			{8, (*scenes).canShiftClock, (*scenes).shiftClock},
		}},
		{name: schedule.MixedFaults, dense: []densePattern{longHolds(15), resets(5), {8, (*scenes).canRestart, (*scenes).restartEnd}}},
		{name: schedule.SlowDisks, dense: []densePattern{{30, (*scenes).canSlowSync, (*scenes).slowSync}, longHolds(8)}},
		{name: schedule.CrashesAtSyncs, timings: aroundSyncs},
		{name: schedule.AbsentMember, sequence: true},
		{name: schedule.IsolatedLeader, stages: isolatedLeader()},
		{name: schedule.RivalCandidates, stages: rivalCandidates()},
		{name: schedule.LateVotes, stages: lateVotes()},
		{name: schedule.ShortTerms, stages: shortTerms()},
		{name: schedule.DivergingLogs, stages: divergingLogs()},
		{name: schedule.SlowHolder, stages: slowHolder()},
		{name: schedule.ClockHandovers, stages: handovers()},
	}
}

// recipeOf is that of a seed in the test of a world.
func recipeOf(w *sim.World, seed uint64) schedule.Recipe {
	return settings.Of(w).Test.Recipe(seed)
}

// scheduledTheme returns the theme of a seed.
func scheduledTheme(w *sim.World, seed uint64) theme {
	all, name := themes(), recipeOf(w, seed).Theme
	if i := slices.IndexFunc(all, func(th theme) bool { return th.name == name }); i >= 0 {
		return all[i]
	}
	return theme{name: schedule.Scenes}
}

// withoutTheme names the recipe of a seed whose theme the model does not allow.
const withoutTheme = "random patterns"

// leastMessages is how many a run must have for themes, most of which act on messages. An embedded store has none.
const leastMessages = 16

// hasThemes reports whether the seeds of a world take the themes.
func (m Model) hasThemes(w *sim.World) bool {
	return m.Messages >= leastMessages && w.Internals().Takes().Connections
}

// dealTheme gives a style the theme of its seed. It reports false if the model does not allow that.
func (st *style) dealTheme(m Model, w *sim.World, seed uint64, r *stream) bool {
	th := scheduledTheme(w, seed)
	if m.OnlyPatterns { // hunts give it to every eighth seed, which would miss most themes
		th = oneOf(r, slices.DeleteFunc(themes(), func(th theme) bool { return th.sequence || th.stages != nil })...)
	}
	if th.name == schedule.LongOutages && hasReplicas(w) { // scenes find more bugs of consensus
		th = theme{name: schedule.Scenes}
	}
	st.theme = string(th.name)
	needs := Kind(th.name.Needs())
	switch {
	case th.name == schedule.Scenes:
		return !m.OnlyPatterns
	case !m.Allows(needs) || th.dense == nil && th.stages == nil && m.MaxDown == 0:
		st.theme = withoutTheme
		return false
	case th.stages != nil:
		st.stages = th.stages
		st.delays = recipeOf(w, seed).LateMessages && m.Allows("hold")
		st.ownSkew = th.name == schedule.SlowHolder || th.name == schedule.ClockHandovers
	case th.sequence:
		st.sequence = drawSequence(r)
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
	st.patterns, st.dense = nil, heldMessages()
	if m.Servers > 2 && extra.chance(70) {
		st.dense = heldBroadcasts()
	}
}

func heldMessages() []densePattern { return []densePattern{briefHolds(100), longHolds(50)} }

func heldBroadcasts() []densePattern {
	return []densePattern{{always, (*scenes).canHoldBroadcast, (*scenes).holdForAWhile}, briefHolds(10)}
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
