package page_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"distsim/faults"
	"distsim/internal/dev/browsertest"
	"distsim/internal/explain/account"
	"distsim/internal/plan/planfile"
	"distsim/internal/report/analysis"
	"distsim/internal/report/page"
	"distsim/internal/run"
	"distsim/scenarios"
	"distsim/sim"
)

const markup = "<img src=x>"

// keeper writes a word, and never loads it. Its View omits the word.
type keeper struct {
	syncs bool
	term  int
	word  string
	log   []string
}

func (k *keeper) View(v *sim.View) {
	v.Int("term", int64(k.term))
	v.Int("log", int64(len(k.log)))
}

func (k *keeper) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	switch m.(type) {
	case acquire:
		k.term, k.word = 1, markup
		k.log = []string{"the first entry", "the second entry"}
		env.File("log").Append([]byte(k.word))
		if k.syncs {
			env.File("log").Sync()
		}
		env.SyncDir()
	case expiry:
		panic("the word is lost")
	}
}

// forgetfulRun has a write at 10ms, a crash at 50ms, a restart at 60ms and a violation at 110ms.
func forgetfulRun(t *testing.T, syncs bool) page.Run {
	t.Helper()
	system := &run.System{Chaos: time.Second, Build: func(s *run.Setup) {
		id := s.World.AddServer(func() sim.Node { return &keeper{syncs: syncs} })
		s.World.AddClient(sim.Go(func(p *sim.Proc) {
			p.Send(id, acquire{})
			p.Sleep(100 * time.Millisecond)
			p.Send(id, expiry{})
			p.Sleep(100 * time.Millisecond)
		}))
		s.World.At(50*ms, func(w *sim.World) { w.Crash(id, sim.LoseAll) })
		s.World.At(60*ms, func(w *sim.World) { w.Restart(id) })
	}}
	system.World.Net.Latency = sim.Fixed(10 * time.Millisecond)
	system.World.Disk.Sync = sim.Fixed(time.Millisecond)
	r, err := system.Run(faults.Plan{Version: faults.Version, Seed: 1, Faults: []faults.Entry{}}, run.Options{Records: true, Fields: true})
	if err != nil {
		t.Fatal(err)
	}
	return page.Run{Result: r, Again: system.Run, Account: account.Of(system.Run, r, r.Findings[0].Property)}
}

func TestTheFirstScreenHasTheStepsOfTheTerminal(t *testing.T) {
	r := forgetfulRun(t, false)
	p := openPlayer(t, 1280, r)
	listed := ask[[]string](p, "probe.texts('.steps li')")
	if !slices.EqualFunc(listed, append(r.Account.Rows, r.Account.End), func(text string, row account.Row) bool {
		return strings.HasPrefix(text, row.Label()) && strings.Contains(text, row.Text)
	}) {
		t.Errorf("the page lists %q, and the terminal\n%s", listed, r.Account.Text(0))
	}
	if bottom := ask[float64](p, "probe.all('.picture')[0].getBoundingClientRect().bottom"); bottom > 720 {
		t.Errorf("the picture ends at %v pixels, below the screen", bottom)
	}
	p.shows(1, ".caption", "✗ 0.110 s")
	p.shows(0, "img", "")

	browsertest.Do(t, p.tab, chromedp.Click(chromedp.CSS(".steps li:nth-child(3) button")))
	p.isAt(0.010)
	p.shows(1, ".changed", "word="+markup)
	browsertest.Do(t, p.tab, chromedp.KeyEvent(kb.ArrowDown))
	p.shows(1, ".caption", "Step 2, 0.050 s: n1 crashes")
	p.shows(0, ".changed", "")
	browsertest.Do(t, p.tab, chromedp.KeyEvent(kb.ArrowRight))
	p.shows(1, ".changed", "word=none")
	p.seek(20 * ms)
	p.shows(1, "[aria-current=true]", "n1 gets acquire")
}

func TestPlayerShowsWhatACrashErases(t *testing.T) {
	for lost, syncs := range []bool{true, false} {
		p := openPlayer(t, 1280, forgetfulRun(t, syncs))
		p.seek(10 * ms)
		p.shows(1, ".tile .unsynced", `"log"`)
		p.shows(1, ".largest", "the second entry")
		p.seek(11*ms + ms/2)
		p.shows(1-lost, ".tile", "syncing")
		p.seek(40 * ms)
		p.shows(lost, ".tile", "not on disk")
		p.seek(70 * ms)
		p.shows(lost, ".tile", "crash erased")
		p.shows(lost, ".crashes", `Erased 1 write to "log"`)
		p.shows(1, ".crashes", "word "+markup+" → none")
	}
}

