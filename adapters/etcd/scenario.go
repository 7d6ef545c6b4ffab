// Package etcd runs released etcd servers, unmodified, under the simulator. Copy it to test a service that has a
// main package and a Go client: this file is the cluster, the faults and the checker, and client/ is the workload.
//
//	go test                                                         # a few seeds of the current release
//	go run ./simctl hunt etcd --set release=v3.5.4 --set members=1  # an old release loses a write
package etcd

import (
	"fmt"
	"regexp"
	"strings"
	"time"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/faults"
	"distsim/scenarios"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

// Scenario checks what etcd's "API guarantees" promise of the key-value API: operations are linearizable,
// completed ones are durable, and revisions increase.
func Scenario() *scenarios.Scenario {
	return &scenarios.Scenario{
		Name:  "etcd",
		Shows: "etcd, unmodified, with crashes of any number of members, partitions and pauses",
		Params: []scenarios.Param{
			{Name: "release", Kind: scenarios.Choice, Default: "v3.7.5", Words: releases, Keep: true, Help: "the version of the server"},
			{Name: "members", Default: "3", Min: 1, Max: 7, Draw: []string{"1", "3", "3", "3"}, Help: "servers"},
			{Name: "operations", Default: "100", Min: 1, Max: 10_000, Help: "operations of each of the three clients"},
			{Name: "maintain", Kind: scenarios.Bool, Default: "false", Draw: []string{"false", "true"}, Help: "clients also compact and defragment"},
			{Name: "reconnect", Kind: scenarios.Bool, Default: "false", Draw: []string{"true"}, Help: "clients reconnect every 100 ms, without backoff; on in hunts"},
		},
		Operations: ops.Vocabulary{}, // the clients draw their own
		Declare: func(scenarios.Values) scenarios.Declaration {
			return scenarios.Declaration{Model: model, Chaos: 6 * time.Second, Quiet: 2 * time.Minute}
		},
		Config: func(scenarios.Values) sim.Config {
			return sim.Config{
				Net:  sim.NetConfig{Latency: sim.Uniform(100*time.Microsecond, time.Millisecond)},
				Disk: sim.DiskConfig{Sync: sim.Uniform(time.Millisecond, 4*time.Millisecond)},
			}
		},
		Build: build,
		Judge: func(_ scenarios.Values, w *sim.World) ([]checker.Result, error) {
			return checker.Linearizable(w.History(), spec.KV(), checker.DefaultBudget)
		},
	}
}

var releases = []string{"v3.5.2", "v3.5.3", "v3.5.4", "v3.5.5", "v3.5.6", "v3.7.5"}

// model has what the guarantees hold under: they depend on no clock, but on disks that keep what was synced.
var model = faults.Model{
	Kinds:       []faults.Kind{"crash", "terminate", "stall", "pause", "partition", "isolate", "delay", "disk_stall", "clock_offset"},
	CrashModels: []sim.CrashModel{sim.LoseAll, sim.KeepPrefix, sim.TornTail, sim.KeepSubset, sim.KeepAll, sim.KeepSectors},
	Moments:     []faults.Moment{{Of: sim.Syncing}, {Of: sim.Synced}},
	MaxDown:     7, Each: 6, Thorough: true, Least: 50 * time.Millisecond, Most: time.Second,
	Stall: 20 * time.Millisecond, Delay: 200 * time.Millisecond, Offset: 5 * time.Second,
}

func build(b *scenarios.Build) {
	var peers, endpoints []string
	for n := range b.Values.Int("members") {
		peers = append(peers, fmt.Sprintf("n%d=http://n%[1]d:2380", n+1))
		endpoints = append(endpoints, fmt.Sprintf("n%d:2379", n+1))
	}
	server := guest.Package("go.etcd.io/etcd/server/v3@" + b.Values.Choice("release"))
	server.Env = []string{"GOGC=400"} // faster, and the same run
	server.Views = []guest.Pattern{{Match: role}}
	for range peers {
		b.World.AddServer(server.Node(
			"--name={node}", "--data-dir=/data", "--initial-cluster="+strings.Join(peers, ","),
			"--listen-peer-urls=http://{ip}:2380", "--initial-advertise-peer-urls=http://{node}:2380",
			"--listen-client-urls=http://{ip}:2379", "--advertise-client-urls=http://{node}:2379",
			"--heartbeat-interval=50", "--election-timeout=300", // shorter than the defaults, for more elections in a run
		))
	}
	args := []string{fmt.Sprint("-operations=", b.Values.Int("operations")), fmt.Sprint("-maintain=", b.Values.Bool("maintain"))}
	if b.Values.Bool("reconnect") {
		args = append(args, "-reconnect")
	}
	for range 3 {
		b.World.AddClient(guest.Package("distsim/adapters/etcd/client").Node(append(args, endpoints...)...))
	}
}

var role = regexp.MustCompile(`became (?P<role>[\w-]+) at term (?P<term>\d+)`)
