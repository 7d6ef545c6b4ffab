//go:build linux && amd64

package compose

import (
	"os"
	"strings"
	"testing"
	"time"

	"distsim/cmd/simctl/internal/compose/project"
	"distsim/faults"
	"distsim/internal/dev/semanticstest"
	"distsim/internal/guests"
	"distsim/internal/guests/bootcache"
	"distsim/internal/guests/oci"
	"distsim/internal/semantics"
	"distsim/sim"
	"distsim/sim/simtest"
	"distsim/testdata/generators/ocitest"
)

const idleUser = "\n  user: {command: sleep 60, x-sim: {role: client}}"

// useCache gives a test an empty cache of boots.
func useCache(t *testing.T) *bootcache.Cache {
	bootcache.Override = &bootcache.Cache{Dir: t.TempDir(), Limit: bootcache.DefaultLimit, Eager: true, Strict: true}
	t.Cleanup(func() { bootcache.Override = nil })
	return bootcache.Override
}

// requireHealth checks the first server once before a crash and twice at once after it. Each try must have a failure that
// begins with want, or none if that is empty.
func requireHealth(t *testing.T, p *project.Project, want string) *simtest.Outcome {
	t.Helper()
	test, err := Open(t.Context(), p, t.Logf)
	if err != nil {
		t.Fatal(err)
	}
	cfg, server := test.Config, sim.Server(1)
	cfg.Records, cfg.Settle = true, -1
	cfg.Adapt, cfg.Faults = false, faults.Model{}
	crash := faults.Entry{Fault: faults.Crash{Target: faults.On(server)}, At: sim.Time(8 * time.Second), For: time.Second}
	plan := faults.Plan{Version: faults.Version, Semantics: faults.Semantics, Seed: 1, Faults: []faults.Entry{crash}}
	var tries [3]*guests.Health
	o, err := simtest.Replay(cfg, plan, func(w *sim.World) {
		test.Build(w)
		for i, seconds := range []time.Duration{4, 20, 20} {
			w.At(sim.Time(seconds*time.Second), func(w *sim.World) { tries[i] = w.Node(server).(guests.HealthChecked).CheckHealth() })
		}
	})
	if err != nil {
		t.Fatal(err)
	}
	for i, got := range tries {
		if got == nil || !got.Done || !strings.HasPrefix(got.Failure, want) || want == "" && got.Failure != "" {
			t.Errorf("try %d: got %+v, want the failure %q", i, got, want)
		}
	}
	if m := o.Result.World.Internals().Guest(uint32(server)); o.Failed() || len(m.Doubts) > 0 || len(m.Boots) != 2 {
		t.Errorf("got the findings %v, the doubts %v and %d boots, want only 2 boots", o.Findings, m.Doubts, len(m.Boots))
	}
	return o
}

func TestARequestedHealthCheckOnlyGivesAResult(t *testing.T) {
	for check, want := range map[string]string{
		`'test "$$A $$PWD" = "b /opt/guest"'`:     "",
		`'echo one; echo two >&2; exit 3'`:        "status 3, two",
		`[CMD, no-such-program]`:                  "status 127",
		`'kill -SEGV $$$$'`:                       "status 139",
		`'(sleep 3; : >/tmp/late); echo too far'`: "status 137, no result within 2s",
	} {
		p := loaded(t, `
  s:
    command: sh -c 'while sleep 5; do test -e /tmp/late && echo survived; done'
    environment: {A: b}
    healthcheck: {timeout: 2s, test: `+check+`}`+idleUser, nil)
		if log := logOf(requireHealth(t, p, want)); log != "" {
			t.Errorf("%s: got the log %q, want none", check, log)
		}
	}
}

func TestARequestedHealthCheckRepeatsWithTheCache(t *testing.T) {
	p := loaded(t, `
  s: {command: sleep infinity, healthcheck: {test: sleep 1}}
  user: {command: sleep 60, depends_on: {s: {condition: service_healthy}}, x-sim: {role: client}}`, nil)
	t.Setenv(bootcache.Env, "off")
	want := requireHealth(t, p, "").Result.Trace.Hash
	cache := useCache(t)
	for range 2 {
		if got := requireHealth(t, p, "").Result.Trace.Hash; got != want || cache.Size() == 0 {
			t.Errorf("got the hash %x with %d bytes in the cache, want %x with some", got, cache.Size(), want)
		}
	}
}

func TestARequestedHealthCheckOfAnInstalledServer(t *testing.T) {
	requireHealth(t, loaded(t, "  s: {image: postgres, healthcheck: {test: pg_isready}}"+idleUser, nil), "")
	requireHealth(t, loaded(t, "  s: {image: redis, healthcheck: {test: [CMD, redis-cli, ping]}}"+idleUser, nil), "")
}

// withImage loads a project whose services run an image with a health check.
func withImage(t *testing.T, check string) *project.Project {
	config := ocitest.Config{Healthcheck: &ocitest.Health{Test: []string{"CMD-SHELL", check}, Timeout: time.Second}}
	layout := ocitest.Images{"app:1": ocitest.Image(config, ocitest.Base(t))}.Layout(t.TempDir())
	p := projectOf(folder(t, nil), project.Service{Name: "s"}, script("user", project.Client, "sleep 60"))
	p.Services[0].Container = &project.Container{Image: "app:1", Overrides: oci.Overrides{Command: []string{"sleep", "infinity"}}}
	p.Images = []oci.Source{{Path: layout}}
	return p
}

func TestARequestedHealthCheckOfAnImage(t *testing.T) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	requireHealth(t, withImage(t, "sleep 2; true"), "status 137, no result within 1s")
}

func TestARequestedHealthCheckGetsItsProgramsOnlyUnderItsRule(t *testing.T) {
	tools := folder(t, map[string]string{"bin/own-check": shebang})
	t.Setenv("PATH", tools+"/bin:"+os.Getenv("PATH"))
	p := loaded(t, `  s: {command: sh -c 'echo $$PATH; exec sleep infinity', healthcheck: {test: [CMD, own-check]}}`+idleUser, nil)
	requireHealth(t, p, "")
	semanticstest.Sides(t, semantics.BaselineComparison, false, true, func(version int) bool {
		return strings.Contains(logOf(runUnder(t, version, p)), tools)
	})
}

func TestAHealthCheckMustPassAgainAfterFaults(t *testing.T) {
	crash := faults.Entry{Fault: faults.Crash{Target: faults.On(sim.Server(1)), Model: sim.KeepAll}, At: sim.Time(2 * time.Second), For: time.Second}
	plan := faults.Plan{Version: faults.Version, Semantics: faults.Semantics, Seed: 1, Faults: []faults.Entry{crash}}
	for secondBoot, wantFailure := range map[string]bool{"sick": true, "well": false} {
		test, err := Open(t.Context(), loaded(t, `
  s:
    command: sh -c 'test -e booted && echo >`+secondBoot+`; echo >booted; sleep infinity'
    healthcheck: {test: test ! -e sick}
  probe: {command: "true", x-sim: {role: probe}}`, nil), t.Logf)
		if err != nil {
			t.Fatal(err)
		}
		o, err := simtest.Replay(test.Config, plan, test.Build)
		if err != nil {
			t.Fatal(err)
		}
		if o.Failed() != wantFailure || wantFailure && !strings.Contains(o.Findings[0].Detail, "the health check of s ends with status 1") {
			t.Errorf("a server that is %s after its restart has the findings %v", secondBoot, o.Findings)
		}
	}
}
