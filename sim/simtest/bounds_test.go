package simtest

import (
	"errors"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/internal/plan/planfile"
	"distsim/internal/report/certify"
	"distsim/sim"
)

type lookDue struct{}

// watchdog gives up on n1 if it hears of a restart less than some time after it last heard of it. It is correct if
// no downtime is that short.
type watchdog struct {
	least, heard time.Duration
	early        *bool
}

func (d *watchdog) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if started, ok := m.(bool); ok {
		*d.early = *d.early || started && d.heard > 0 && env.Elapsed()-d.heard < d.least
		d.heard = env.Elapsed()
	}
}

type beacon struct{}

func (beacon) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	_, boots := m.(sim.Boot)
	env.Send(sim.Server(2), boots)
	env.Arm(lookDue{}, 20*time.Millisecond)
}

func expecting(downtime time.Duration) func(*testing.T, *sim.World) {
	return func(_ *testing.T, w *sim.World) {
		early := false
		w.AddServer(func() sim.Node { return beacon{} })
		w.AddServer(func() sim.Node { return &watchdog{least: downtime, early: &early} })
		w.AddClient(busyFor(time.Second))
		w.AddInvariant(sim.Assert("patient", func(*sim.World, sim.NodeID) error {
			if early {
				return errors.New("n1 came back too early")
			}
			return nil
		}))
	}
}

// downtimes are ways to say that a crash lasts 300ms or more.
func downtimes() map[string]Config {
	const least = 300 * time.Millisecond
	base := Config{Seeds: 30, Chaos: time.Second, Net: sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 3*time.Millisecond)}}
	script, byDefault := base, base
	for i := range 2 {
		script.Script = append(script.Script, faults.Entry{Fault: faults.Crash{Target: faults.On(sim.Server(1))}, At: sim.Time(100+400*i) * sim.Time(time.Millisecond), For: least})
	}
	byDefault.Faults = faults.Model{Kinds: []faults.Kind{"crash"}, MaxDown: 1, Protected: []sim.NodeID{sim.Server(2)}}
	byDefault.Seeds = 300
	set := base
	set.Faults = byDefault.Faults
	set.Faults.Least, set.Faults.Most = least, 2*least
	return map[string]Config{"script": script, "least": set, "default": byDefault}
}

func init() {
	for name, cfg := range downtimes() {
		maps.Copy(systems, map[string]system{
			"impatient, " + name: {cfg: cfg, build: expecting(2 * time.Second)},
			"patient, " + name:   {cfg: cfg, build: expecting(290 * time.Millisecond)},
		})
	}
}

// A counterexample is one that the test could have run, so it passes once the bug is fixed, and so do the plans
// that simctl fixed derives from it.
func TestShrunkPlanPassesAfterTheFix(t *testing.T) {
	for name, cfg := range downtimes() {
		m := newModule(t)
		m.fails(t, "impatient, "+name, "SIM_SHRINK=100ms", "Shrunk counterexample (", " steps, 1 fault", "n1 crashes (for 300ms)")
		plans := m.plans(t)
		m.passes(t, "patient, "+name, "SIM_SHRINK=100ms", "-small.yaml passes now")

		small, err := planfile.Read(filepath.Join(m.dir, "testdata/sim/TestInChild", plans[0]))
		if err != nil || small.Expect.Original != plans[1] {
			t.Fatalf("%s: %v; the shrunk plan of %v names %q", name, err, plans, small.Expect.Original)
		}
		fixed := newRunner(t, cfg, func(_ testing.TB, w *sim.World) { expecting(290*time.Millisecond)(t, w) })
		if c, err := certify.Check(fixed.subject(t), small, "patient", certify.Options{}); err != nil || c.Verdict != certify.Fixed {
			t.Errorf("%s: %v, %+v", name, err, c)
		}
	}
}

// Earlier versions saved plans outside the bounds, which did not name their original.
func TestShrunkPlanOutsideTheBounds(t *testing.T) {
	testlevel.Costly(t)
	for name, how := range map[string]string{"script": "for 100µs, but the script has crash", "least": "a crash lasts 300ms or more"} {
		m := newModule(t)
		m.fails(t, "impatient, "+name, "SIM_SHRINK=100ms")
		plans, dir := m.plans(t), filepath.Join(m.dir, "testdata/sim/TestInChild")
		data, err := os.ReadFile(filepath.Join(dir, plans[0]))
		if err != nil {
			t.Fatal(err)
		}
		write(t, filepath.Join(dir, plans[0]), regexp.MustCompile(`(?s)for: 300ms\n(.*)expect: .*`).ReplaceAllString(string(data), "for: 100µs\n$1"))
		doubt := plans[1] + ", passes, so this may be another failure"
		m.fails(t, "impatient, "+name, "SIM_SHRINK=10ms", "--- FAIL: TestInChild/"+plans[0])
		m.fails(t, "patient, "+name, "SIM_SHRINK=10ms", "--- FAIL: TestInChild/"+plans[0], doubt, how)
		m.fails(t, "patient, "+name, "SIM_PLAN="+filepath.Join(dir, plans[0]), doubt, how)
		if err := os.Remove(filepath.Join(dir, plans[1])); err != nil {
			t.Fatal(err)
		}
		m.fails(t, "patient, "+name, "SIM_SHRINK=10ms", "--- FAIL: TestInChild/"+plans[0]) // nothing says that it is not the bug
	}
}

func TestUnfinishedAnalysisSaysSo(t *testing.T) {
	const resume = "continue: go run -mod=mod distsim/cmd/simctl explain store/testdata/sim/TestInChild/seed-1"
	newModule(t).fails(t, "forgetful", "SIM_SHRINK=2us", "Shrinking was cut short: its budget of 2 records ran out.",
		resume+".yaml -o store/testdata/sim/TestInChild/seed-1-small.yaml\n")
	if out := newModule(t).fails(t, "forgetful", ""); regexp.MustCompile("cut short|continue:|not ranked").MatchString(out) {
		t.Errorf("the analysis is complete, and yet:\n%s", out)
	}
}
