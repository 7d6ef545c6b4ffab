package etcd

import (
	"flag"
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"distsim/checker/spec"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/simtest"
	"distsim/sim/simtest/sweep"
)

var release = flag.String("release", "v3.7.5", "the `version` of etcd that TestEtcd runs")

// etcd builds a release of the server, and reads its role and term from its log.
func etcd(t testing.TB, version string) guest.Program {
	p := guest.Build(t, "go.etcd.io/etcd/server/v3@"+version)
	p.Views = []guest.Pattern{{Match: regexp.MustCompile(`became (?P<role>[\w-]+) at term (?P<term>\d+)`)}}
	return p
}

func cluster(server guest.Program, members int) func(*sim.World) {
	var peers, endpoints []string
	for n := 1; n <= members; n++ {
		peers = append(peers, fmt.Sprintf("n%d=http://n%d:2380", n, n))
		endpoints = append(endpoints, fmt.Sprintf("n%d:2379", n))
	}
	args := []string{
		"--name={node}", "--data-dir=/data", "--initial-cluster=" + strings.Join(peers, ","),
		"--listen-peer-urls=http://{ip}:2380", "--initial-advertise-peer-urls=http://{node}:2380",
		"--listen-client-urls=http://{ip}:2379", "--advertise-client-urls=http://{node}:2379",
		"--heartbeat-interval=50", "--election-timeout=500", // half the defaults, for more elections in a run
	}
	return func(w *sim.World) {
		for range members {
			w.AddServer(server.Node(args...))
		}
		for range 3 {
			w.AddClient(client.Node(endpoints...))
		}
	}
}

// config checks what etcd's "API guarantees" promise of the key-value API: operations are linearizable, and
// completed ones are durable. Neither depends on clocks.
func config() simtest.Config {
	cfg := simtest.Standard().WithClockFaults(20_000, 5*time.Second)
	cfg.Judge = simtest.Linearizable(spec.KV())
	cfg.Chaos, cfg.Faults.Each = 12*time.Second, 6 // about as long as the clients are busy
	cfg.Faults.Scenes = false                      // scenes restart servers very often, and each boot costs CPU time
	return cfg
}

func TestEtcd(t *testing.T) {
	server := etcd(t, *release)
	for _, members := range []int{1, 3} {
		t.Run(fmt.Sprint("members=", members), func(t *testing.T) {
			cfg, build := config(), cluster(server, members)
			cfg.Seeds, cfg.Repeat = 3, 1
			if sweep.On() && !sweep.Sampled() {
				cfg.Seeds = 40
			}
			simtest.Run(t, cfg, func(_ *testing.T, w *sim.World) { build(w) })
		})
	}
}
