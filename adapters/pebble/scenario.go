// Package pebble tests the crash consistency of the storage engine Pebble, unmodified, on one node. Copy it to test
// a library that keeps files: this file is the faults and the checker, and store/ is the program around the library.
//
//	go test                                           # a few seeds of the current release
//	go run ./simctl hunt pebble --set release=v1.1.5  # an old release loses a whole database
package pebble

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

// Scenario checks that a synced write survives a crash, and so does whatever Open has recovered. The program itself
// asserts that Open succeeds, and that a recovered database or a checkpoint holds a prefix of whole batches.
//
// The defaults avoid three defects of v2.1.7, which sweep_test.go describes: disk=posix and early-checkpoint=true find them.
func Scenario() *scenarios.Scenario {
	return &scenarios.Scenario{
		Name:  "pebble",
		Shows: "Pebble, unmodified, with crashes during writes, flushes, compactions and recovery",
		Params: []scenarios.Param{
			{Name: "release", Kind: scenarios.Choice, Default: "v2.1.7", Words: releases, Keep: true, Help: "the version of the library"},
			{Name: "batches", Default: "150", Min: 1, Max: 10_000, Help: "how many the program commits"},
			{Name: "memtable", Default: "32", Min: 8, Max: 1024, Draw: []string{"16", "32", "128"}, Help: "its size in KiB"},
			{Name: "format", Kind: scenarios.Choice, Default: "newest", Words: formats, Draw: formats, Help: "the format major version"},
			{Name: "disk", Kind: scenarios.Choice, Default: "ordered", Words: disks, Draw: disks[:3], Help: "what a crash may keep of the unsynced changes"},
			{Name: "early-checkpoint", Kind: scenarios.Bool, Default: "false", Help: "also take checkpoints between Open and the first flush"},
			{Name: "sync", Kind: scenarios.Bool, Default: "true", Help: "false: the program acknowledges writes without Sync"},
		},
		Declare: declare,
		Config: func(scenarios.Values) sim.Config {
			return sim.Config{Disk: sim.DiskConfig{Sync: sim.Uniform(100*time.Microsecond, 2*time.Millisecond)}}
		},
		Build: build,
	}
}

var (
	releases = []string{"v1.1.5", "v2.1.4", "v2.1.7"}
	formats  = []string{"default", "newest"}
	disks    = []string{
		"ordered",   // a prefix of the changes; a name needs the sync of its own directory
		"ext4",      // any sectors, but a prefix of the appends and of the names; a sync that has metadata to save saves all names
		"writeback", // ext4 with data=writeback: appends can also leave zeros
		"posix",     // any sectors, sizes and names; a name needs the sync of its own directory
	}
)

func declare(v scenarios.Values) scenarios.Declaration {
	model := faults.Model{
		Kinds:       []faults.Kind{"crash", "stall", "disk_stall"},
		CrashModels: []sim.CrashModel{sim.LoseAll, sim.KeepPrefix, sim.TornTail, sim.KeepAll},
		Moments:     []faults.Moment{{Of: sim.Syncing}, {Of: sim.Synced}},
		MaxDown:     1, Each: 12, Thorough: true, Least: time.Millisecond, Most: 30 * time.Millisecond, Stall: 5 * time.Millisecond,
	}
	if v.Choice("disk") != "ordered" {
		model.CrashModels = append(model.CrashModels, sim.KeepSubset, sim.KeepSectors)
	}
	return scenarios.Declaration{Model: model, Chaos: time.Second, Quiet: 2 * patience(v)}
}

// patience is ample time for the whole workload.
func patience(v scenarios.Values) time.Duration {
	return time.Second + time.Duration(v.Int("batches"))*50*time.Millisecond
}

func build(b *scenarios.Build) {
	release := b.Values.Choice("release")
	store := guest.Package("distsim/adapters/pebble/store/pebble2@github.com/cockroachdb/pebble/v2@" + release)
	if strings.HasPrefix(release, "v1.") {
		store = guest.Package("distsim/adapters/pebble/store/pebble1@github.com/cockroachdb/pebble@" + release)
	}
	disk := b.Values.Choice("disk")
	store.StrictDirs, store.SafeAppend = disk == "ordered" || disk == "posix", disk == "ext4"
	store.Views = []guest.Pattern{
		{Match: regexp.MustCompile(`^(?P<state>recovered|synced|finished) (?P<batches>\d+) batches`)},
	}
	n1 := b.World.AddServer(store.Node(
		fmt.Sprint("-batches=", b.Values.Int("batches")), fmt.Sprint("-memtable=", b.Values.Int("memtable")<<10),
		fmt.Sprint("-newest=", b.Values.Choice("format") == "newest"), fmt.Sprint("-sync=", b.Values.Bool("sync")),
		fmt.Sprint("-early-checkpoint=", b.Values.Bool("early-checkpoint")),
	))
	b.World.AddInvariant(durable(), sim.AssertQuiet("finishes", patience(b.Values), func(w *sim.World) error {
		if w.PeekAt(n1, "state").Text != "finished" {
			return errors.New("the program has not finished its batches")
		}
		return nil
	}))
}

// durable remembers across crashes how many batches the program has reported as synced or recovered.
func durable() sim.Invariant {
	var most int64
	return sim.Assert("durable", func(w *sim.World, node sim.NodeID) error {
		now := w.PeekAt(node, "batches")
		if now.Name != "" && now.Int < most {
			return fmt.Errorf("%v recovered %d batches, but %d were durable", node, now.Int, most)
		}
		most = max(most, now.Int)
		return nil
	})
}
