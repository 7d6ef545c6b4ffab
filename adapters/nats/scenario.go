// Package nats runs released NATS servers with JetStream, unmodified, under the simulator. Copy it to test a service
// that has a configuration file and needs a checker of its own: this file is the cluster and the faults, check.go
// is the checker, and client/ is the workload.
//
//	go test                                            # a few seeds of the current release
//	go run ./simctl hunt nats --set release=v2.10.22   # an old release loses the stream
package nats

import (
	"fmt"
	"regexp"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/scenarios"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/history/ops"
)

// Scenario checks what JetStream's documentation promises of a stream with three replicas: publishes are
// linearizable, readers see them in one order, acknowledged ones are durable, and the cluster heals by itself.
func Scenario() *scenarios.Scenario {
	return &scenarios.Scenario{
		Name:  "nats",
		Shows: "NATS JetStream, unmodified, with crashes of any number of servers, partitions and pauses",
		Params: []scenarios.Param{
			{Name: "release", Kind: scenarios.Choice, Default: "v2.15.3", Words: releases, Keep: true, Help: "the version of the server"},
			{Name: "sync", Kind: scenarios.Choice, Default: "always", Words: intervals, Draw: intervals, Help: "sync_interval; with always, crashes include power loss"},
			{Name: "power-loss", Kind: scenarios.Bool, Default: "false", Help: "crashes include power loss with any sync_interval, which can lose messages"},
			{Name: "operations", Default: "40", Min: 1, Max: 10_000, Help: "operations of each of the three clients during the faults"},
			{Name: "seconds", Default: "20", Min: 1, Max: 3600, Help: "the length of the fault phase"},
		},
		Operations: ops.Vocabulary{}, // the clients draw their own
		Declare: func(v scenarios.Values) scenarios.Declaration {
			return scenarios.Declaration{Model: model(v), Chaos: time.Duration(v.Int("seconds")) * time.Second, Quiet: 2 * time.Minute}
		},
		Config: func(scenarios.Values) sim.Config {
			return sim.Config{
				Net:  sim.NetConfig{Latency: sim.Uniform(100*time.Microsecond, time.Millisecond)},
				Disk: sim.DiskConfig{Sync: sim.Uniform(time.Millisecond, 4*time.Millisecond)},
			}
		},
		Build: build,
		Judge: func(_ scenarios.Values, w *sim.World) ([]checker.Result, error) {
			return []checker.Result{linearizable(w.History())}, nil
		},
	}
}

var (
	releases  = []string{"v2.10.22", "v2.10.23", "v2.12.1", "v2.15.3", "v2.15.4"} // the last needs Go 1.27
	intervals = []string{"always", "2m"}                                          // 2m is the server's default
)

// model has what the promises hold under. A killed process loses no message, but a power loss may, unless
// the server syncs before it acknowledges.
func model(v scenarios.Values) faults.Model {
	m := faults.Model{
		Kinds:       []faults.Kind{"crash", "terminate", "stall", "pause", "partition", "isolate", "delay", "disk_stall"},
		CrashModels: []sim.CrashModel{sim.KeepAll},
		Moments:     []faults.Moment{{Of: sim.Syncing}, {Of: sim.Synced}},
		MaxDown:     3, Each: 6, Thorough: true,
		Least: 100 * time.Millisecond, Most: 10 * time.Second, // elections start after 4 to 9 s, which cannot be configured
		Stall: 20 * time.Millisecond, Delay: 200 * time.Millisecond,
	}
	if v.Choice("sync") == "always" || v.Bool("power-loss") {
		m.CrashModels = append(m.CrashModels, sim.LoseAll, sim.KeepPrefix, sim.TornTail, sim.KeepSubset, sim.KeepSectors)
	}
	return m
}

const conf = `
server_name: {node}
debug: true # logs the roles of Raft
logtime: false
cluster {
	name: test
	listen: "{ip}:6222"
	routes: ["nats://n1:6222", "nats://n2:6222", "nats://n3:6222"]
}
jetstream {
	store_dir: /data
	sync_interval: %q
}
`

func build(b *scenarios.Build) {
	server := guest.Package("github.com/nats-io/nats-server/v2@" + b.Values.Choice("release"))
	server.Files = map[string]string{"/etc/nats.conf": fmt.Sprintf(conf, b.Values.Choice("sync"))}
	if b.Values.Choice("release") == "v2.12.1" { // its Antithesis SDK needs cgo
		server.Env = []string{"ANTITHESIS_SDK_LOCAL_OUTPUT="}
	}
	server.Views = []guest.Pattern{{Match: role}}
	args := []string{fmt.Sprint("-operations=", b.Values.Int("operations")), fmt.Sprintf("-over=%ds", b.Values.Int("seconds")), "n1,n2,n3"}
	for range 3 {
		b.World.AddServer(server.Node("--config", "/etc/nats.conf"))
		b.World.AddClient(guest.Package("distsim/adapters/nats/client").Node(args...))
	}
}

// role is that in the stream's Raft group. Another group has the cluster's metadata.
var role = regexp.MustCompile(`RAFT \[\S+ - S-\S+\] Switching to (?P<role>\w+)`)
