//go:build linux && amd64

package compose

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"distsim/cmd/simctl/internal/compose/project"
	"distsim/faults"
	"distsim/internal/dev/semanticstest"
	"distsim/internal/run"
	"distsim/internal/semantics"
	"distsim/sim"
	"distsim/sim/simtest"
)

// withServer is a project whose server s runs a script and has some keys, and whose client lasts for 20 seconds.
func withServer(t *testing.T, script, keys string) *project.Project {
	t.Helper()
	return loaded(t, "  s: {command: sh s.sh, "+keys+"}\n  user: {command: sleep 20, x-sim: {role: client}}", map[string]string{"s.sh": script})
}

func bootsOf(o *simtest.Outcome) int { return len(o.World.Internals().Guest(1).Boots) }

func faultAt(at, lasts time.Duration, f faults.Fault) faults.Entry {
	return faults.Entry{Fault: f, At: sim.Time(at), For: lasts}
}

var firstServer = faults.On(sim.Server(1))

func TestRestartPolicies(t *testing.T) {
	const thirdStays = "test $SIM_NODE = n1.3 && exec sleep infinity\n"
	for _, c := range []struct {
		script, keys string
		semantics    int
		boots        int
		failure      string
	}{
		{"exit 0", "restart: always", semantics.RestartPolicies.Since(), 3, ""},
		{"exit 1", "restart: on-failure", semantics.RestartPolicies.Since(), 3, ""},
		{"exit 1", "restart: 'on-failure:2'", semantics.RestartPolicies.Since(), 3, ""},
		{"exit 1", "restart: 'on-failure:1'", semantics.RestartPolicies.Since(), 2, "restart policy has a limit of 1"},
		{"test $SIM_NODE = n1.2 && sleep 11; exit 1", "restart: 'on-failure:1'", semantics.RestartPolicies.Since(), 2, "limit of 1"}, // a long life resets only Docker's delay
		{"exit 1", "restart: 'on-failure:1'", semantics.RestartPolicies.Before(), 3, ""},
		{"exit 1", "deploy: {restart_policy: {condition: on-failure, max_attempts: 1}}", semantics.RestartPolicies.Since(), 2, "limit of 1"},
		{"exit 1", "restart: 'no'", semantics.RestartPolicies.Since(), 1, "exited with status 1"},
		{listen("1") + "; exit 1", "restart: 'no'", semantics.RestartPolicies.Since(), 1, "it stays down, as no restart policy applies"},
		{"exit 0", "restart: on-failure", semantics.RestartPolicies.Since(), 1, ""},
		{"exit 0", "restart: on-failure", semantics.RestartPolicies.Before(), 3, ""},
		{"exit 0", "", semantics.Current, 1, ""},
		{"exit 0", "", semantics.First, 1, ""},
		{"exit 0", "x-sim: {role: server}", semantics.Current, 1, "must stay in the foreground"},
		{listen("1"), "", semantics.Current, 1, "must stay in the foreground"},
	} {
		o := runUnder(t, c.semantics, withServer(t, thirdStays+c.script, c.keys))
		if bootsOf(o) != c.boots || o.Failed() != (c.failure != "") || !strings.Contains(fmt.Sprint(o.Findings), c.failure) {
			t.Errorf("%+v: got %d boots and the findings %v", c, bootsOf(o), o.Findings)
		}
	}
}

// Other delays would change which outages a server survives.
func TestALimitOfRestartsHasDockersDelays(t *testing.T) {
	for script, want := range map[string]string{
		"test $SIM_NODE = n1.4 && exec sleep infinity; exit 1":                        "[5.1s 5.2s 5.4s]",
		"case $SIM_NODE in n1.2) sleep 11;; n1.3) exec sleep infinity;; esac; exit 1": "[5.1s 11.1s]",
	} {
		boots := runOf(t, withServer(t, script, "restart: 'on-failure:9'")).World.Internals().Guest(1).Boots
		var gaps []time.Duration
		for i := 1; i < len(boots); i++ {
			gaps = append(gaps, (boots[i] - boots[i-1]).Round(100*time.Millisecond))
		}
		if got := fmt.Sprint(gaps); got != want {
			t.Errorf("%s: the times between its boots are %s, want %s", script, got, want)
		}
	}
}

func TestOnFailureLeavesAServerDownAfterStatus0(t *testing.T) {
	o := runOf(t, withServer(t, listen("1"), "restart: on-failure"))
	if m := o.World.Internals().Guest(1); bootsOf(o) != 1 || m.Completed {
		t.Errorf("it has booted %d times, and counts as a job: %v; want once, and as a server", bootsOf(o), m.Completed)
	}
}

func TestACrashResetsTheAttempts(t *testing.T) {
	p := withServer(t, "case $SIM_NODE in n1.[13]) exit 1; esac; exec sleep infinity", "restart: 'on-failure:1'")
	if o := runOf(t, p, faultAt(7*time.Second, time.Second, faults.Crash{Target: firstServer})); o.Failed() || bootsOf(o) != 4 {
		t.Errorf("got %d boots and the findings %v, want 4 and none", bootsOf(o), o.Findings)
	}
}