func TestStepperHasTheFieldsBesideAView(t *testing.T) {
	do := stepper(t, forgetfulRun(t, true).Result)
	do("to 10ms")
	if got := do("show n1"); strings.Count(got, "term") != 1 || !strings.Contains(got, markup) {
		t.Errorf("want the term once, and the word:\n%s", got)
	}
	if got := do("why n1.word"); !strings.Contains(got, "set n1.word") {
		t.Errorf("want the step that sets the word:\n%s", got)
	}
}

// noisyViewer also has a field that rarely changes.
type noisyViewer struct {
	noisy
	plain plainGrantor
}

func (*noisyViewer) View(v *sim.View) { v.Text("role", "server") }

func (n *noisyViewer) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	n.plain.Step(env, from, m)
	n.noisy.Step(env, from, m)
}

func TestOnlyTheBusiestFieldsBesideAViewAreOmitted(t *testing.T) {
	p := openPlayer(t, 1280, ownRun(t, func() sim.Node { return &noisyViewer{} }))
	p.shows(1, ".note", "for this report: state.")
	p.seek(1100 * ms)
	if fields := ask[[]drawnNode](p, "probe.nodes()")[0].Fields; fields["plain.token"] != "2" || fields["state"] != "" {
		t.Errorf("the fields are %q, want the token and no state", fields)
	}
}

// coordinatorCrashes is a transfer whose coordinator decides at 531ms, crashes, and restarts at 1s.
func coordinatorCrashes(t *testing.T, at time.Duration) page.Run {
	t.Helper()
	plan, err := planfile.Decode("plan", fmt.Appendf(nil, `version: 1
scenario: twopc-blocking
seed: 1
calm: true
params: {participants: 2, clients: 1, accounts: 2}
faults: [{crash: {target: n1}, at: %v, for: %v}]
workload: [{op: c1#1, transfer: {a1: -5, a2: 5}, at: 500ms}]
`, at, time.Second-at))
	if err != nil {
		t.Fatal(err)
	}
	s, _ := scenarios.Find(scenarios.All(), "twopc-blocking")
	r, err := s.Run(plan, scenarios.Options{Records: true, Display: true})
	if err != nil {
		t.Fatal(err)
	}
	return page.Run{Result: r.Result}
}

func TestAnUnsyncedDecisionIsNotShownAsMade(t *testing.T) {
	const coordinator = ".transactions [data-of=n1]"
	for lost, crash := range []time.Duration{535 * time.Millisecond, 531500 * time.Microsecond} {
		p := openPlayer(t, 1280, coordinatorCrashes(t, crash))
		p.seek(531 * ms)
		p.shows(1, ".caption", "n1 decides to commit, but that is not on its disk yet")
		p.seek(950 * ms)
		p.shows(lost, coordinator, "not synced before the crash")
		p.seek(1000 * ms)
		p.shows(1, ".caption", "n1 restarts")
		p.shows(0, coordinator, "not on disk yet") // although the boot writes
		p.seek(1050 * ms)
		p.shows(lost, coordinator, "never reached the disk")
		p.shows(2*lost, ".transactions td", "abort")
	}
}

func TestPlayerShowsALeadersIndexes(t *testing.T) {
	p := openPlayer(t, 1280, page.Run{Result: recorded(t, "raft", faults.Param{Name: "nodes", Value: "3"}, faults.Param{Name: "ops", Value: "1"})})
	p.seek(0)
	ask[chromedp.Void](p, "for (let i = 0; i < 100 && !probe.all('.leads')[0]; i++) probe.control('next change').click()")
	p.shows(1, ".caption", "becomes leader")
	p.shows(2, ".progress", "match 0")
}

func TestThePageOpensWithTheOutline(t *testing.T) {
	s, _ := scenarios.Find(scenarios.All(), "twopc-naive-prepare")
	failed, err := s.Run(faults.Plan{Version: faults.Version, Seed: 1}, scenarios.Options{})
	if err != nil {
		t.Fatal(err)
	}
	f, err := analysis.Run(s.Subject(), failed.Result, analysis.Options{Property: failed.Result.Headline().Property, Explain: true, TextOnly: true})
	if err != nil {
		t.Fatal(err)
	}
	r := f.Page(s.Name)
	p := openPlayer(t, 1280, r)
	p.shows(len(r.Stories[0].Steps), ".steps li", "")
	p.shows(1, ".steps .fault", "crashes")
	p.shows(1, ".steps .tested", "the fault (!) is enough")

	browsertest.Do(t, p.tab, chromedp.Click(chromedp.CSS(".steps .other")))
	p.shows(len(r.Account.Rows)+1, ".steps li", "")
	p.shows(1, ".steps .other", "outline")
}
