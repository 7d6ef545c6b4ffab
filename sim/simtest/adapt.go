package simtest

import (
	"cmp"
	"fmt"
	"sync"
	"time"

	"distsim/faults"
	"distsim/sim"
	"distsim/sim/simtest/internal/timescale"
)

// measured holds the time scale of one test's protocol, once it is known.
type measured struct {
	once  sync.Once
	scale timescale.Scale

	control timescale.Control
	warned  sync.Once

	idle timescale.Idle
}

// adapted fills in the durations of a Config that has Adapt set, and returns the parameters that stand
// for them in a plan. The plan's own parameters count first.
func (c Config) adapted(plan faults.Plan, build func(w *sim.World)) (Config, []faults.Param, error) {
	scale, err := timescale.Of(plan.Params, func() timescale.Scale {
		return c.measure(build).scale
	})
	c = c.scaled(scale)
	c.rest = c.restFor(plan, scale.Timeout)
	return c, scale.Params(), err
}

// measure makes the runs without faults, once.
func (c Config) measure(build func(w *sim.World)) *measured {
	m := c.measured
	m.once.Do(func() {
		m.scale, m.control = timescale.Measure(sim.Config{Net: c.Net, Disk: c.Disk, Date: c.Date}, func(w *sim.World) { add(build, w) }, c.Hang, &m.idle)
	})
	return m
}

// warnOfControl says at once what is wrong with the run of guests that had no faults, as the seeds take long.
func (r *runner) warnOfControl() {
	m := r.cfg.measured
	if m == nil || m.control.Coverage == nil {
		return
	}
	m.warned.Do(func() {
		control := *m.control.Coverage
		control.NeedsSuccess = !r.cfg.AllowNoSuccess
		for _, doubt := range warnings(&control) {
			fmt.Print(printable("simtest: %s: warning: without any fault, %s\n", r.site.test, doubt))
		}
	})
}

// scaled derives the durations that are zero from a time scale.
func (c Config) scaled(s timescale.Scale) Config {
	world := s.Apply(sim.Config{Net: c.Net, Disk: c.Disk})
	c.Net, c.Disk, c.Adapt = world.Net, world.Disk, false
	m := &c.Faults
	if m.Patterns && c.Chaos == 0 {
		m.Busy = cmp.Or(m.Busy, s.Busy())
	}
	c.Chaos = cmp.Or(c.Chaos, s.Chaos)
	c.Quiet = cmp.Or(c.Quiet, cmp.Or(s.Quiet, s.Chaos+10*s.Timeout)+m.Long) // the timer that Long is to outlast may have to run out
	if m.Patterns && m.Most == 0 {                                          // a Most of the user's is an assumption of the system
		m.Long = cmp.Or(m.Long, s.Long)
	}
	const least = 2 * time.Millisecond // that the planner can generate
	m.Most = cmp.Or(m.Most, max(least, m.Least, m.MinDowntime, 4*s.Timeout))
	m.Delay = cmp.Or(m.Delay, max(least, s.Timeout))
	m.Window = cmp.Or(m.Window, max(least, 2*s.Timeout))
	m.Slow = cmp.Or(m.Slow, max(least/20, 5*s.Latency))
	return c
}
