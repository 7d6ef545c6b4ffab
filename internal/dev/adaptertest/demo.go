package adaptertest

import (
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/internal/guests"
	"distsim/internal/hunt/engine"
	"distsim/internal/plan/planfile"
	"distsim/scenarios"
	"distsim/sim"
)

// A Demo is a plan, or a control of it, whose result follows from its faults and timing, and not from its seed.
type Demo struct {
	Plan     string // the file in testdata, without .yaml
	Set      string // a parameter to change, as name=value
	NoFaults bool

	Violates []string // these properties, in alphabetical order, and no others
	Stalls   bool     // they are violations of liveness, and not of safety

	Count    string // a number that the run reports, if any
	Min, Max int64  // its range
}

// Demos checks each demo with one seed in the gate, and with five in the release checks.
func Demos(t *testing.T, s *scenarios.Scenario, demos []Demo) {
	sweep.Only(t)
	for _, d := range demos {
		t.Run(d.name(), func(t *testing.T) {
			plan := d.plan(t)
			for range testlevel.Pick(t, 1, 1, 5) {
				d.check(t, Run(t, s, plan).Report, plan.Seed)
				plan.Seed++
			}
		})
	}
}

// Run runs a plan. It skips the test where the scenario's guests cannot run.
func Run(t *testing.T, s *scenarios.Scenario, plan faults.Plan) *scenarios.Run {
	t.Helper()
	r, err := s.Run(plan, scenarios.Options{})
	if guests.SkipsTest(err) {
		t.Skip(err)
	} else if err != nil {
		t.Fatal(err)
	}
	return r
}

func (d Demo) name() string {
	if d.NoFaults {
		return d.Plan + " without faults"
	}
	return strings.TrimSpace(d.Plan + " " + d.Set)
}

func (d Demo) plan(t *testing.T) faults.Plan {
	plan, err := planfile.Read("testdata/" + d.Plan + ".yaml")
	if err != nil {
		t.Fatal(err)
	}
	if name, value, ok := strings.Cut(d.Set, "="); ok {
		plan.Params = append(plan.Params, faults.Param{Name: name, Value: value}) // the last one counts
	}
	if d.NoFaults {
		plan.Faults = []faults.Entry{}
	}
	return plan
}

func (d Demo) check(t *testing.T, r *scenarios.Report, seed uint64) {
	want := "violated"
	if d.Stalls {
		want = "stalled"
	}
	var failed, details []string
	for _, p := range r.Properties {
		if p.Verdict == want {
			failed, details = append(failed, p.Name), append(details, p.Detail)
		} else if p.Verdict != "holds" {
			t.Errorf("seed %d: %s is %s: %s", seed, p.Name, p.Verdict, p.Detail)
		}
	}
	if slices.Sort(failed); !slices.Equal(failed, d.Violates) || r.Exit() != 0 {
		t.Errorf("seed %d: %q are %s, with exit status %d; want %q and 0: %q", seed, failed, want, r.Exit(), d.Violates, details)
	}
	if len(r.Unapplied) > 0 || r.OutsideOf != "" {
		t.Errorf("seed %d: not applied: %v; outside the fault model: %q", seed, r.Unapplied, r.OutsideOf)
	}
	if d.Count == "" {
		return
	}
	i := slices.IndexFunc(r.Measures, func(m engine.Measured) bool { return m.Name == d.Count })
	if i < 0 || r.Measures[i].Counted.Value == nil {
		t.Fatalf("seed %d does not count %s", seed, d.Count)
	}
	n := *r.Measures[i].Counted.Value
	if t.Logf("seed %d: %d %s", seed, n, d.Count); n < d.Min || n > d.Max {
		t.Errorf("want %d to %d", d.Min, d.Max)
	}
}

// PowerLoss is a scenario's Script in which n1 loses power for 300ms, at a time between 0.5s and 1.5s.
func PowerLoss(_ scenarios.Values, seed uint64) []faults.Entry {
	at := time.Duration(500+seed*397%1000) * time.Millisecond
	return []faults.Entry{{Fault: faults.Crash{Target: faults.On(sim.Server(1))}, At: sim.Time(at), For: 300 * time.Millisecond}}
}
