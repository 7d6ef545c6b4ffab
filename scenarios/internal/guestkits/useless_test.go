package guestkits

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"regexp"
	"testing"

	"distsim/internal/hunt"
	"distsim/scenarios/protocoltest"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

// The law of this file is that no useless system passes a kit for guests. Each has correct servers, which some of its
// clients' requests never reach.

var errRefused = guest.Refused(errors.New("this client sends no such request"))

// storeOnly passes on the operations that meet a condition.
func storeOnly(passes func(ops.Op) bool) func(context.Context, string, history.ID, ops.Op) (ops.Result, error) {
	return func(ctx context.Context, server string, id history.ID, op ops.Op) (ops.Result, error) {
		if !passes(op) {
			return ops.Result{}, errRefused
		}
		return callStore(ctx, server, id, op)
	}
}

type (
	neverAcquires struct{ lease }
	neverReleases struct{ lease }
)

func (*neverAcquires) Acquire() (uint64, bool) { return 0, false }
func (*neverReleases) Release() bool           { return false }

func noTransaction(context.Context, string, string) (protocoltest.TxState, error) {
	return protocoltest.Unknown, errRefused
}

var (
	muteStore   = guest.Func(protocoltest.GuestKVClient(storeOnly(func(ops.Op) bool { return false })))
	readsOnly   = guest.Func(protocoltest.GuestKVClient(storeOnly(func(op ops.Op) bool { return op.Kind == ops.Get })))
	muteLock    = guest.Func(protocoltest.GuestLockClient(func(owner string) protocoltest.LockClient { return &neverAcquires{lease{owner: owner}} }))
	keepingLock = guest.Func(protocoltest.GuestLockClient(func(owner string) protocoltest.LockClient { return &neverReleases{lease{owner: owner}} }))
	muteLedger  = guest.Func(protocoltest.GuestCommitClient(noTransaction, ask("/status")))
)

func raftWith(client guest.Program) func(*testing.T) kit {
	return func(t *testing.T) kit {
		r := raftOf(t, "", ofCore, "loop")
		r.Client = client.Node
		return r
	}
}

var uselessKits = map[string]func(*testing.T) kit{
	"GuestRaft/refuses-everything": raftWith(muteStore),
	"GuestRaft/refuses-writes":     raftWith(readsOnly),
	"GuestLock/refuses-everything": func(t *testing.T) kit { return lockOf(t, "", muteLock) },
	"GuestLock/refuses-releases":   func(t *testing.T) kit { return lockOf(t, "", keepingLock) },
	"GuestTwoPhaseCommit/refuses-everything": func(t *testing.T) kit {
		c := commitOf(t, "", ofLedger)
		c.Client = muteLedger.Node
		return c
	},
}

// TestNoUselessSystemPassesAKit starts itself for each system, since that test must fail.
func TestNoUselessSystemPassesAKit(t *testing.T) {
	const variable = "GUESTKITS_SYSTEM"
	if name := os.Getenv(variable); name != "" {
		k := uselessKits[name](t)
		hunt.StartDir = t.TempDir() // for the plan of a failure
		simtest.Run(t, k.Config(), func(_ *testing.T, w *sim.World) { k.Build(w) })
		return
	}
	verdict := regexp.MustCompile(`Reason: no \w+ succeeded|Reason: the checker could not have failed|\(liveness\) violated`)
	for name := range uselessKits {
		t.Run(name, func(t *testing.T) {
			cmd := exec.Command(os.Args[0], "-test.run=^TestNoUselessSystemPassesAKit$")
			cmd.Env = append(os.Environ(), variable+"="+name, "SIM_SHRINK=0", "SIM_SEEDS=1-4")
			if out, err := cmd.CombinedOutput(); err == nil || !verdict.Match(out) {
				t.Errorf("got %v, want a failure that says why:\n%s", err, out)
			}
		})
	}
}
