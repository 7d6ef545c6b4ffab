package zookeeper

import (
	"fmt"
	"regexp"
	"time"

	"distsim/checker"
	"distsim/checker/service"
	"distsim/faults"
	"distsim/scenarios"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

// sessionTimeout is also the overlap of two holders that is tolerated, so only a longer section can violate one-holder.
const sessionTimeout = time.Second

// Lock has three members, and two clients that take a lock by ZooKeeper's recipe. The holder writes to a fourth
// server, the store, with the sequence number of its node as a fencing token.
func Lock() *scenarios.Scenario {
	return &scenarios.Scenario{
		Name:  "zookeeper-lock",
		Shows: "ZooKeeper's lock recipe: a holder whose session has expired still writes, unless the store compares tokens",
		Params: append(memberParams(),
			scenarios.Param{Name: "fencing", Kind: scenarios.Bool, Default: "false", Help: "the store rejects a write with an old token"},
			scenarios.Param{Name: "heed", Kind: scenarios.Bool, Default: "true", Keep: true, Help: "a holder stops when it loses its connection"},
			scenarios.Param{Name: "wait", Kind: scenarios.Bool, Default: "true", Keep: true, Help: "a client waits for its predecessors in the queue"},
			scenarios.Param{Name: "section", Kind: scenarios.Duration, Default: "1.5s", Min: int64(300 * time.Millisecond), Max: int64(time.Minute),
				Draw: []string{"300ms", "1.5s", "3s"}, Help: "how long a holder keeps the lock; it writes every 300ms"},
		),
		Operations: ops.Vocabulary{}, // the clients draw their own
		Declare:    declareLock,
		Config:     world,
		Build:      buildLock,
		Setup:      runs("setup"),
		Audit:      runs("audit-lock"),
		Judge: func(_ scenarios.Values, w *sim.World) ([]checker.Result, error) {
			return simtest.Judges(service.Leases, service.OneHolder(sessionTimeout))(w.History())
		},
	}
}

func declareLock(v scenarios.Values) scenarios.Declaration {
	d := declare(v)
	d.Model.Protected = []sim.NodeID{sim.Server(members + 1)}
	d.Model.ClientKinds, d.Model.Holders = []faults.Kind{"pause", "partition"}, true
	if !v.Bool("fencing") {
		d.Properties = append(d.Properties, mayFail("no-stale-write"))
	}
	if !v.Bool("heed") || !v.Bool("wait") {
		d.Properties = append(d.Properties, mayFail("one-holder"))
	}
	return d
}

func buildLock(b *scenarios.Build) {
	v := b.Values
	addMembers(b, "")
	b.World.AddNamedServer("store", client.Node("-fencing="+v.Text("fencing"), "store"))
	worker := client
	worker.Views = []guest.Pattern{{Match: workerRole}}
	for i, start := range []string{"0s", "100ms"} {
		b.World.AddClient(worker.Node(fmt.Sprint("-member=n", i+1), "-start", start, "-for", v.Text("duration"),
			"-session", sessionTimeout.String(), "-section", v.Text("section"), "-heed="+v.Text("heed"), "-wait="+v.Text("wait"), "lock"))
	}
	b.Count("rejected writes", func() (n int64, known bool) {
		for _, op := range b.World.History() {
			if accepted, isWrite := op.Output.(bool); isWrite && !accepted {
				n++
			}
		}
		return n, true
	})
}

var workerRole = regexp.MustCompile(`^now (?P<role>holder|idle)`)
