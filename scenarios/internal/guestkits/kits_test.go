package guestkits

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/sweep"
	"distsim/scenarios/protocoltest"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/simtest"
)

var (
	ofCore = guest.State{Type: "raft.Core", Fields: map[string]string{
		"role": "role", "term": "saved.Term", "vote": "saved.Vote", "commit": "commit", "log": "saved.Log",
	}}
	// ofStore has a mutex, and reaches the unexported fields of another package.
	ofStore = guest.State{Type: "store", Fields: map[string]string{
		"term": "core.saved.Term", "vote": "core.saved.Vote", "commit": "core.commit", "log": "core.saved.Log.Term",
		"role": "func(s *store) bool { _, leads, _ := s.core.Status(); return leads }",
	}}
	ofLastEntry = guest.State{Type: "Core", Fields: map[string]string{
		"role": "role == roleLeader", "term": "saved.Term", "commit": "commit", "last": "last()", "lastTerm": "termAt(last())",
	}}
	printed = guest.State{Prefix: "state:", Fields: map[string]string{
		"role": "leads", "term": "term", "vote": "vote", "commit": "commit", "log": "terms",
	}}
	ofLedger = guest.State{Type: "ledger", Fields: map[string]string{"transactions": "status"}}
)

type kit interface {
	Config() simtest.Config
	Build(*sim.World)
}

func program(t testing.TB, bug string, state guest.State) guest.Program {
	p := guest.Build(t, "distsim/testdata/guestprotocols")
	p.Env, p.State = []string{"BUGS=" + bug}, state
	return p
}

func raftOf(t testing.TB, bug string, state guest.State, mode string) protocoltest.GuestRaft {
	node := program(t, bug, state).Node("store", "{n}", mode)
	return protocoltest.GuestRaft{Servers: []func() sim.Node{node, node, node}, Client: storeClient.Node, Timeout: 300 * time.Millisecond}
}

func retrying(r protocoltest.GuestRaft) kit {
	r.Retries = true
	return r
}

func growing(r protocoltest.GuestRaft) kit {
	r.ExtraKeys = 20
	return r
}

func commitOf(t testing.TB, bug string, state guest.State) protocoltest.GuestTwoPhaseCommit {
	p := program(t, bug, state)
	participants := []func() sim.Node{p.Node("participant"), p.Node("participant")}
	return protocoltest.GuestTwoPhaseCommit{Coordinator: p.Node("coordinator"), Participants: participants, Client: ledgerClient.Node, Timeout: 200 * time.Millisecond}
}

type skewedLock struct{ protocoltest.GuestLock }

func (l skewedLock) Config() simtest.Config {
	return l.GuestLock.Config().WithClockSkew(50_000, time.Second).WithClientCrashes()
}

func lockOf(t testing.TB, bug string, client guest.Program) kit {
	servers := []func() sim.Node{program(t, bug, guest.State{}).Node("lock")}
	return skewedLock{protocoltest.GuestLock{Servers: servers, Client: client.Node, Lease: time.Second}}
}

// wholeLease ignores clock drift.
type wholeLease struct{ lease }

func (l *wholeLease) Valid() bool { return time.Since(l.since) < time.Second }

var trustingClient = guest.Func(protocoltest.GuestLockClient(func(owner string) protocoltest.LockClient {
	return &wholeLease{lease{owner: owner}}
}))

// tokenless has no fencing tokens.
type tokenless struct{ lease }

func (l *tokenless) Acquire() (uint64, bool) { return 0, l.call("acquire") }

var tokenlessClient = guest.Func(protocoltest.GuestLockClient(func(owner string) protocoltest.LockClient {
	return &tokenless{lease{owner: owner}}
}))

func attempt(cfg simtest.Config, seed int, build func(*sim.World)) (*simtest.Outcome, error) {
	return simtest.Replay(cfg, faults.Plan{Seed: uint64(seed)}, build)
}

func try(t testing.TB, cfg simtest.Config, seed int, build func(*sim.World)) *simtest.Outcome {
	t.Helper()
	o, err := attempt(cfg, seed, build)
	if err != nil {
		t.Fatalf("seed %d: %v", seed, err)
	}
	return o
}

func TestSweepCorrectServersPass(t *testing.T) {
	for name, k := range map[string]kit{
		"mutex":      retrying(raftOf(t, "", ofStore, "mutex")),
		"event loop": growing(raftOf(t, "", ofCore, "loop")),
		"last entry": raftOf(t, "", ofLastEntry, "loop"),
		"printed":    raftOf(t, "", printed, "print"),
		"commit":     commitOf(t, "", ofLedger),
		"lock":       lockOf(t, "", lockClient),
		"no tokens":  lockOf(t, "", tokenlessClient),
	} {
		t.Run(name, func(t *testing.T) {
			from, to := sweep.Few(t, 2, 42, 2)
			for seed := from; seed <= to; seed++ {
				if found := try(t, k.Config(), seed, k.Build).Findings; len(found) > 0 {
					t.Errorf("seed %d: %v", seed, found)
				}
			}
		})
	}
}

