package simtest

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/advice"
	"distsim/internal/guests"
	"distsim/internal/plan/planfile"
	"distsim/internal/plan/recovery"
	"distsim/internal/plan/settings"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/simtest/internal/timescale"
)

// addProbe follows the function that builds a world.
func (c resolved) addProbe(w *sim.World) {
	if c.Probe == nil {
		return
	}
	id := w.AddClient(c.Probe)
	world := w.Internals()
	world.State().Probe = uint32(id)
	world.Name(uint32(id), cmp.Or(settings.Of(w).ProbeName, "probe"))
}

// withoutProbe is a history without the operations that stand for runs of the probe.
func withoutProbe(h []history.Op) []history.Op {
	return slices.DeleteFunc(h, func(op history.Op) bool { return op.Input == guests.ProbeRun{} })
}

// baselines are those of the test. With a probe, the run that measures it has mostly made the first.
func (c resolved) baselines(build func(w *sim.World)) recovery.Baselines {
	return recovery.Baselines{Cache: &c.measured.baselines, Learn: func(length recovery.Length) *recovery.Baseline {
		m := c.measure(build)
		if b := m.baselines.Known(length); b != nil {
			return b
		}
		b, _ := remembered(m.store, fmt.Sprint("baseline ", length), build, func(build func(*sim.World)) (*recovery.Baseline, bool) {
			scaled := c.scaled(m.scale)
			scaled.FailOnExceptions = false
			system := scaled.fixed(false, build, settings.Settings{}, scaled.stated(0))
			system.Startup = m.control.Startup
			b := system.Learn(length, c.Hang)
			return b, b.Ended == ""
		})
		return b
	}}
}

// checksOf are those of a plan with a scale.
func (c resolved) checksOf(scale timescale.Scale, plan faults.Plan, build func(w *sim.World)) recovery.Checks {
	checks := recovery.Checks{Longer: c.baselines(build), Longest: c.longestOutage()}
	checks.MayRerun = c.ExtraChecks && c.Probe == nil && c.Audit == nil && c.Script == nil && scale.Awaited == nil && !c.hasSpecialClients()
	if c.Probe != nil || scale.Lead > 0 {
		checks.Baseline = checks.Longer.Get(recovery.First(plan.Rules()))
		checks.Budget = c.measured.control.Cost.Episodes()
	}
	return checks
}

// recoveryLimits says what the checks compare with, and what they cannot see.
func (c resolved) recoveryLimits() []string {
	b := c.learned()
	if b == nil || b.Unfit != "" {
		return nil
	}
	if b.End == 0 {
		return []string{"background work and health checks were not compared, as the baseline is incomplete: without faults, " + b.Ended}
	}
	lines := []string{
		b.String(),
		fmt.Sprintf("idle servers were watched for %v at a time, so work with a period above %v can stop unnoticed", b.Idle, b.Idle/2),
		fmt.Sprintf("after faults they are watched for as little as %v, so damage that shows later can go unnoticed", b.Wait()),
	}
	if c.Judge == nil && c.Check == nil {
		lines = append(lines, "without a checker, data that is lost, wrong or stored twice is noticed only if the load fails")
	}
	if c.Probe != nil && b.Width == 0 && len(b.Backends()) > 0 && c.Faults.Allows("hold_connection") { // see unrecovered for other tests
		lines = append(lines, unmeasuredPool(b)+", so a leak of connections is noticed only if the probe fails")
	}
	if b.Spins {
		const text = "while their back ends are down, servers work without a pause, as in a retry loop without backoff; so outages are shortened to "
		return append(lines, text+b.Outage.String())
	}
	if b.Outage < c.longestOutage() && b.Outage < recovery.LongOutage {
		lines = append(lines, fmt.Sprintf("long outages are shortened to %v, since waiting is expensive here", b.Outage))
	}
	return lines
}

// unmeasuredPool says why the property capacity is not checked.
func unmeasuredPool(b *recovery.Baseline) string {
	if b.WidthLimit == 0 {
		return "measuring a pool is too expensive here"
	}
	return fmt.Sprintf("no pool with a constant size of 2 to %d connections was found", b.WidthLimit)
}

// longestOutage keeps to the lengths that the test has set.
func (c resolved) longestOutage() time.Duration {
	return cmp.Or(max(c.Faults.Long, c.Faults.Most), c.Chaos, recovery.LongOutage)
}

// learned is the baseline of a test that has needed one, or nil.
func (c resolved) learned() *recovery.Baseline {
	if c.measured == nil {
		return nil
	}
	return c.measured.baselines.Known(recovery.Length{})
}

// unrecovered says why a test of guests has not checked that they recover, or only in part.
func (c resolved) unrecovered() (lines []string) {
	b, addProbe := c.learned(), advice.AddProbe.After("; ", c.audience)
	switch {
	case c.Live != nil: // it checks that, and excludes a probe
	case b == nil && c.measured.control.UsesTCP:
		lines = append(lines, "whether the service recovers"+addProbe)
	case b == nil:
	case b.Unfit != "" && c.Probe == nil:
		lines = append(lines, "whether the service recovers, since the clients cannot run twice: "+b.Unfit+addProbe)
	case b.Unfit == "" && c.Probe == nil:
		lines = append(lines, "whether the service recovers in the seeds without episodes, and leaks of pooled connections (capacity)"+addProbe)
	case b.Unfit == "" && !c.Faults.Allows("hold_connection"):
		lines = append(lines, "calls that never end, and leaks of pooled connections; those checks need the fault hold_connection")
	}
	return lines
}

// keepDamage saves the plans that show damage. Those go to the user's cache, as a test that accepts it must leave its package as it is.
func (r *runner) keepDamage(t testing.TB) {
	for i := range r.seen.Coverage.Damage {
		x := &r.seen.Coverage.Damage[i]
		if x.Plan == nil {
			continue
		}
		plan := x.Plan.Clone()
		plan.Scenario = r.site.scenario()
		file, err := damageFile(plan, x.Cause)
		if err == nil {
			err = planfile.Write(file, plan)
		}
		if err != nil {
			say(t, fmt.Sprintf("simtest: cannot save the plan of a doubt: %v\n", err))
			return
		}
		x.File, x.Replay = file, r.site.replay(filepath.ToSlash(file))
	}
}

func damageFile(plan faults.Plan, cause string) (string, error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}
	dir := filepath.Join(cache, "distsim", "doubts")
	name := fmt.Sprintf("%.6x.yaml", sha256.Sum256([]byte(plan.Scenario+"\n"+cause)))
	return filepath.Join(dir, name), os.MkdirAll(dir, 0o700)
}

// messages is how many a run without faults has. The probe runs once in that which measures, and several times in a seed.
func (c resolved) messages(control timescale.Control) int {
	const rounds = 8
	if c.Probe != nil && control.Clients == 1 {
		return control.Messages * rounds
	}
	return control.Messages
}