func TestASetupJobHasALimitOfAttempts(t *testing.T) {
	p := loaded(t, `
  job: {command: "false", restart: "on-failure:2"}
  user: {command: "true", depends_on: {job: {condition: service_completed_successfully}}, x-sim: {role: client}}`, nil)
	requireFailure(t, runOf(t, p), run.SetupProperty, "in 3 attempts")
}

// opened is the test of a project with one kind of faults.
func opened(t *testing.T, p *project.Project, kind faults.Kind) *Test {
	t.Helper()
	p.Faults = []faults.Kind{kind}
	test, err := Open(t.Context(), p, t.Logf)
	if err != nil {
		t.Fatal(err)
	}
	return test
}

func TestFaultsWaitForAJobThatNoServiceAwaits(t *testing.T) {
	test := opened(t, withServer(t, "sleep 3", ""), "crash")
	if o := simtest.Try(test.Config, 1, test.Build); o.Failed() || bootsOf(o) != 1 || o.Plan.Start < sim.Time(3*time.Second) {
		t.Errorf("the faults begin at %v, the job has %d boots, and the findings are %v", o.Plan.Start, bootsOf(o), o.Findings)
	}
}

// drains needs 15 seconds after SIGINT, and 5 after SIGTERM.
const drains = `trap 'sleep 15; echo interrupted; exit' INT
trap 'sleep 5; echo terminated; exit' TERM
echo up
sleep infinity & wait`

func TestStopSignalAndGracePeriod(t *testing.T) {
	for _, c := range []struct {
		keys      string
		semantics int
		log       string
		told      string
	}{
		{"", semantics.StopSignals.Since(), "up terminated up", "SIGTERM"},
		{"", semantics.StopSignals.Before(), "up up", "SIGTERM"},
		{"stop_grace_period: 4s", semantics.StopSignals.Since(), "up up", "SIGTERM"},
		{"stop_signal: SIGINT", semantics.StopSignals.Since(), "up up", "SIGINT"},
		{"stop_signal: SIGINT, stop_grace_period: 1m", semantics.StopSignals.Since(), "up interrupted up", "SIGINT"},
		{"stop_signal: SIGABRT", semantics.StopSignals.Since(), "up up", "SIGABRT"},
	} {
		for _, client := range []string{"30", "2"} { // the shutdown outlasts the second
			p := withServer(t, drains, c.keys)
			p.Services[1].Command[1] = client
			o := runUnder(t, c.semantics, p, faultAt(time.Second, time.Millisecond, faults.Terminate{Target: firstServer}))
			log := strings.Join(strings.Fields(strings.ReplaceAll(logOf(o), "s: ", "")), " ")
			if told := fmt.Sprint(o.Result.Trace.Struck); o.Failed() || log != c.log || !strings.Contains(told, "is sent "+c.told) {
				t.Errorf("%+v with a client of %ss: got the log %q, the fault %s and the findings %v", c, client, log, told, o.Findings)
			}
		}
	}
}

func TestSeedsDoNotShortenAGracePeriod(t *testing.T) {
	test := opened(t, withServer(t, drains, ""), "terminate")
	w := sim.New(sim.Config{Seed: 1})
	defer w.Close()
	test.Build(w)
	model := test.Config.Faults
	model.Most, model.Each = time.Second, 40
	entries := faults.Draw(model, w, time.Hour)
	for _, e := range entries {
		if grace := e.Fault.(faults.Terminate).Grace; grace != 0 {
			t.Errorf("a fault has a grace period of %v", grace)
		}
	}
	if len(entries) < 8 {
		t.Errorf("only %d faults were generated", len(entries))
	}
}

func TestAHealthCheckHasItsOwnTimes(t *testing.T) {
	for _, c := range []struct {
		keys    string
		healthy bool
	}{
		{"test: test -e /tmp/up, interval: 1s, timeout: 1s", false},
		{"test: test -e /tmp/up, interval: 1s, timeout: 1s, start_period: 3m", true},
		{"test: test -e /tmp/up, interval: 1s, timeout: 1s, retries: 100", true},
		{"test: sleep 40", false},
		{"test: sleep 40, timeout: 1m", true},
	} {
		o := runOf(t, loaded(t, `
  s: {command: "sh -c 'sleep 150; : >/tmp/up; exec sleep infinity'", healthcheck: {`+c.keys+`}}
  user: {command: "true", depends_on: {s: {condition: service_healthy}}, x-sim: {role: client}}`, nil))
		if o.Failed() == c.healthy {
			t.Errorf("%s: the findings are %v", c.keys, o.Findings)
		}
	}
}

