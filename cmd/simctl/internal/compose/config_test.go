//go:build linux && amd64

package compose

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/cmd/simctl/internal/compose/project"
	"distsim/faults"
	"distsim/internal/advice"
	"distsim/internal/hunt"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/simtest"
)

func TestEachKindOfFaultHasItsLimitsOrIsRefused(t *testing.T) {
	for _, kind := range faults.Kinds() {
		cfg, err := configOf(&project.Project{Faults: []faults.Kind{kind}})
		if errors.As(err, new(*project.Refusal)) && (kind == "filter" || kind == "upgrade") {
			continue
		}
		m := cfg.Faults
		m.Delay, m.Window, m.Slow = time.Second, time.Second, time.Second // simtest measures these
		if err := errors.Join(err, m.CheckKinds()); err != nil {
			t.Errorf("%s: %v", kind, err)
		}
	}
}

func TestClockSkewReplacesTheBoundOfOffsets(t *testing.T) {
	for _, skew := range []time.Duration{0, 50 * time.Millisecond} {
		cfg, err := configOf(&project.Project{Faults: []faults.Kind{"clock_offset", "clock_drift"}, ClockSkew: &skew})
		m := cfg.Faults
		if err != nil || !m.ClockSkew || m.Offset != skew || m.Allows("clock_offset") != (skew > 0) || m.DriftPPM != clockDriftPPM {
			t.Errorf("%v: got %+v and the error %v", skew, m, err)
		}
	}
}

func TestTheKeysOfTheTestReachTheConfig(t *testing.T) {
	protected := script("protected", project.Server, "sleep infinity")
	protected.Protect = true
	p := projectOf(folder(t, nil), script("audit", project.Audit, "true"), idle(), protected)
	p.Faults, p.Recovery, p.CrashClients = []faults.Kind{"drop_connection", "default", "crash"}, time.Minute, true
	p.FileSystem = "posix"
	test, err := Open(t.Context(), p, t.Logf)
	if err != nil {
		t.Fatal(err)
	}
	want := simtest.Standard().WithDroppedConnections().WithClientCrashes().Protect(sim.Server(2)).Faults
	got := test.Config.Faults
	if !slices.Equal(got.Kinds, want.Kinds) || !slices.Equal(got.ClientKinds, want.ClientKinds) || !slices.Equal(got.Protected, want.Protected) {
		t.Errorf("the fault model is %+v, want %+v", got, want)
	}
	if test.Config.Quiet != time.Minute || test.Config.Audit == nil {
		t.Errorf("the recovery phase takes %v; there is an audit: %t", test.Config.Quiet, test.Config.Audit != nil)
	}
	if got := test.Config.FileSystem; got != "posix" {
		t.Errorf("the file system is %q, want posix", got)
	}
}

func TestTheSummaryNamesServersThatNeverCrashed(t *testing.T) {
	safe := script("safe", project.Server, "sleep infinity")
	safe.Protect = true
	job := script("work", project.Server, "true")
	test, err := Open(t.Context(), projectOf(folder(t, nil), idle(), safe, script("user", project.Client, "sleep 2"), script("web", project.Server, "sleep infinity"), job), t.Logf)
	if err != nil {
		t.Fatal(err)
	}
	runner, err := simtest.ForSimctl(test.Config, test.Build, advice.Compose)
	if err != nil {
		t.Fatal(err)
	}
	crash := faults.Entry{Fault: faults.Crash{Target: faults.On(sim.Server(3))}, At: sim.Time(time.Second), For: time.Millisecond}
	r, err := runner.Run(faults.Plan{Version: faults.Version, Semantics: faults.Semantics, Seed: 1, Faults: []faults.Entry{crash}}, run.Options{})
	if err != nil {
		t.Fatal(err)
	}
	sweep := hunt.Sweep{Ran: 2, Test: hunt.TotalsOf(r)}
	sweep.Coverage.Add(r.Coverage)
	sweep.Coverage.Add(r.Coverage)
	runner.Summarize(&sweep)
	summary := strings.Join(sweep.Summary().Lines(), "\n")
	if !strings.Contains(summary, "a crash of idle, which no seed had") || !strings.Contains(summary, "servers that restart at new addresses") {
		t.Errorf("the summary is\n%s", summary)
	}
}

func TestMinusLeavesAFaultOut(t *testing.T) {
	others := slices.DeleteFunc(simtest.Standard().Faults.Kinds, func(k faults.Kind) bool { return k == "crash" })
	for _, c := range []struct{ listed, want []faults.Kind }{
		{[]faults.Kind{"-crash", project.DefaultFaults}, others},
		{[]faults.Kind{"-crash"}, others},
		{[]faults.Kind{"crash", "pause", "-crash"}, []faults.Kind{"pause"}},
		{[]faults.Kind{}, nil},
	} {
		cfg, err := configOf(&project.Project{Faults: c.listed})
		if err != nil || !slices.Equal(cfg.Faults.Kinds, c.want) {
			t.Errorf("%v gives %v and the error %v, want %v", c.listed, cfg.Faults.Kinds, err, c.want)
		}
	}
}

func TestLeavingOutAFaultNamesThoseThatRemain(t *testing.T) {
	for want, listed := range map[string][]faults.Kind{
		"x-sim.faults leaves out crash, but not terminate or kill_child; to leave that out too, add -terminate, -kill_child": {"-crash"},
		"x-sim.faults leaves out crash, but not kill_child; to leave that out too, add -kill_child":                          {"-crash", "-terminate"},
		"x-sim.faults leaves out pause, but not freeze; to leave that out too, add -freeze":                                  {"default", "-pause"},
		"": {"-crash", "-terminate", "-kill_child", "-loss"},
	} {
		p := projectOf(folder(t, nil), idle(), script("user", project.Client, "true"))
		p.Faults = listed
		test, err := Open(t.Context(), p, t.Logf)
		if err != nil {
			t.Fatal(err)
		}
		if got := strings.Join(test.Notes, "\n"); got != want {
			t.Errorf("%v: got %q, want %q", listed, got, want)
		}
	}
}
