package faults

import (
	"distsim/internal/plan/schedule"
	"distsim/sim"
)

// follow gives a style the planner of its row in the table for handlers. Scenes stand in for one that the model does not
// allow. It reports false for the timed planner.
func (st *style) follow(row schedule.Row, m Model, w *sim.World) bool {
	r := &stream{seed: st.rand.seed, name: "patterns"}
	st.spacesCrashes = row.SpacesCrashes
	st.drawRecovery(r)
	switch p := row.Planner; {
	case p == schedule.Timed:
		return false
	case p == schedule.Rounds && m.Servers > 1:
		st.useRounds(m, w)
		return true
	case p == schedule.Lagging && m.Servers > 1:
		st.useLagging(m, w)
		return true
	case p == schedule.LeaderCuts:
		ok := st.useScenes(m, w)
		st.leader, st.calm, st.restart, st.weather = 90, 5, 0, 0
		return ok
	case p == schedule.Mixed:
		return st.useMixed(m, w, r)
	case p == schedule.ClockPatterns:
		st.patterns = drawAmong(clockPatterns(), m, w, r)
	case p == schedule.HeldBroadcasts && mayStraggle(m, w) && m.Servers > 2:
		st.dense = heldBroadcasts()
	case p == schedule.HeldBroadcasts && mayStraggle(m, w):
		st.dense = heldMessages()
	}
	if st.patterns == nil && st.dense == nil {
		return st.useScenes(m, w)
	}
	st.drawRepetition(r)
	return true
}
