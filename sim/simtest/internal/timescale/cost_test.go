package timescale

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/plan/schedule"
	"distsim/internal/plan/settings"
	"distsim/sim"
)

func TestBudgetFollowsTheCost(t *testing.T) {
	ages := schedule.Ages
	for name, c := range map[string]struct {
		run, idle, boot uint64
		want            string // what is left of each age, the longest fault, and the boots without and with an age
	}{
		"a quiet Go service": {100_000, 0, 11_000, "1m5s 2m5s 5m5s 10m5s 1m0s n1=30 n1=30"},
		"one that polls":     {200_000, 7000, 11_000, "1m5s 1m5s 1m5s 1m5s 1m0s n1=30 n1=30"},
		"an interpreter":     {4_000_000, 20_000, 1_000_000, "1m5s 2m5s 2m5s 2m5s 1m0s n1=5 n1=3"},
		"only a boot":        {4_000_000, 0, 4_000_000, "1m5s 2m5s 5m5s 10m5s 1m0s n1=2 n1=2"},
		"a cluster's gossip": {2_000_000, 150_000, 80_000, "0s 0s 0s 0s 20s n1=30 n1=30"},
	} {
		cost := Cost{Run: c.run, Idle: c.idle, OneBoot: map[sim.NodeID]uint64{sim.Server(1): c.boot, sim.Client(1): 1}}
		got := fmt.Sprint(cost.Age(ages[0]), cost.Age(ages[1]), cost.Age(ages[2]), cost.Age(ages[3]), cost.long(),
			" "+formatBoots(cost.Boots(0, sim.NodeID.IsServer)), " "+formatBoots(cost.Boots(cost.Age(ages[0]), sim.NodeID.IsServer)))
		if got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

// An entrypoint's first setup buys no restarts, and takes no episodes away.
func TestBudgetLeavesOutTheInstallation(t *testing.T) {
	const installation = 20_000_000
	plain := Cost{Run: 4_000_000, Idle: 20_000, OneBoot: map[sim.NodeID]uint64{sim.Server(1): 1_000_000}}
	image := plain
	image.Run += installation
	image.Installed = installation
	if got, want := formatBoots(image.Boots(0, sim.NodeID.IsServer)), formatBoots(plain.Boots(0, sim.NodeID.IsServer)); got != want {
		t.Errorf("got the boots %s, want %s", got, want)
	}
	if got, want := image.Episodes()-installation, plain.Episodes(); got != want {
		t.Errorf("after the installation, %d is left for episodes; want %d", got, want)
	}
}

func TestParametersOfTheBudget(t *testing.T) {
	want := Scale{Latency: time.Millisecond, Timeout: time.Second, Chaos: time.Minute}
	want.Age, want.Boots = time.Hour, settings.Boots{uint32(sim.Server(2)): 3, uint32(sim.Client(1)): 20}
	want.LastPartition = true
	if got, err := Of(want.List(), nil); err != nil || fmt.Sprint(got) != fmt.Sprint(want) {
		t.Errorf("%v is read as %v (%v)", want.List(), got, err)
	}
	if _, err := Of([]faults.Param{{Name: "liveness", Value: "n1"}}, nil); !strings.Contains(fmt.Sprint(err), "set it to last_partition") {
		t.Errorf("liveness: n1 gives the error %v, want one with the right value", err)
	}
	for _, text := range []string{"", "3", "n1", "n1=0", "n1=-2", "db=3", "n1=2 n1=3", "n1=2000000"} {
		if _, err := Of([]faults.Param{{Name: "boots", Value: text}}, nil); err == nil || !strings.Contains(err.Error(), `such as "n1=20 n2=3"`) {
			t.Errorf("boots: %q gives the error %v, want one with an example", text, err)
		}
	}
}
