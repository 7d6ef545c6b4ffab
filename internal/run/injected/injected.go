// Package injected matches the faults in a trace with the entries of its plan.
package injected

import (
	"slices"
	"strings"
	"time"

	"distsim/faults"
	"distsim/internal/describe/story"
	"distsim/sim"
)

// None is the index of a fault that matches no entry.
const None = -1

// Entries has the index in a list for each fault of t.Struck. No index occurs twice. The trace must have its records.
func Entries(list []faults.Entry, t *sim.Trace) (indexes []int) {
	texts := make([]string, len(list))
	for i, x := range list {
		texts[i] = x.Fault.String()
	}
	taken := make([]bool, len(list))
	for _, struck := range t.Struck {
		r, best := t.At(struck.Fault), None
		for i, x := range list {
			if !taken[i] && strings.HasPrefix(r.Text, texts[i]) && (best == None || fit(x, r) > fit(list[best], r)) {
				best = i
			}
		}
		if best != None {
			taken[best] = true
		}
		indexes = append(indexes, best)
	}
	return indexes
}

// fit ranks entries with the same fault by how well their duration and start match its record.
func fit(x faults.Entry, r *sim.Record) (points int) {
	if x.At <= r.At {
		points += 4
	}
	if strings.HasSuffix(r.Text, " for "+x.For.String()) {
		points += 2
	}
	if x.At == r.At {
		points++
	}
	return points
}

// In returns the entries of a list that are steps of a story, in the list's order. The result is never nil.
func In(s *story.Story, list []faults.Entry, t *sim.Trace) []faults.Entry {
	shown := make([]bool, len(list))
	for i, entry := range Entries(list, t) {
		struck := t.Struck[i]
		shows := func(step story.Step) bool { return step.Record == struck.Fault || step.Record == struck.Send }
		if entry != None {
			shown[entry] = slices.ContainsFunc(s.Steps, shows)
		}
	}
	entries := []faults.Entry{}
	for i, e := range list {
		if shown[i] {
			entries = append(entries, e)
		}
	}
	return entries
}

// Lasting is the MinChaos with which a plan keeps its fault phase when it loses faults. If it lists its operations, that phase
// lasts until its faults end, so a fault could seem needed although it only gives the run time. The trace is the plan's, or nil.
func Lasting(p faults.Plan, t *sim.Trace) time.Duration {
	if p.Workload == nil {
		return p.MinChaos
	}
	var end sim.Time
	for _, e := range p.Faults {
		end = max(end, e.At+sim.Time(e.For))
	}
	if t != nil {
		ends := func(r sim.Record) bool {
			return r.Kind == sim.KindPhase && r.At >= p.Start && slices.Contains(laterPhases, r.Text)
		}
		if i := slices.IndexFunc(t.Records(), ends); i >= 0 {
			end = min(end, t.Records()[i].At)
		}
	}
	return max(p.MinChaos, time.Duration(end-p.Start))
}

var laterPhases = []string{"core", "quiet", "audit"}
