package faults_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/plan/planfile"
	"distsim/sim"
)

// probeNode logs all that it observes. The bits of uses say what it does on each tick.
type probeNode struct {
	uses  uint64
	world *sim.World
	log   *strings.Builder
}

const (
	usesTimer = 1 << iota
	usesNetwork
	usesWallClock
	usesDisk
)

type (
	probeTick struct{}
	probePing struct{}
)

func (n *probeNode) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	fmt.Fprintln(n.log, n.world.Now(), env.ID(), from, fmt.Sprintf("%T", m))
	if from != 0 || n.uses&usesTimer == 0 {
		return
	}
	env.Arm(probeTick{}, 10*time.Millisecond)
	if n.uses&usesWallClock != 0 {
		fmt.Fprintln(n.log, env.Now())
	}
	if n.uses&usesDisk != 0 {
		f := env.File("log")
		_, err := f.Read()
		fmt.Fprintln(n.log, err, f.Append([]byte("entry")), f.Sync())
		env.Send(env.ID(), probePing{}) // arrives when the sync is durable
	}
	if n.uses&usesNetwork != 0 {
		for _, id := range env.Servers() {
			env.Send(id, probePing{})
		}
	}
}

// observed runs five probe nodes under at most one fault, and returns their log and the fault's tally.
func observed(t *testing.T, seed, uses uint64, entries []faults.Entry) (string, faults.Tally) {
	t.Helper()
	net := sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 3*time.Millisecond), Loss: 50_000, Duplicate: 50_000}
	w := sim.New(sim.Config{Seed: seed, Net: net, Disk: sim.DiskConfig{Sync: sim.Fixed(time.Millisecond)}})
	defer w.Close()
	var log strings.Builder
	for range 5 {
		w.AddServer(func() sim.Node { return &probeNode{uses, w, &log} })
	}
	in, err := faults.Install(w, entries)
	if err != nil {
		t.Fatal(err)
	}
	w.RunUntil(sim.Time(100 * time.Millisecond))
	var sum faults.Tally
	for _, tally := range in.Tally(faults.Model{}, func(sim.Time) bool { return true }) {
		sum.Add(tally)
	}
	return log.String(), sum
}

func observableFaults() []string {
	return []string{
		"partition: {groups: [[n1], [n2]]}", "partition_one_way: {target: n2, way: in}", "isolate: {target: n2}", "bridge: {target: n1}",
		"majorities_ring: {}", "flap: {down: 4ms, up: 4ms, target: n2}", "filter: {type: faults_test.probePing, to: [n2]}",
		"loss: {ppm: 30000, target: n2}", "duplicate: {ppm: 30000, target: n2}", "corrupt: {ppm: 30000, target: n2}",
		"reorder: {ppm: 30000, window: 5ms, target: n2}", "delay: {extra: 5ms, target: n2}", "bandwidth: {bytes_per_second: 62500, queue: 9, target: n2}",
		"straggler: {type: faults_test.probePing, to: [n2]}",
		"hold: {target: n2}", "clog: {target: n2}", "swizzle_clog: {target: n2, step: 15ms}", "pause: {target: n1}", "freeze: {target: n1}", "slow: {target: n1, by: 15ms}",
		"clock_drift: {target: n1, ppm: 500000}", "clock_step: {target: n1, by: -20ms}", "clock_offset: {target: n1, by: 100ms}",
		"clock_slew: {target: n1, by: 8ms, ppm: 400000}", "clock_freeze: {target: n1}",
		"sync_fail: {ppm: 300000, target: n1}", "read_error: {target: n1}", "disk_full: {target: n1}", "disk_stall: {target: n1}",
		"phantom_write: {ppm: 300000, target: n1}", "misdirect: {ppm: 300000, target: n1}",
	}
}

// A fault counts exactly when the nodes observe something other than they do without it.
func TestFaultCountsOnlyWithAnEffect(t *testing.T) {
	covered := []faults.Kind{"crash", "wipe", "upgrade", "terminate", "recreate", "bit_rot"} // these always change state
	covered = append(covered, "stall")                                                       // see TestStallCountsOnlyWithADelay
	covered = append(covered, "kill_child")                                                  // see TestKillChildCountsOnlyWithAVictim
	covered = append(covered, "hold_connection", "reset_connection", "drop_connection")      // see TestConnectionFaultsWithoutAConnection
	for _, text := range observableFaults() {
		when := "\n    at: 25ms\n    for: 20ms\n"
		if strings.HasPrefix(text, "clock_step") {
			when = "\n    at: 25ms\n"
		}
		plan, err := planfile.Decode("test", []byte("version: 1\nscenario: x\nseed: 1\nfaults:\n  - "+text+when))
		if err != nil {
			t.Fatal(err)
		}
		kind := plan.Faults[0].Fault.Kind()
		covered = append(covered, kind)
		latent := kind == "phantom_write" || kind == "misdirect" // visible only after a crash
		var all faults.Tally
		for seed, uses := range []uint64{0, 1, 3, 3, 3, 5, 9, 9, 9, 15} {
			without, _ := observed(t, uint64(seed), uses, nil)
			with, tally := observed(t, uint64(seed), uses, plan.Faults)
			if differs := with != without; differs != (tally.Struck == 1) && !(latent && uses&usesDisk != 0) {
				t.Errorf("%s, seed %d: observations differ: %t, but the tally is %+v", text, seed, differs, tally)
			}
			all.Add(tally)
		}
		if all.Struck == 0 || all.NoEffect == 0 || all.Struck+all.NoEffect != all.Planned || all.During != all.Struck {
			t.Errorf("%s: got %+v, want some runs with an effect and the rest without", text, all)
		}
	}
	for _, kind := range faults.Kinds() {
		if !slices.Contains(covered, kind) {
			t.Errorf("%s has no case", kind)
		}
	}
}

// A short cut that no send meets still counts if it drops a message in flight.
func TestCutCountsMessagesInFlight(t *testing.T) {
	for at, want := range map[time.Duration]int{10500 * time.Microsecond: 1, 14 * time.Millisecond: 0} {
		cut := faults.Entry{Fault: faults.Isolate{Target: faults.On(sim.Server(1))}, At: sim.Time(at), For: 5 * time.Millisecond}
		if _, tally := observed(t, 1, usesTimer|usesNetwork, []faults.Entry{cut}); tally.Struck != want || tally.NoEffect != 1-want {
			t.Errorf("cut at %v: got %+v, want %d with an effect", at, tally, want)
		}
	}
}
