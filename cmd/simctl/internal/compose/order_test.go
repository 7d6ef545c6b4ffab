//go:build linux && amd64

package compose

import (
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/cmd/simctl/internal/compose/project"
	"distsim/faults"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/simtest"
)

// stack is a client of a server that needs two jobs, which need a slow database.
func stack(t *testing.T) *project.Project {
	db := script("db", project.Server, "sleep 3; echo up; : >/tmp/up; sleep infinity")
	db.Health = []string{"test", "-e", "/tmp/up"}
	return projectOf(folder(t, nil),
		script("app", project.Server, "echo started; sleep infinity", after("seed", project.Completed)),
		db,
		script("migrate", project.SetupJob, "sleep 2; echo migrated", after("db", project.Healthy)),
		script("seed", project.SetupJob, "echo seeded", after("migrate", project.Completed)),
		script("user", project.Client, "echo asks; sleep 3"),
	)
}

func TestServicesStartInTheOrderOfTheirDependencies(t *testing.T) {
	const fails = "db: distsim: the health check fails: status 1"
	requireLog(t, runOf(t, stack(t)), fails, fails, fails, fails, "db: up", "db: distsim: the health check succeeds",
		"setup: migrated", "setup: seeded", "app: started", "user: asks")
}

func TestWithoutDependenciesAllStartAtOnce(t *testing.T) {
	p := stack(t)
	p.Services = slices.DeleteFunc(p.Services, func(s project.Service) bool { return s.Role == project.SetupJob })
	p.Services[0].DependsOn = nil
	requireLog(t, runOf(t, p), "app: started", "user: asks", "db: up")
}

func TestNoSeedHasAFaultInTheSetupPhase(t *testing.T) {
	test, err := Open(t.Context(), stack(t), t.Logf)
	if err != nil {
		t.Fatal(err)
	}
	const firstBootSeed = 7 // without dependencies, it has faults from the beginning
	o := simtest.Try(test.Config, firstBootSeed, test.Build)
	if o.Failed() || len(o.Plan.Faults) == 0 || o.Plan.Start < sim.Time(5*time.Second) {
		t.Fatalf("the run starts at %v, with %d faults and the findings %v", o.Plan.Start, len(o.Plan.Faults), o.Findings)
	}
	for _, e := range o.Plan.Faults {
		if e.At < o.Plan.Start {
			t.Errorf("%v is before the start at %v", e, o.Plan.Start)
		}
	}
}

func TestARestartRepeatsNeitherJobsNorHealthChecks(t *testing.T) {
	crash := faults.Entry{Fault: faults.Crash{Target: faults.On(sim.Server(2))}, At: sim.Time(9 * time.Second), For: time.Millisecond}
	p := stack(t)
	p.Services[4].Command[2] = "sleep 8"
	_, later, _ := strings.Cut(logOf(runOf(t, p, crash)), "app: started\n")
	if later != "db: up\n" {
		t.Errorf("after the setup phase the log has %q, want only the restart of db", later)
	}
}

func TestAServiceThatNeverBecomesHealthy(t *testing.T) {
	p := stack(t)
	p.Services[1].Health = []string{"sh", "-c", "echo trying; echo no such table; exit 3"}
	requireFailure(t, runOf(t, p), run.SetupProperty, "migrate waits for", "has not become healthy in 2m0s", "status 3, no such table")
}

// Some servers exit with status 0 after an error in their settings.
func TestAServiceThatKeepsExitingBeforeItIsHealthyBacksOff(t *testing.T) {
	p := stack(t)
	db := &p.Services[1]
	db.Command[2], db.Restart = "echo error: no password", true
	o := runOf(t, p)
	requireFailure(t, o, run.SetupProperty, "keeps exiting", "no password")
	if boots := strings.Count(logOf(o), "db: error: no password"); boots > 15 {
		t.Errorf("db has booted %d times, want ever longer delays", boots)
	}
}

func TestAHealthCheckSucceedsLateOrAfterHalfALine(t *testing.T) {
	for _, start := range []string{"sleep 110", "printf 'loading...'"} {
		db := script("db", project.Server, start+"; : >/tmp/up; sleep infinity")
		db.Health = []string{"test", "-e", "/tmp/up"}
		if o := runOf(t, projectOf(folder(t, nil), db, script("user", project.Client, "", after("db", project.Healthy)))); o.Failed() {
			t.Errorf("%s: the findings are %v", start, o.Findings)
		}
	}
}

func TestAFailingJobRunsAgainOnlyWithRestart(t *testing.T) {
	p := stack(t)
	p.Services[3].Command[2] = "test -e /tmp/tried || { : >/tmp/tried; echo not yet; exit 1; }"
	requireFailure(t, runOf(t, p), run.SetupProperty, "in 1 attempt", "seed exited with status 1", "not yet")
	p.Services[3].Restart = true
	if o := runOf(t, p); o.Failed() {
		t.Errorf("with restart the findings are %v", o.Findings)
	}
}
