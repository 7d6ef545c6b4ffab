package page_test

import (
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/dev/browsertest"
	"distsim/internal/report/page"
	"distsim/internal/run"
	"distsim/sim"
)

// evil are texts that must stay what they are: markup, marks that turn the direction of
// writing, control characters, and very long ones.
func evil() []string {
	return []string{
		`</script><script>document.title="owned"</script>`,
		`<img src=x onerror="document.title='owned'">`,
		"abc\u202Egnp.exe\u2066", "bell\x07 and zero\x00 and\nnew line",
		strings.Repeat("k", 100_000), "\xff\xfe not UTF-8",
	}
}

type say struct{ Text string }

func (s say) String() string { return "say(" + s.Text + ")" }

// echo answers whatever it is asked, shows it and logs it.
type echo struct{ last string }

func (e *echo) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if m, ok := m.(say); ok {
		e.last = m.Text
		env.Logf("%s", m.Text)
		env.Reply(env.ReplyTo(), m)
	}
}

func (e *echo) View(v *sim.View) { v.Text("role", e.last) }

func (e *echo) Display(d *sim.Display) {
	d.Value(e.last, e.last)
	d.Log(1, 1, 0, func(int) (int, any) { return 1, e.last })
	d.Lease(e.last, sim.Client(1), 1, math.MaxInt64)
	d.Transaction(e.last, e.last, e.last, false)
}

// evilRun is a run in which users say nothing else, and which breaks a promise with such a
// name and such a sentence.
func evilRun(t *testing.T) *run.Result {
	t.Helper()
	system := &run.System{
		Build: func(s *run.Setup) {
			server := s.World.AddServer(func() sim.Node { return &echo{} })
			s.World.AddClient(sim.Go(func(p *sim.Proc) {
				for _, text := range evil() {
					p.Sleep(time.Millisecond)
					called := p.Invoke(p.NextOp(), say{text})
					if answer, ok := sim.Call[say](p, server, say{text}, time.Second); ok {
						called.OK(answer)
					}
				}
			}))
			s.Judge = func() ([]checker.Result, error) {
				h := s.World.History()
				return []checker.Result{{Property: evil()[1], Verdict: checker.Violated, Detail: evil()[0], Ops: h[:2]}}, nil
			}
		},
		Chaos: time.Second, Quiet: time.Second,
	}
	r, err := system.Run(faults.Plan{Version: faults.Version, Seed: 1, Faults: []faults.Entry{}}, run.Options{Records: true, Display: true})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// inspector is a client that has a role, which only the track of a server shows.
type inspector struct{ *sim.Proc }

func (inspector) View(v *sim.View) { v.Text("role", "inspector") }

func TestTheAuditIsDrawnAsAClient(t *testing.T) {
	system := &run.System{
		Build: func(s *run.Setup) {
			s.World.AddServer(func() sim.Node { return &echo{last: "mirror"} })
			s.World.AddClient(sim.Go(func(*sim.Proc) {}))
		},
		Audit: func() sim.Node {
			return inspector{sim.NewProc(func(p *sim.Proc) { p.Sleep(time.Second) })}
		},
		Chaos: time.Millisecond, Quiet: 2 * time.Second,
	}
	r, err := system.Run(faults.Plan{Version: faults.Version, Seed: 1, Faults: []faults.Entry{}}, run.Options{Records: true})
	if err != nil {
		t.Fatal(err)
	}
	ctx := browsertest.Tab(t, 1400, 1000)
	open(t, ctx, page.Run{Result: r})
	browsertest.Do(t, ctx, chromedp.KeyEvent("0"))
	if labels := checkTracks(t, ctx).Labels; !slices.Contains(labels, "mirror") || slices.Contains(labels, "inspector") {
		t.Errorf("the labels are %q, want the server's role and not the audit's", labels)
	}
}

func TestTextsOfUsersInABrowser(t *testing.T) {
	ctx := browsertest.Tab(t, 1600, 1000)
	r := evilRun(t)
	if n := len(write(t, page.Run{Title: evil()[1], Result: r})); n > 100_000 {
		t.Errorf("the page has %d bytes: a long text is not cut", n)
	}
	open(t, ctx, page.Run{Title: evil()[1], Shows: evil()[0], Replay: evil()[2], Result: r})
	if n := browsertest.Ask[int](t, ctx, `document.querySelectorAll('img, script[src], main script').length`); n != 0 {
		t.Errorf("texts became %d elements", n)
	}
	if title := browsertest.Ask[string](t, ctx, `document.title`); title != evil()[1] {
		t.Errorf("the title is %q", title)
	}
	if tab := browsertest.Ask[string](t, ctx, `document.querySelector('[role=tab]').textContent`); tab != "✗ "+evil()[1] {
		t.Errorf("the tab says %q", tab)
	}
	if text := browsertest.Ask[string](t, ctx, `document.querySelector('.steps').textContent`); strings.ContainsAny(text, "\u202E\u2066\x07") {
		t.Errorf("the story has marks that steer: %q", text)
	}
}
