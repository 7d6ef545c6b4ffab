//go:build linux && (amd64 || arm64)

package page_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"distsim/checker/spec"
	"distsim/cmd/simctl/internal/maelstrom"
	"distsim/faults"
	"distsim/internal/describe/story"
	"distsim/internal/dev/browsertest"
	"distsim/internal/dev/sweep"
	"distsim/internal/kernel/names"
	"distsim/internal/plan/planfile"
	"distsim/internal/report/page"
	"distsim/internal/run"
	"distsim/scenarios"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

// wantTracks checks that all messages are spread out, that some labels are drawn in full, and the whole legend.
func wantTracks(t *testing.T, got tracks, labels, legend []string) {
	t.Helper()
	if len(got.Widths) == 0 || slices.Min(got.Widths) < 20 {
		t.Errorf("the arrows are %.0f pixels wide, want 20 or more", got.Widths)
	}
	for _, want := range labels {
		if !slices.Contains(got.Labels, want) {
			t.Errorf("no label %q among %q", want, got.Labels)
		}
	}
	if !slices.Equal(got.Legend, legend) {
		t.Errorf("the legend is %q, want %q", got.Legend, legend)
	}
}

// lostWrite is a run of the tutorial's service in which a short crash erases a write. Its three servers log
// more lines than the summary has room for.
func lostWrite(t *testing.T) *run.Result {
	t.Helper()
	kvd, client := guest.Build(t, "../../../../testdata/guesttutorial"), guest.Build(t, "./testdata/client")
	cfg := simtest.Config{Net: sim.NetConfig{Latency: sim.Fixed(time.Millisecond)}, Judge: simtest.Linearizable(spec.KV()), Records: true}
	crash := faults.Entry{At: sim.Time(1500 * time.Millisecond), For: 100 * time.Microsecond,
		Fault: faults.Crash{Target: faults.On(sim.Server(1)), Model: sim.LoseAll}}
	o, err := simtest.Replay(cfg, faults.Plan{Version: faults.Version, Seed: 1, Faults: []faults.Entry{crash}}, func(w *sim.World) {
		w.AddServer(kvd.Node("-backups", "n2:8080,n3:8080"))
		w.AddServer(kvd.Node())
		w.AddServer(kvd.Node())
		w.AddClient(client.Node())
	})
	if err != nil {
		t.Fatal(err)
	}
	return o.Result
}

func TestSweepLongErasureIsExplainedOnce(t *testing.T) {
	sweep.Only(t)
	r := lostWrite(t)
	r.Trace.Erased[0].Words += strings.Repeat(" and more", 20)
	note := story.New(r.Trace, r.Servers, r.Clients).RestartNote(r.Stories()[0].Steps[4].Record, "")
	if strings.Count(note, "the crash erased") != 1 {
		t.Errorf("an explanation says %q of the restart, want the erased write once", note)
	}
}

func TestSweepReportOfAGuest(t *testing.T) {
	sweep.Only(t)
	const erased = `the crash erased 1 write to "data/log": no fsync followed`
	ctx, r := browsertest.Tab(t, 1400, 1000), lostWrite(t)
	open(t, ctx, page.Run{Result: r})
	steps := browsertest.Ask[[]string](t, ctx, `[...document.querySelectorAll('.steps li')].map((step) => step.textContent)`)
	if len(steps) != 6 || !strings.Contains(steps[3], "n1 crashes") || !strings.HasSuffix(steps[4], "n1 restarts ("+erased+")") {
		t.Fatalf("the steps are %q, want the crash and what it erased before the last of six", steps)
	}
	note := story.New(r.Trace, r.Servers, r.Clients).RestartNote(r.Stories()[0].Steps[4].Record, "")
	if want := "logs: recovered 0 keys, up to version 0; " + erased; note != want {
		t.Errorf("an explanation says %q of the restart, want %q", note, want)
	}
	browsertest.Eventually(t, ctx, `document.querySelector('.crashes').textContent.includes('Erased 1 write to "data/log"')`)
	wantTracks(t, checkTracks(t, ctx),
		[]string{"PUT /kv/k first", "POST /replicate", "200 OK", "n1 crashes", "crash, down 100 µs", "get(k) → failed (dial tcp 10.0.0.1:9: connect: connection refused)"},
		[]string{"server running", "down", "client operation", "with an error; point at it for the full text",
			"message (TCP handshakes and ACKs only if lost)", "idle time, folded", "violation"})
	wantTips(t, ctx, `first"} (port `, `get(k) → failed (Get "http://n1:9/kv/k": dial tcp`)
	checkLayouts(t, ctx)
}

const lostGossip = `version: 1
scenario: maelstrom
params: {bin: ../../../../testdata/maelstrom/python/broadcast.py, args: '["--mistake", "no-retry"]', workload: broadcast, time-limit: 1s, node-count: 2, nemesis: partition}
seed: 1
faults:
  - {partition: {groups: [[n0], [n1]]}, at: 450ms, for: 500ms}
workload:
  - {op: c5#1, broadcast: {node: n0}, at: 500ms}
  - {op: c6#1, read: {node: n1, final: true}, at: 11.2s}
`

func TestSweepReportOfAMaelstromProgram(t *testing.T) {
	sweep.Only(t)
	defer names.Use(names.Current())
	ctx, scenario := browsertest.Tab(t, 1400, 1000), maelstrom.Scenario()
	plan, err := planfile.DecodeFor("lostGossip", []byte(lostGossip), func(string) ops.Vocabulary { return scenario.Operations })
	if err != nil {
		t.Fatal(err)
	}
	r, err := scenario.Run(plan, scenarios.Options{Records: true})
	if err != nil {
		t.Fatal(err)
	}
	const partition = "n0 and n1 cannot reach each other"
	address := open(t, ctx, page.Run{Result: r.Result})
	wantTracks(t, checkTracks(t, ctx),
		[]string{partition, "broadcast message=0", "broadcast_ok", "✗ partitioned: gossip messages=[0]", "+10.25 s", "read_ok messages=[]"},
		[]string{"server running", "client operation", "message", "message lost", "partition", "idle time, folded", "violation"})

	// Without folds the partition's bar is shorter than its label. The link keeps that choice.
	browsertest.Do(t, ctx, chromedp.Click(chromedp.CSS("button[aria-label^=shorten]")))
	browsertest.Eventually(t, ctx, `location.hash.includes('fold=0')`)
	reopen(t, ctx, address+browsertest.Ask[string](t, ctx, `location.hash`))
	if got := checkTracks(t, ctx).Labels; !slices.Contains(got, partition) || !slices.Contains(got, "6 s") {
		t.Errorf("without folds the labels are %q, want the partition and a tick at 6 s", got)
	}
	reopen(t, ctx, address)
	checkLayouts(t, ctx)
}
