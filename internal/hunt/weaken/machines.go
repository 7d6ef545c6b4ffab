package weaken

import (
	"slices"

	"distsim/faults"
	"distsim/internal/run"
)

// machines takes away what machines guarantee.
func machines(m faults.Model) []Weakening {
	var all []Weakening
	if rulesOut(m, "crash") {
		all = append(all, Weakening{Name: "crashes", Shows: "servers crash and lose what they have not synced", Allow: "crash (MaxDown)", Faults: func(c *Control) []faults.Entry {
			return c.often(4, func(int) faults.Fault { return faults.Crash{Target: faults.Aim(faults.Any)} })
		}})
	}
	if m.Allows("crash") && m.MaxDown > 0 {
		all = append(all, Weakening{Name: "all-down", Shows: "all servers crash at once", Allow: "crash (a larger MaxDown)", Idle: "all servers may be down",
			Faults: func(c *Control) []faults.Entry {
				if m.MaxDown >= len(c.Servers) {
					return nil
				}
				return c.often(2, func(int) faults.Fault { return faults.Crash{Target: faults.On(c.Servers...)} })
			}})
	}
	if rulesOut(m, "pause") {
		all = append(all, Weakening{Name: "pauses", Shows: "server processes pause, as in a long garbage collection", Allow: "pause (MaxDown)", Faults: func(c *Control) []faults.Entry {
			return c.often(4, func(int) faults.Fault { return faults.Pause{Target: faults.Aim(faults.Any)} })
		}})
	}
	if m.Holders && !slices.Contains(m.ClientKinds, "pause") {
		all = append(all, Weakening{Name: "paused-holders", Shows: "lock holders pause, as in a long garbage collection",
			Allow: "pause (ClientKinds)", Faults: func(c *Control) []faults.Entry {
				return c.often(2, func(int) faults.Fault { return faults.Pause{Target: faults.Aim(faults.Holder)} })
			}})
	}
	return all
}

// fewerWell keeps one server fewer healthy than liveness requires.
func fewerWell(s *run.System) (Weakening, bool) {
	if s.Progress == nil {
		return Weakening{}, false
	}
	core := slices.Clone(s.Progress.Core)
	most := 0
	for i := range core {
		if core[i].Well > core[most].Well {
			most = i
		}
	}
	if len(core) == 0 || core[most].Well < 2 {
		return Weakening{}, false
	}
	core[most].Well--
	less, progress := *s, *s.Progress
	progress.Core = core
	less.Progress = &progress
	return Weakening{Name: "too-few-servers", Shows: "one server fewer is healthy than liveness requires", System: &less, Allow: "fewer healthy servers in the liveness check"}, true
}
