package engine

import (
	"slices"
	"strconv"
	"strings"

	"distsim/faults"
)

// Randomizes reports whether simctl gives a seed drawn parameters and faults, unless --shape default forbids that.
// Seed 1 keeps the defaults, and a test that runs elsewhere has one configuration.
func (s *Scenario) Randomizes(seed uint64) bool { return seed != 1 && s.Elsewhere == nil }

// ReplayArgs is how simctl is asked to repeat a seed with these parameters and nothing drawn: replay raft
// --seed 57 --shape default --set nodes=7.
func (s *Scenario) ReplayArgs(seed uint64, values Values) []string {
	given := slices.DeleteFunc(slices.Clone(values), func(v Value) bool {
		return slices.ContainsFunc(s.Params, func(p Param) bool { return p.Name == v.Name && p.isDefault(v.Text) })
	})
	words := s.DrawnReplayArgs(seed, given)
	if s.Randomizes(seed) && (s.Script == nil || s.draws(given) || s.hasOutages(values)) {
		words = slices.Insert(words, 4, "--shape", "default")
	}
	return words
}

// replayArgs is how simctl is asked to repeat a seed of the hunt; nil: only its plan repeats it.
func (h *Hunt) replayArgs(r *Report) []string {
	switch {
	case h.BlackBox && h.Scenario.Script != nil:
		return nil
	case h.draws(r.Seed):
		return h.Scenario.DrawnReplayArgs(r.Seed, h.Params)
	}
	return h.Scenario.ReplayArgs(r.Seed, r.Params)
}

// hasOutages reports whether a hunt scripts faults for some seeds that they do not have otherwise.
func (s *Scenario) hasOutages(v Values) bool { return s.Declare != nil && s.Declare(v).Outages != nil }

// DrawnReplayArgs is likewise for the run that simctl gives the seed, some parameters being given.
func (s *Scenario) DrawnReplayArgs(seed uint64, given []Value) []string {
	words := []string{"replay", s.Name, "--seed", strconv.FormatUint(seed, 10)}
	for _, v := range given {
		words = append(words, "--set", v.Name+"="+v.Text)
	}
	return words
}

// isDefault reports whether a checked text means the default.
func (p Param) isDefault(text string) bool {
	usual, _ := p.read(p.Default)
	return text == usual || text == p.Default
}

// replayOf is the command that repeats a run of a plan, for Report.Replay.
func (s *Scenario) replayOf(asked faults.Plan, r *Report) string {
	if asked.Faults != nil || asked.Overrides != nil || asked.Workload != nil || asked.Reseed != nil || asked.MinChaos != 0 || asked.MaxChaos != 0 || asked.FullRecovery {
		return replayLine(nil)
	}
	return replayLine(s.ReplayArgs(r.Seed, r.Params))
}

// replayLine is the command with these arguments; without any, the one for a plan.
func replayLine(args []string) string {
	if args == nil {
		return "simctl replay FILE, with the plan of this run in FILE"
	}
	return "simctl " + strings.Join(args, " ")
}
