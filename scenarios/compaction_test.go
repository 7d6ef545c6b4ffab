package scenarios

import (
	"strconv"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/scenariotest"
	"distsim/internal/dev/sweep"
	"distsim/nodes/raft"
	"distsim/nodes/raft/invariant"
	"distsim/sim"
)

// owners are scenarios of all systems that own a Raft group.
var owners = []string{"es", "shard", "shard-txn", "lock", "twopc"}

// compacted runs a plan with a snapshot every few entries. It returns how many a server got from its leader.
func compacted(t *testing.T, scenario string, plan faults.Plan, every int) (installed int) {
	t.Helper()
	plan.Version, plan.Params = faults.Version, []faults.Param{{Name: "snapshots", Value: strconv.Itoa(every)}}
	run := scenariotest.MustRun(t, scenariotest.MustFind(t, All(), scenario), plan, Options{})
	if r := run.Report; r.AsDeclared == nil || !*r.AsDeclared {
		t.Errorf("seed %d: %s, %+v; %s", plan.Seed, r.Verdict, r.Properties, r.Replay)
	}
	for mark, n := range run.World.Reached() {
		if strings.HasSuffix(mark, "snapshot installed") {
			installed += n
		}
	}
	return installed
}

// A server that was down or cut off while the others compacted their logs goes on from a snapshot.
func TestOwnersCatchUpBySnapshot(t *testing.T) {
	for _, name := range owners {
		t.Run(name, func(t *testing.T) {
			for _, f := range []faults.Fault{faults.Crash{Target: faults.On(sim.Server(2))}, faults.Isolate{Target: faults.On(sim.Server(3))}} {
				plan := faults.Plan{Seed: 1, Faults: []faults.Entry{{Fault: f, At: sim.Time(500 * time.Millisecond), For: 3 * time.Second}}}
				if compacted(t, name, plan, 2) == 0 {
					t.Errorf("%v: no server has installed a snapshot", f)
				}
			}
		})
	}
}

// The same under all faults that the systems tolerate.
func TestSweepOwnersWithSnapshots(t *testing.T) {
	for _, name := range owners {
		t.Run(name, func(t *testing.T) {
			from, to := sweep.Seeds(t, 2, 500)
			installed := 0
			for seed := from; seed <= to && !t.Failed(); seed++ {
				installed += compacted(t, name, faults.Plan{Seed: uint64(seed)}, 1+seed%6)
			}
			// Measured: at least 34 of 50 runs install one. Fewer than 1 in 10,000 samples fail by chance.
			if t.Logf("%d seeds: %d snapshots installed", to-from+1, installed); installed == 0 {
				t.Error("no server has installed a snapshot")
			}
		})
	}
}

// A leader that hands over refuses proposals, here to a server that cannot take over: it leads on, and what
// it has refused is asked again.
func TestOwnersProposeAgainAfterAHandOver(t *testing.T) {
	for _, name := range owners {
		t.Run(name, func(t *testing.T) {
			s, refused := *scenariotest.MustFind(t, All(), name), 0
			build := s.Build
			s.Build = func(b *Build) {
				build(b)
				for at := 500 * time.Millisecond; at < 4*time.Second; at += 400 * time.Millisecond {
					b.World.After(sim.Time(at), func(w *sim.World) { refused += handOverAll(w) })
				}
			}
			run := scenariotest.MustRun(t, &s, faults.Plan{Version: faults.Version, Seed: 1, Faults: []faults.Entry{}}, Options{})
			if r := run.Report; refused == 0 || r.AsDeclared == nil || !*r.AsDeclared {
				t.Errorf("%d hand-overs: %s, %+v", refused, r.Verdict, r.Properties)
			}
			if n := run.Report.History; n.OK < 9*n.Ops/10 {
				t.Errorf("%d of %d operations are answered", n.OK, n.Ops)
			}
		})
	}
}

// handOverAll has every leader hand over, and loses the order to campaign. It returns how many do.
func handOverAll(w *sim.World) (count int) {
	for _, id := range w.Servers() {
		host, ok := w.Node(id).(invariant.Host)
		for _, part := range []string{"raft", "map", "g1", "g2", "g3", "decisions"} {
			if !ok {
				break
			}
			member, _ := host.Group(part).(*raft.Observed)
			node := (*raft.Node)(member)
			if member == nil || !node.Leads() {
				continue
			}
			end := w.Disturb(sim.LinkRule{From: []sim.NodeID{id}, Type: part + "/raft.TimeoutNow", Cut: true})
			w.After(sim.Time(300*time.Millisecond), func(*sim.World) { end() })
			for _, to := range node.Members().Voters {
				if to != id && node.TransferTo(to) {
					count++
					break
				}
			}
		}
	}
	return count
}
