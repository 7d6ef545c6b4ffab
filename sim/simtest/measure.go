package simtest

import (
	"bytes"
	"encoding/json"
	"sync"
	"time"

	"distsim/internal/hunt"
	"distsim/internal/plan/matrix"
	"distsim/internal/plan/recovery"
	"distsim/sim"
	"distsim/sim/simtest/internal/timescale"
)

// measured holds the time scale of one test's protocol, once it is known.
type measured struct {
	once  sync.Once
	scale timescale.Scale

	ofInput bool // each input of the test is measured

	control timescale.Control
	told    sync.Once

	idle      timescale.Idle
	baselines recovery.Cache

	listed sync.Once
	matrix *matrix.Matrix

	store  hunt.Store // keeps measurements between commands; may be nil
	given  []byte     // the measurement of another process; may be nil
	stored bool       // the scale and the control are from there

	calibrated sync.Once
	essential  []string // see rounds.Options

	bySize sync.Map // int → *measured, for the sizes of a kit after the first
	byDate sync.Map // time.Time → *measured, for plans with another date than the test's
}

// onDate returns the test with the date of a plan. What a run without faults shows may depend on that, as with a certificate.
func (c resolved) onDate(date time.Time) resolved {
	if date.IsZero() || date.Equal(c.Date) || c.measured == nil {
		return c
	}
	m, _ := c.measured.byDate.LoadOrStore(date.UTC(), &measured{})
	c.Date, c.measured = date, m.(*measured)
	return c
}

// A measurement is what the run without faults has shown, as it is stored.
type measurement struct {
	Scale   timescale.Scale
	Control timescale.Control
}

// measure makes the runs without faults, once.
func (c resolved) measure(build func(w *sim.World)) *measured {
	m := c.measured
	m.once.Do(func() {
		c := c // only this copy escapes, so later calls allocate nothing
		take := func(build func(*sim.World)) (x measurement, keep bool) {
			x.Scale, x.Control = timescale.Measure(c.measurable(build), &m.idle)
			return x, x.Control.Coverage != nil && !x.Control.Failed && (x.Control.Baseline == nil || x.Control.Baseline.Ended == "")
		}
		var x measurement
		stored := m.given != nil && json.Unmarshal(m.given, &x) == nil
		if !stored {
			x, stored = remembered(m.store, "measurement", build, take)
		}
		m.scale, m.control, m.stored = x.Scale, x.Control, stored
		if m.control.Baseline != nil {
			m.baselines.Put(recovery.Length{}, m.control.Baseline)
		}
		if follows := x.Control.FollowsWall; follows != nil || stored {
			ask := func(build func(*sim.World)) (yes, keep bool) {
				if stored {
					again, _ := take(build)
					follows = again.Control.FollowsWall
				}
				return follows != nil && follows(build), true
			}
			var asked sync.Once
			var yes bool
			m.control.FollowsWall = func(build func(*sim.World)) bool {
				asked.Do(func() { yes, _ = remembered(m.store, "wall clocks", build, ask) })
				return yes
			}
		}
	})
	return m
}

// measurable is the test without its faults.
func (c resolved) measurable(build func(w *sim.World)) timescale.Test {
	test := timescale.Test{
		World: sim.Config{Net: c.Net, Disk: c.Disk, Date: c.Date},
		Build: func(w *sim.World) {
			add(build, w)
			c.addProbe(w)
			_ = c.Regions.Install(w, false) // the first real run reports the error
		},
		Setup: c.Setup, Audit: c.Audit, Hang: c.Hang, Scripted: c.Script != nil, AllowNoSuccess: c.AllowNoSuccess,
		OneOfMany: c.measured != nil && c.measured.ofInput, GivesUp: c.patience.note,
	}
	if c.Probe != nil {
		test.Probed = &c.Faults
	}
	if c.Judge != nil {
		test.Judge = c.judgeOf
	}
	return test
}

// remembered returns what an earlier command has stored under a name, if the inputs of its runs are unchanged. Otherwise it
// makes those runs, and stores their result if they ask for that.
func remembered[T any](store hunt.Store, name string, build func(*sim.World), runs func(build func(*sim.World)) (_ T, keep bool)) (x T, stored bool) {
	if store == nil {
		x, _ = runs(build)
		return x, false
	}
	if data, ok := store.Load(name); ok && json.Unmarshal(data, &x) == nil {
		return x, true
	}
	var worlds []*sim.World
	x, keep := runs(func(w *sim.World) {
		worlds = append(worlds, w)
		build(w)
	})
	if data := encoded(x); keep && data != nil {
		store.Save(name, data, worlds...)
	}
	return x, false
}

// encoded is the JSON of a value; nil if that would lose anything, such as invalid UTF-8.
func encoded(x any) []byte {
	data, err := json.Marshal(x)
	if err != nil || bytes.Contains(data, []byte(`\ufffd`)) {
		return nil
	}
	return data
}
