package guestkits

import (
	"slices"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/semanticstest"
	"distsim/internal/plan/schedule"
	"distsim/internal/semantics"
	"distsim/internal/shrink/reduce"
	"distsim/scenarios/protocoltest"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/simtest"
)

// lazyHolder has a lock without a lease, and returns from Release before it has sent the request.
type lazyHolder struct {
	lease
	held bool
}

func (l *lazyHolder) Acquire() (uint64, bool) {
	l.held = l.call("acquire")
	return 0, l.held
}

func (l *lazyHolder) Valid() bool { return l.held }

func (l *lazyHolder) Release() bool {
	l.held = false
	time.AfterFunc(3*time.Second, func() { l.call("release") })
	return true
}

var lazyClient = guest.Func(protocoltest.GuestLockClient(func(owner string) protocoltest.LockClient {
	return &lazyHolder{lease: lease{owner: owner}}
}))

func replay(t *testing.T, cfg simtest.Config, plan faults.Plan, build func(*sim.World)) *simtest.Outcome {
	t.Helper()
	plan.Version = faults.Version
	o, err := simtest.Replay(cfg, plan, build)
	if err != nil {
		t.Fatal(err)
	}
	return o
}

func TestClientFinishesItsBackgroundWork(t *testing.T) {
	k := lockOf(t, "never-expires", lazyClient)
	semanticstest.Sides(t, semantics.LingeringClients, true, false, func(version int) bool {
		return replay(t, k.Config(), faults.Plan{Semantics: version, Seed: 1, Faults: []faults.Entry{}}, k.Build).Failed()
	})
}

// A quota would end a holder before its release, so the shrunk plan would also fail after a fix.
func TestShrinkingEndsNoClientOfAStalledLock(t *testing.T) {
	k := lockOf(t, "never-expires", lazyClient)
	failed := replay(t, k.Config(), faults.Plan{Semantics: semantics.LingeringClients.Before(), Seed: 1, Faults: []faults.Entry{}}, k.Build).Result
	seen, fails := reduce.NewJudge(reduce.Subject{}, failed, faults.ProgressProperty).Seen(failed)
	if !fails || seen.Asked != nil {
		t.Errorf("got a failure: %t, and the quotas %v; want one without quotas", fails, seen.Asked)
	}
}

func TestElectionWithOnlyAProbeGetsItsRecipesFirst(t *testing.T) {
	member := program(t, "", ofCore)
	cfg := simtest.Standard()
	cfg.Probe = hasLeader.Node()
	semanticstest.Sides(t, semantics.ProbedElections, false, true, func(version int) bool {
		o := replay(t, cfg, faults.Plan{Semantics: version, Seed: 1}, func(w *sim.World) {
			for range 3 {
				w.AddServer(member.Node("store", "{n}"))
			}
		})
		partitions := slices.ContainsFunc(o.Plan.Faults, func(e faults.Entry) bool { return e.Fault.Kind() == "partition" })
		return o.Result.Coverage.Recipes[0].Text == string(schedule.IsolatedLeader) && partitions
	})
}

type sagaKit struct{ server guest.Program }

func (sagaKit) Config() simtest.Config { return sagaConfig() }
func (k sagaKit) Build(w *sim.World)   { buildSaga(w, k.server) }

func TestSagaThatIsNotResumedIsFound(t *testing.T) {
	detect(t, sagaKit{program(t, "forgets-sagas", guest.State{})}, "atomic-saga")
}
