// Package postgres runs the installed PostgreSQL, unmodified, under the simulator: in two-phase commit, and under
// the isolation checker. The coordinator and the workloads in client/ use pgx.
//
//	go run ./simctl run --plan testdata/coordinator-crash.yaml
//	PATH=PREFIX/bin:$PATH go run ./simctl hunt postgres-isolation   # another release
package postgres

import (
	"strings"
	"time"

	"distsim/faults"
	"distsim/scenarios"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/guest/servers"
)

var client = guest.Package("distsim/adapters/postgres/client")

// schema has the tables of both scenarios, so that they share one image.
const schema = `
CREATE TABLE lists (key text PRIMARY KEY, items text[] NOT NULL);
CREATE TABLE account AS SELECT 0 AS balance;
CREATE TABLE ledger (id text PRIMARY KEY, distributed boolean NOT NULL);
`

// endOrphans frees the locks of a session whose client is gone, which TCP would notice only after hours.
const endOrphans = "--idle_in_transaction_session_timeout=2s"

// database does not restart by itself, so that the crash of any of its processes violates the property exit.
func database(settings ...string) func() sim.Node {
	db := servers.Postgres(schema)
	db.Restart = 0
	return db.Node(append(settings, endOrphans, "--restart_after_crash=off")...)
}

// countErrors reports how many operations end with a SQLSTATE.
func countErrors(b *scenarios.Build, name, state string) {
	b.Count(name, func() (n int64, known bool) {
		for _, op := range b.World.History() {
			if strings.Contains(op.Note, "SQLSTATE "+state) {
				n++
			}
		}
		return n, true
	})
}

func world(scenarios.Values) sim.Config {
	return sim.Config{
		Net:  sim.NetConfig{Latency: sim.Uniform(200*time.Microsecond, 2*time.Millisecond)},
		Disk: sim.DiskConfig{Sync: sim.Uniform(500*time.Microsecond, 3*time.Millisecond)},
	}
}

func model() faults.Model {
	return faults.Model{
		Kinds:       []faults.Kind{"crash", "terminate", "pause", "stall", "disk_stall", "delay"},
		CrashModels: []sim.CrashModel{sim.LoseAll, sim.KeepAll, sim.KeepPrefix, sim.TornTail, sim.KeepSubset, sim.KeepSectors},
		Moments:     []faults.Moment{{Of: sim.Syncing}, {Of: sim.Synced}},
		MaxDown:     3, Thorough: true,
		Least: 50 * time.Millisecond, Most: 2 * time.Second, Stall: 20 * time.Millisecond, Delay: 50 * time.Millisecond,
	}
}

func mayFail(property string) scenarios.Declared {
	return scenarios.Declared{Property: property, Promise: scenarios.SometimesFails}
}
