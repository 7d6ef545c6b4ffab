//go:build linux && amd64

package compose

import (
	"errors"
	"slices"
	"testing"
	"time"

	"distsim/cmd/simctl/internal/compose/project"
	"distsim/faults"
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

func TestTheKeysOfTheTestReachTheConfig(t *testing.T) {
	protected := script("protected", project.Server, "sleep infinity")
	protected.Protect = true
	p := projectOf(folder(t, nil), script("audit", project.Audit, "true"), idle(), protected)
	p.Faults, p.Recovery, p.CrashClients = []faults.Kind{"drop_connection", "default", "crash"}, time.Minute, true
	test, err := Open(p)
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
}
