package weaken

import (
	"fmt"
	"time"

	"distsim/faults"
	"distsim/internal/plan/faultkind"
)

// wrongRate is how wrong clocks run where the fault model lets them run true, in parts per million.
const wrongRate = 200_000

// clocks takes away the bounds on clocks. Timers follow them: they fire early and late.
func clocks(m faults.Model) []Weakening {
	rate := int64(wrongRate)
	if m.Allows("clock_drift") {
		rate = 2 * m.DriftPPM
	}
	var all []Weakening
	if rate > 0 && rate < million {
		all = append(all, Weakening{Name: "clock-rates", Faults: func(c *Control) []faults.Entry { return c.always(apart(c, rate)...) },
			Allow: "clock_drift (a larger DriftPPM)", Shows: fmt.Sprintf("clocks and timers run %s%% fast or slow, beyond their bound", percent(rate))})
	}
	if rulesOut(m, faultkind.In[faults.Kind](faultkind.ClockJump)...) {
		all = append(all, Weakening{Name: "clock-jumps", Shows: "wall clocks jump 10s back or forward", Allow: "clock_step (Step)", Faults: jumps})
	}
	return all
}

// apart lets every other server run fast, and all others and the clients slow.
func apart(c *Control, rate int64) []faults.Fault {
	fast, slow := faults.Target{}, faults.On(c.Clients...)
	for i, id := range c.Servers {
		if i%2 == 0 {
			fast.Nodes = append(fast.Nodes, id)
		} else {
			slow.Nodes = append(slow.Nodes, id)
		}
	}
	var all []faults.Fault
	if !fast.None() {
		all = append(all, faults.ClockDrift{Target: fast, PPM: rate})
	}
	if !slow.None() {
		all = append(all, faults.ClockDrift{Target: slow, PPM: -rate})
	}
	return all
}

// percent spells parts per million: 200000 is 20, 1500 is 0.15.
func percent(ppm int64) string { return fmt.Sprint(float64(ppm) / 10_000) }

// jumps steps the wall clock of some server several times, and that of one client after the other in the opposite direction.
func jumps(c *Control) []faults.Entry {
	by := func(k int) time.Duration { return 10 * time.Second * time.Duration(2*(k%2)-1) }
	all := once(c, c.often(4, func(k int) faults.Fault { return faults.ClockStep{Target: faults.Aim(faults.Any), By: by(k)} }))
	if len(c.Clients) == 0 {
		return all
	}
	for k, e := range all[len(c.Faults):] {
		e.Fault = faults.ClockStep{Target: faults.On(c.Clients[k%len(c.Clients)]), By: -by(k)}
		all = append(all, e)
	}
	return all
}
