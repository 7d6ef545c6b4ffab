//go:build linux && (amd64 || arm64)

package guest_test

import (
	"bytes"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/plan/planfile"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/simtest"
)

// trustingLog appends short records without checksums, and panics if it recovers a damaged one.
var trustingLog = guest.Func(func() {
	const record = "a record"
	f, _ := os.OpenFile("/log", os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o644)
	if old, _ := os.ReadFile("/log"); len(bytes.ReplaceAll(old, []byte(record), nil)) > 0 {
		panic("damaged log")
	}
	for range 15 {
		_, _ = f.WriteString(record)
		time.Sleep(20 * time.Millisecond)
		_ = f.Sync()
	}
})

func TestStandardLeavesZerosInALogUnlessAppendsAreSafe(t *testing.T) {
	model := simtest.Standard().Faults
	model.Kinds, model.Most = []faults.Kind{"crash"}, 10*time.Millisecond
	system := func(p guest.Program) *run.System {
		return &run.System{
			Model: model, MinChaos: 300 * time.Millisecond, Chaos: 300 * time.Millisecond, Quiet: time.Second,
			Build: func(s *run.Setup) { s.World.AddServer(p.Node()) },
		}
	}
	found := failures(t, system(trustingLog), 1, 100, 1)
	if len(found) == 0 {
		t.Fatal("100 seeds pass")
	}
	erased := runPlan(t, system(trustingLog), found[0].Plan, run.Options{Records: true}).Trace.Erased
	if words := erased[len(erased)-1].Words; !strings.HasPrefix(words, "bytes ") || !strings.Contains(words, "with zeros") {
		t.Errorf("the last crash erased %s, want bytes that read as zeros", words)
	}
	safe := trustingLog
	safe.SafeAppend = true
	if r := runPlan(t, system(safe), found[0].Plan, run.Options{}); len(r.Findings) > 0 {
		t.Errorf("with SafeAppend: %v", r.Findings)
	}
}

// renamingCounter replaces a file again and again, and panics if it finds it empty. With an argument it syncs first.
var renamingCounter = guest.Func(func() {
	if b, err := os.ReadFile("/count"); err == nil && len(b) == 0 {
		panic("empty file")
	}
	_, err := os.Stat("/count")
	for i := range 3 {
		f, _ := os.Create("/next")
		_, _ = f.WriteString("1")
		if first := i == 0 && err != nil; first || len(os.Args) > 1 {
			_ = f.Sync()
		}
		_ = f.Close()
		_ = os.Rename("/next", "/count")
	}
	root, _ := os.Open("/")
	_ = root.Sync()
})

func TestRenameWithoutSyncLosesTheFileExceptOnExt4(t *testing.T) {
	cfg := simtest.Standard()
	cfg.Script = []faults.Entry{{At: sim.Time(time.Second), For: time.Millisecond, Fault: faults.Crash{Target: faults.On(sim.Server(1))}}}
	cfg.Faults = faults.Model{}
	cfg.Adapt, cfg.Chaos, cfg.Quiet = false, 2*time.Second, time.Second
	world := func(args ...string) func(*sim.World) {
		return func(w *sim.World) {
			w.AddServer(renamingCounter.Node(args...))
			w.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(2 * time.Second) }))
		}
	}
	if o := simtest.Try(cfg, 1, world()); o.Failed() || o.Plan.FileSystem != "ext4" {
		t.Errorf("seed 1: %v on %q, want a pass on ext4", o, o.Plan.FileSystem)
	}
	if o := simtest.Try(cfg, 2, world("sync")); o.Failed() {
		t.Errorf("with a sync: %v", o)
	}
	lost := simtest.Try(cfg, 2, world())
	if want := `1 write to "count": no fsync followed [possible on xfs, posix]`; !strings.Contains(lost.Report(), want) {
		t.Errorf("seed 2: want %s in\n%s", want, lost.Report())
	}

	cfg.FileSystem = "ext4"
	if o := simtest.Try(cfg, 2, world()); o.Failed() {
		t.Errorf("with Config.FileSystem ext4: %v", o)
	}
	lost.Plan.Scenario = "test"
	text, err := planfile.Encode(lost.Plan)
	if err != nil {
		t.Fatal(err)
	}
	saved, err := planfile.Decode("plan", text)
	if err != nil {
		t.Fatal(err)
	}
	if o, err := simtest.Replay(cfg, saved, world()); err != nil || o.Hash() != lost.Hash() {
		t.Errorf("the plan does not keep its file system: %v, %v", o, err)
	}

	saved.Semantics = 2
	if _, err := simtest.Replay(cfg, saved, world()); !strings.Contains(fmt.Sprint(err), "set semantics: 3") {
		t.Errorf("a file system under semantics 2: got the error %v", err)
	}
	cfg.FileSystem = "zfs"
	if _, err := simtest.Replay(cfg, lost.Plan, world()); !strings.Contains(fmt.Sprint(err), `Config.FileSystem: "zfs" is no file system`) {
		t.Errorf("an unknown file system: got the error %v", err)
	}
}
