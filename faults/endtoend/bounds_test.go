package faults_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/sim"
)

// Least is a bound for exactly the kinds that no seed generates shorter.
func TestBoundsOfModels(t *testing.T) {
	kinds := []faults.Kind{"crash", "loss", "partition"}
	for want, m := range map[string]faults.Model{
		"map[crash:1s loss:1s partition:1s]":          {Least: time.Second},
		"map[crash:300ms loss:300ms partition:300ms]": {},
		"map[]":                 {Most: time.Second},
		"map[loss:1s]":          {Least: time.Second, Scenes: true},
		"map[crash:1s loss:1s]": {Least: time.Second, Scenes: true, MinDowntime: time.Millisecond},
	} {
		m.Kinds, m.MaxDown = kinds, 1
		if got := fmt.Sprint(m.Bounds().Least); got != want {
			t.Errorf("%+v: got %s, want %s", m, got, want)
		}
	}
}

func TestBoundsCheckAndClamp(t *testing.T) {
	const s = time.Second
	crash := func(at, lasts time.Duration, model sim.CrashModel) faults.Entry {
		return faults.Entry{Fault: faults.Crash{Target: faults.On(sim.Server(1)), Model: model}, At: sim.Time(at), For: lasts}
	}
	type list = []faults.Entry
	original := list{crash(s, 2*s, 0), crash(5*s, 3*s, 0)}
	script, least := faults.Bounds{Script: true}, func(d time.Duration) faults.Bounds {
		return faults.Bounds{Least: map[faults.Kind]time.Duration{"crash": d}}
	}
	for name, c := range map[string]struct {
		bounds         faults.Bounds
		derived, clamp list // clamp is nil if the faults are within the bounds
		says           string
	}{
		"dropped":           {bounds: script, derived: original[1:]},
		"shorter":           {script, list{crash(s, s, 0)}, original, "at 1s for 1s, but the script has crash"},
		"closer":            {script, list{original[0], crash(4*s, 3*s, 0)}, original, "at 4s"},
		"weaker":            {script, list{crash(s, 2*s, sim.KeepAll)}, original, "keep-all"},
		"at the bound":      {bounds: least(s), derived: list{crash(0, s, 0)}},
		"without an end":    {bounds: least(s), derived: list{crash(0, 0, 0)}},
		"below the bound":   {least(s), list{crash(0, s-1, 0)}, list{crash(0, s, 0)}, "a crash lasts 1s or more"},
		"like the original": {bounds: least(9 * s), derived: list{crash(0, 2*s, 0)}},
		"below that":        {least(9 * s), list{crash(0, s, 0)}, list{crash(0, 2*s, 0)}, "a crash of 1s"},
	} {
		err := c.bounds.Check(c.derived, original)
		if (err == nil) != (c.says == "") || err != nil && !strings.Contains(err.Error(), c.says) {
			t.Errorf("%s: got %v, want %q", name, err, c.says)
		}
		if c.clamp == nil {
			c.clamp = c.derived
		}
		if got := c.bounds.Clamp(c.derived, original); fmt.Sprint(got) != fmt.Sprint(c.clamp) {
			t.Errorf("%s: clamped to %v, want %v", name, got, c.clamp)
		}
	}
}
