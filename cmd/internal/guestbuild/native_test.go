package guestbuild_test

import (
	"os"
	"testing"
	"time"

	"distsim/cmd/internal/guestbuild"
	"distsim/internal/hunt/engine"
	"distsim/scenarios"
	"distsim/sim"
	"distsim/sim/guest"
)

func TestTheBuildCoversWhatNativeProgramsRead(t *testing.T) {
	cat, file := guest.Native(t, "cat"), t.TempDir()+"/module"
	cat.Mounts = []string{file}
	s := &scenarios.Scenario{
		Name:    "cat",
		Declare: func(scenarios.Values) scenarios.Declaration { return scenarios.Declaration{Chaos: time.Second} },
		Config:  func(scenarios.Values) sim.Config { return sim.Config{} },
		Build:   func(b *scenarios.Build) { b.World.AddClient(cat.Node(file)) },
	}
	with := func(content string) string {
		if err := os.WriteFile(file, []byte(content), 0o644); err != nil {
			t.Fatal(err)
		}
		build, err := guestbuild.Of(&engine.Hunt{Scenario: s, From: 1})
		if err != nil {
			t.Fatal(err)
		}
		return build
	}
	if old, edited, again := with("old"), with("edited"), with("old"); old == edited || old != again {
		t.Errorf("the builds are %q, %q after an edit, and %q without it", old, edited, again)
	}
}
