// Package storage tests that common embedded databases, unmodified, keep their commits across crashes: SQLite
// through two drivers without cgo, and Badger. This file is the faults and the checker, and store/ has the programs.
//
//	go test                                                # a few seeds of each
//	go run ./simctl hunt storage --set library=badger
//	go run ./simctl hunt storage --set sync=false          # loses commits
package storage

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
	"time"

	"distsim/faults"
	"distsim/scenarios"
	"distsim/sim"
	"distsim/sim/guest"
)

// libraries are the programs in store/, with SQLite's journal mode.
var libraries = []string{"modernc-wal", "modernc-delete", "ncruces-wal", "ncruces-delete", "badger"}

// Scenario checks that a commit survives every crash. The program itself exits unless the database opens, and holds
// a prefix of whole transactions.
func Scenario() *scenarios.Scenario {
	return &scenarios.Scenario{
		Name:  "storage",
		Shows: "SQLite and Badger, unmodified, with crashes during commits, checkpoints and recovery",
		Params: []scenarios.Param{
			{Name: "library", Kind: scenarios.Choice, Default: libraries[0], Words: libraries, Keep: true, Help: "the library, and SQLite's journal mode"},
			{Name: "commits", Default: "30", Min: 1, Max: 10_000, Help: "how many transactions the program commits"},
			{Name: "sync", Kind: scenarios.Bool, Default: "true", Keep: true, Help: "false: the library does not sync its commits"},
			{Name: "small", Kind: scenarios.Bool, Default: "true", Help: "false: Badger's memtables and logs have their default sizes"},
			{Name: "workaround", Kind: scenarios.Bool, Default: "true", Keep: true, Help: "false: Badger meets the empty logs that a crash can leave, and fails to open"},
		},
		Declare: declare,
		Config: func(scenarios.Values) sim.Config {
			return sim.Config{Disk: sim.DiskConfig{Sync: sim.Uniform(100*time.Microsecond, 2*time.Millisecond)}}
		},
		Build: build,
	}
}

func declare(v scenarios.Values) scenarios.Declaration {
	model := faults.Model{
		Kinds:       []faults.Kind{"crash", "disk_stall"},
		CrashModels: []sim.CrashModel{sim.LoseAll, sim.KeepPrefix, sim.TornTail, sim.KeepSubset, sim.KeepSectors, sim.KeepAll},
		Moments:     []faults.Moment{{Of: sim.Syncing}, {Of: sim.Synced}},
		MaxDown:     1, Each: 12, Thorough: true, Least: time.Millisecond, Most: 30 * time.Millisecond,
	}
	return scenarios.Declaration{Model: model, Chaos: 500 * time.Millisecond, Quiet: 2 * patience(v)}
}

// patience is ample time for the whole workload.
func patience(v scenarios.Values) time.Duration {
	return time.Second + time.Duration(v.Int("commits"))*50*time.Millisecond
}

func build(b *scenarios.Build) {
	program, journal, isSQLite := strings.Cut(b.Values.Choice("library"), "-")
	args := []string{fmt.Sprint("-commits=", b.Values.Int("commits")), fmt.Sprint("-sync=", b.Values.Bool("sync"))}
	if isSQLite {
		args = append(args, "-journal="+journal)
	} else {
		args = append(args, fmt.Sprint("-remove-empty=", b.Values.Bool("workaround")), fmt.Sprint("-small=", b.Values.Bool("small")))
	}
	store := guest.Package("distsim/adapters/storage/store/" + program)
	store.Views = []guest.Pattern{{Match: regexp.MustCompile(`^(?P<state>recovered|committed|finished) (?P<transactions>\d+) transactions`)}}
	n1 := b.World.AddServer(store.Node(args...))
	b.World.AddInvariant(durable(), sim.AssertQuiet("finishes", patience(b.Values), func(w *sim.World) error {
		if w.PeekAt(n1, "state").Text != "finished" {
			return errors.New("the program has not finished its transactions")
		}
		return nil
	}))
}

// durable remembers across crashes how many transactions the program has reported as committed.
func durable() sim.Invariant {
	var committed int64
	return sim.Assert("durable", func(w *sim.World, node sim.NodeID) error {
		now := w.PeekAt(node, "transactions")
		if now.Name != "" && now.Int < committed {
			return fmt.Errorf("%v recovered %d transactions, but had committed %d", node, now.Int, committed)
		}
		if w.PeekAt(node, "state").Text == "committed" {
			committed = now.Int
		}
		return nil
	})
}
