//go:build linux && (amd64 || arm64)

package guest_test

import (
	"bytes"
	"os"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/sim/guest"
	"distsim/sim/run"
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
