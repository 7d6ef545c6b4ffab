package shrink

import (
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/plan/settings"
	"distsim/sim"
)

// oneEpisode tries the episodes of the best plan one at a time, each at the start of the run. It begins with the last
// before the failure, since the service has passed most checks after the others.
func (s *searcher) oneEpisode() {
	text, _ := s.best.Plan.Param(settings.LeadParam)
	lead, err := time.ParseDuration(text)
	if err != nil {
		return
	}
	for _, episode := range slices.Backward(episodesOf(cut(s.best.Plan, s.best.Seen).Faults, sim.Time(lead))) {
		by := max(episode[0].At-s.best.Plan.Start-sim.Time(lead), 0)
		for i := range episode {
			episode[i].At -= by
		}
		if s.over() || s.tryFewer(episode) {
			return
		}
	}
}

// episodesOf groups faults as a run does.
func episodesOf(list []faults.Entry, lead sim.Time) (all [][]faults.Entry) {
	var end sim.Time
	for _, e := range slices.SortedStableFunc(slices.Values(list), byTime) {
		if len(all) == 0 || e.At > end+lead {
			all = append(all, nil)
		}
		all[len(all)-1] = append(all[len(all)-1], e)
		end = max(end, e.At+sim.Time(e.For))
	}
	return all
}