func TestRedisRunsItsOwnHealthCheck(t *testing.T) {
	p := loaded(t, `
  cache: {image: redis, healthcheck: {test: redis-cli get full | grep -q 1}}
  filler: {command: "sh -c 'sleep 1; redis-cli -h cache set full 1'", depends_on: [cache]}
  user: {command: redis-cli -h cache exists full, depends_on: {cache: {condition: service_healthy}}, x-sim: {role: client}}`, nil)
	semanticstest.Sides(t, semantics.InstalledHealthChecks, "0\n", "1\n", clientLinesOf(t, p))
}

func TestPostgresHasItsSocketAndItsStopSignal(t *testing.T) {
	for _, keys := range []string{"", ", command: postgres -c config_file=/etc/own.conf, volumes: [./own.conf:/etc/own.conf]"} {
		p := loaded(t, `
  db: {image: postgres, healthcheck: {test: pg_isready -U postgres}`+keys+`}
  user: {command: sleep 3, depends_on: {db: {condition: service_healthy}}, x-sim: {role: client}}`,
			map[string]string{"own.conf": "shared_buffers = 1MB\n"})
		o := runOf(t, p, faultAt(time.Second, time.Millisecond, faults.Crash{Target: firstServer}), faultAt(2*time.Second, time.Second, faults.Terminate{Target: firstServer}))
		if log := logOf(o); o.Failed() || !strings.Contains(log, "the health check succeeds") || !strings.Contains(log, "fast shutdown") {
			t.Errorf("%q: the findings are %v, and the log is\n%s", keys, o.Findings, log)
		}
	}
}

func TestNamesOfContainersResolve(t *testing.T) {
	p := loaded(t, `
  web: {command: sleep infinity, scale: 2}
  user: {command: "sh -c 'getent hosts shop-web-2 || echo unknown'", x-sim: {role: client}}
name: shop`, nil)
	semanticstest.Sides(t, semantics.ContainerAddresses, "unknown\n", "10.0.0.2", func(version int) string {
		address, _, _ := strings.Cut(clientLines(logOf(runUnder(t, version, p))), " ")
		return address
	})
}

func TestOnlyAJobMayEndAfterAFault(t *testing.T) {
	for script, isJob := range map[string]bool{
		"test $SIM_NODE = n1.1 && exec sleep infinity; exit 0": false,
		"exit 0":    true,
		"sleep 45":  true,
		"sleep 200": true,
	} {
		p := withServer(t, script, "")
		p.Services[1].Command[1] = "60"
		test := opened(t, p, "crash")
		for _, start := range []time.Duration{time.Second, 0} { // 0: faults in the first boot
			plan := faults.Plan{Version: faults.Version, Semantics: faults.Semantics, Seed: 1, Start: sim.Time(start), Settle: 4 * time.Minute}
			plan.Faults = []faults.Entry{faultAt(5*time.Second, time.Second, faults.Crash{Target: firstServer})}
			o := replayed(t, test, plan)
			if !isJob {
				requireFailure(t, o, "exit", "it is no job", "still running after 16m0s")
			} else if o.Failed() || !o.World.Internals().Guest(1).Completed {
				t.Errorf("%s with the start %v: got the findings %v, want none and a job that has completed", script, start, o.Findings)
			}
		}
	}
}

func replayed(t *testing.T, test *Test, plan faults.Plan) *simtest.Outcome {
	t.Helper()
	o, err := simtest.Replay(test.Config, plan, test.Build)
	if err != nil {
		t.Fatal(err)
	}
	return o
}

// The measuring run sees each job complete before the start, but the second takes longer than a run waits.
func TestThePlanOfASeedWaitsForTheSameJobs(t *testing.T) {
	commands := map[string]string{"first_a": "sleep 40", "singleton_driver_a": "sleep 2"}
	for _, job := range []string{"sleep 3", "sleep 35"} {
		for _, p := range []*project.Project{withServer(t, job, ""), templated(t, commands, script("job", project.Server, job))} {
			test := opened(t, p, "crash")
			o := simtest.Try(test.Config, 2, test.Build)
			if again := replayed(t, test, o.Plan); o.Failed() || again.Hash() != o.Hash() {
				t.Errorf("%s beside %s: the seed has the hash %v and the findings %v, and its plan %v", job, p.Services[0].Name, o.Hash(), o.Findings, again.Hash())
			}
		}
	}
}

func TestTheAuditReadsWhatTheClientsRecorded(t *testing.T) {
	p := loaded(t, `
  s: {command: sleep infinity}
  user: {command: sh user.sh, x-sim: {role: client}}
  check: {command: sh check.sh, x-sim: {role: audit}}`, map[string]string{
		"user.sh": `echo '{"process":0,"type":"invoke","f":"submit","value":7}' >>$SIM_HISTORY
			echo '{"process":0,"type":"ok","f":"submit","value":"key-of-7"}' >>$SIM_HISTORY`,
		"check.sh": `grep -qxF '{"node":"c1","process":0,"type":"ok","f":"submit","value":"key-of-7"}' "$SIM_RECORDED"`,
	})
	semanticstest.Sides(t, semantics.RecordedFile, true, false, func(version int) bool { return runUnder(t, version, p).Failed() })
}
