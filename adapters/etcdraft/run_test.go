package main

import (
	"fmt"
	"strings"
	"sync"
	"testing"

	"distsim/faults"
	"distsim/internal/dev/sweep"
	"distsim/scenarios"
)

// shape is the group that a seed gets: of any size, with every knob turned now and then.
func shape(seed uint64) []faults.Param {
	x := seed * 0x9e3779b97f4a7c15
	pick := func(words ...string) string {
		n := uint64(len(words))
		x = x*6364136223846793005 + 1442695040888963407
		return words[(x>>33)%n]
	}
	nodes, spares := pick("1", "2", "3", "3", "3", "4", "5", "5", "7"), "0"
	if nodes > "4" {
		spares = pick("0", "0", "2")
	}
	params := []faults.Param{
		{Name: "nodes", Value: nodes},
		{Name: "spares", Value: spares},
		{Name: "prevote", Value: pick("true", "false")},
		{Name: "checkquorum", Value: pick("true", "false")},
		{Name: "reads", Value: pick("log", "index", "index")},
		{Name: "async", Value: pick("true", "false")},
		{Name: "votefirst", Value: pick("true", "false")},
		{Name: "snapshot", Value: pick("0", "3", "10", "50")},
		{Name: "keep", Value: pick("0", "5", "20")},
		{Name: "bytes", Value: pick("0", "100", "4096")},
		{Name: "keys", Value: pick("1", "4")},
	}
	if resize := pick("none", "none", "single", "joint"); nodes > "1" && spares == "0" {
		params = append(params, faults.Param{Name: "resize", Value: resize}, faults.Param{Name: "every", Value: pick("20ms", "200ms")})
	}
	return params
}

// try runs a seed with its shape.
func try(seed uint64, opt scenarios.Options) *scenarios.Run {
	run, err := etcdRaft().Run(faults.Plan{Version: faults.Version, Seed: seed, Params: shape(seed)}, opt)
	if err != nil {
		panic(err) // shape fits no more
	}
	return run
}

// The library holds what Raft promises, whatever the group looks like.
func TestSweepHolds(t *testing.T) {
	from, to := sweep.Few(t, 150, 50_000, 250)
	answered, reached := 0, map[string]int{}
	for seed := uint64(from); seed <= uint64(to); seed++ {
		run := try(seed, scenarios.Options{FreezeCheck: seed%100 == 0})
		r := run.Report
		answered += r.History.OK
		for name := range run.World.Reached() {
			reached[name]++
		}
		if v, broken := r.Violated(); broken && v.Undeclared() {
			t.Errorf("%s: %s\nreplay: %s", v.Name, v.Detail, r.Replay)
		}
	}
	t.Logf("%d runs, %d operations answered, runs with %v", to-from+1, answered, reached)
	// Measured over 250 runs: 198 answers each (standard deviation 2), snapshots in 35%, membership changes in 51%.
	// Fewer than 1 in 10,000 samples fail by chance.
	if answered < 100*(to-from+1) || reached["raft/snapshot installed"] == 0 || reached["raft/membership change"] == 0 {
		t.Error("the sweep is too calm")
	}
}

// In this run a snapshot arrives while the entry that leaves a joint configuration waits for the disk. If the
// library took it, it would panic on that entry.
func TestSnapshotDoesNotOvertakeAChangeOfMembers(t *testing.T) {
	run := try(19328, scenarios.Options{Records: true})
	if v, broken := run.Report.Violated(); broken {
		t.Errorf("%s: %s", v.Name, v.Detail)
	}
	for _, r := range run.Result.Trace.Records() {
		if strings.Contains(r.Text, "drops a snapshot") {
			return
		}
	}
	t.Error("no snapshot arrives at that moment any more; find a seed in which one does")
}

// One plan is one run, also while other worlds run beside it: they share the randomness
// that the library draws from.
func TestRunsBesideOthersAreTheSame(t *testing.T) {
	const seeds = 12
	hash := func(seed int) string {
		r := try(uint64(seed), scenarios.Options{Fingerprint: true}).Report
		return fmt.Sprintf("%s %x", r.TraceHash, r.Fingerprint)
	}
	var alone, beside [seeds]string
	for i := range alone {
		alone[i] = hash(i)
	}
	var all sync.WaitGroup
	for i := range beside {
		all.Go(func() { beside[i] = hash(i) })
	}
	all.Wait()
	if alone != beside {
		t.Errorf("hashes one after the other:\n%v\nall at once:\n%v", alone, beside)
	}
}