func TestMutants(t *testing.T) {
	none := guest.State{}
	for _, m := range []struct {
		property string
		kit
	}{
		{"durable-term-and-vote", raftOf(t, "lost-vote", ofStore, "mutex")},
		{"durable-term-and-vote", raftOf(t, "lost-vote", printed, "print")},
		{"commits-own-term", raftOf(t, "figure-8", ofCore, "loop")},
		{"leader-completeness", raftOf(t, "any-log-wins", ofLastEntry, "loop")},
		{"commit-on-disk", raftOf(t, "unsaved-entries", ofCore, "mutex")},
		{"linearizable", raftOf(t, "stale-read", none, "mutex")},
		{"linearizable", retrying(raftOf(t, "applies-twice", ofCore, "mutex"))},
		{"linearizable", growing(raftOf(t, "lost-key", none, "mutex"))},
		{"progress", raftOf(t, "one-election", none, "mutex")},
		{"twopc.agreement", commitOf(t, "gives-up", ofLedger)},
		{"twopc.no-reversal", commitOf(t, "late-commit", ofLedger)},
		{"atomic-commit", commitOf(t, "lost-decision", none)},
		{"atomic-commit", commitOf(t, "silence-means-yes", none)},
		{"comes-to-rest", unjudged{commitOf(t, "stays-in-doubt", ofLedger)}},
		{"one-holder", lockOf(t, "free-after-restart", lockClient)},
		{"one-holder", lockOf(t, "anyone-releases", tokenlessClient)},
		{"one-holder", lockOf(t, "", trustingClient)},
		{"tokens-increase", lockOf(t, "lost-token", lockClient)},
		{"progress", lockOf(t, "never-expires", lockClient)},
	} {
		t.Run(m.property, func(t *testing.T) { detect(t, m.kit, m.property) })
	}
}

// unjudged leaves a kit only what it checks on the servers' state.
type unjudged struct{ kit }

func (u unjudged) Config() simtest.Config {
	cfg := u.kit.Config()
	cfg.Judge = nil
	return cfg
}

// detect returns the first run that violates a property.
func detect(t *testing.T, k kit, property string) *simtest.Outcome {
	const seeds = 25
	for seed := 1; seed <= seeds; seed++ {
		o := try(t, k.Config(), seed, k.Build)
		for _, f := range o.Findings {
			if f.Property == property {
				t.Logf("seed %d: %s", seed, f.Detail)
				return o
			}
		}
	}
	t.Fatalf("no violation in %d seeds, want one", seeds)
	return nil
}

// unaimed has faults that do not depend on views.
func unaimed(k kit) simtest.Config {
	cfg := k.Config()
	cfg.Faults = faults.Model{}
	all := faults.On(sim.Server(1), sim.Server(2), sim.Server(3))
	cfg.Script = []faults.Entry{
		{At: sim.Time(time.Second), For: 3 * time.Second, Fault: faults.Stall{Target: all, OneIn: 2, By: time.Millisecond, SkipAtomics: true}},
		{At: sim.Time(2 * time.Second), For: time.Second, Fault: faults.Crash{Target: all, Model: sim.LoseAll}},
	}
	return cfg
}

func TestObservingKeepsTheRun(t *testing.T) {
	plain := raftOf(t, "", guest.State{}, "mutex")
	want := try(t, unaimed(plain), 1, plain.Build).Hash()
	for _, state := range []guest.State{ofCore, ofStore, ofLastEntry} {
		r := raftOf(t, "", state, "mutex")
		if got := try(t, unaimed(r), 1, r.Build).Hash(); got != want {
			t.Errorf("with the state of %s the hash is %x, and without it %x", state.Type, got, want)
		}
	}
}

func TestSaysWhatItCannotSee(t *testing.T) {
	for want, k := range map[string]kit{
		"Raft's invariants, since":                            raftOf(t, "", guest.State{}, "mutex"),
		`log-matching, since the servers' state has no field`: raftOf(t, "", ofLastEntry, "mutex"),
		"two holders for up to 20ms":                          lockOf(t, "", lockClient),
		"the decisions in the memory of n1, n2, n3":           commitOf(t, "", guest.State{}),
	} {
		got := fmt.Sprint(try(t, k.Config(), 1, k.Build).Result.Coverage.Unchecked)
		if !strings.Contains(got, want) {
			t.Errorf("got %s, want %q in it", got, want)
		}
	}
}

func TestAStateThatShowsNothingIsAnError(t *testing.T) {
	commit := commitOf(t, "", ofLedger)
	commit.Participants[1] = program(t, "", guest.State{Prefix: "state:", Fields: ofLedger.Fields}).Node("participant")
	roleless := guest.State{Prefix: "state:", Fields: map[string]string{"role": "vote", "term": "term"}}
	for want, k := range map[string]kit{
		"n3 does not fit its Program.State: it has shown no state": commit,
		"no server has shown the role leader":                      raftOf(t, "", roleless, "print"),
	} {
		_, err := attempt(k.Config(), 1, k.Build)
		if !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("got the error %v, want %q in it", err, want)
		}
	}
}

func TestStoryNamesTheDriftOnlyIfItExplainsTheOverlap(t *testing.T) {
	for _, c := range []struct {
		kit
		drift bool
	}{
		{lockOf(t, "", trustingClient), true},
		{lockOf(t, "anyone-releases", tokenlessClient), false},
	} {
		report := detect(t, c.kit, "one-holder").Report()
		if strings.Contains(report, "The clocks drift: that of n1 runs ") != c.drift {
			t.Errorf("want the drift named: %v\n%s", c.drift, report)
		}
	}
}
