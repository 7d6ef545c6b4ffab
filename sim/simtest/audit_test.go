package simtest

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/checker"
	"distsim/checker/service"
	"distsim/faults"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// mailer acknowledges a letter at once, and sends it after a delay, which a restart makes it forget.
type mailer struct {
	delay  time.Duration
	copies int
	again  time.Duration // after which it sends a letter once more; 0: never
	ticks  time.Duration // the period of its housekeeping; 0: it has none
	deaf   bool          // to audits
	sent   []string
}

type (
	letterDue struct {
		id    string
		again bool
	}
	housekeepingDue struct{}
)

func (m *mailer) Step(env *sim.Env, _ sim.NodeID, msg sim.Message) {
	switch msg := msg.(type) {
	case sim.Boot, housekeepingDue:
		if m.ticks > 0 {
			env.Arm(housekeepingDue{}, m.ticks)
		}
	case ops.Submit:
		env.Arm(letterDue{id: msg.ID}, m.delay)
		if m.again > 0 {
			env.Arm(letterDue{msg.ID, true}, m.delay+m.again)
		}
		env.Reply(env.ReplyTo(), true)
	case letterDue:
		m.sent = append(m.sent, slices.Repeat([]string{msg.id}, m.copies)...)
	case ops.Effects:
		if !m.deaf {
			env.Reply(env.ReplyTo(), slices.Clone(m.sent))
		}
	}
}

// callMailer makes one call, and records it.
func callMailer[R any](p *sim.Proc, input any) {
	op := p.Invoke(p.NextOp(), input)
	if reply, ok := sim.Call[R](p, sim.Server(1), input, 100*time.Millisecond); ok {
		op.OK(reply)
	} else {
		op.Unknown("no reply")
	}
}

func mailing(m mailer, think time.Duration) func(*sim.World) {
	return func(w *sim.World) {
		w.AddNamedServer("mailer", func() sim.Node { fresh := m; return &fresh })
		w.AddClient(sim.Go(func(p *sim.Proc) {
			callMailer[bool](p, ops.Submit{ID: "n1"})
			p.Sleep(think)
		}))
	}
}

func audited(script ...faults.Entry) Config {
	return Config{Net: sim.NetConfig{Latency: sim.Fixed(time.Millisecond)}, Chaos: time.Second, Quiet: time.Minute, Settle: -1, Script: script,
		Judge: service.ExactlyOnce, Audit: sim.Go(func(p *sim.Proc) { callMailer[[]string](p, ops.Effects{Of: "letter"}) })}
}

var mailerCrash = faults.Entry{Fault: faults.Crash{Target: faults.On(sim.Server(1))}, At: sim.Time(10 * time.Millisecond)}

func attempts(o *Outcome) []history.Op {
	return slices.DeleteFunc(o.World.History(), func(op history.Op) bool { return !op.Audit })
}

func TestAuditIsRetriedWhileSomethingIsMissing(t *testing.T) {
	for _, c := range []struct {
		name     string
		mailer   mailer
		script   []faults.Entry
		attempts int
		finding  string
	}{
		{"prompt", mailer{copies: 1}, nil, 1, ""},
		{"slow", mailer{delay: 10 * time.Second, copies: 1}, nil, 7, ""},
		{"just in time", mailer{delay: 59900 * time.Millisecond, copies: 1}, nil, 10, ""},
		{"too slow", mailer{delay: 61 * time.Second, copies: 1}, nil, 10, "exactly-once (liveness) violated"},
		{"forgetful", mailer{delay: time.Second, copies: 1}, []faults.Entry{mailerCrash}, 10, "exactly-once (liveness) violated"},
		{"duplicate", mailer{copies: 2}, nil, 1, "exactly-once violated"},
		{"deaf", mailer{copies: 1, deaf: true}, nil, 9, "the audit has not succeeded 1m0.1s after it began: effects(letter): no reply"},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := Try(audited(c.script...), 1, mailing(c.mailer, 50*time.Millisecond))
			if got := len(attempts(o)); got != c.attempts || len(o.Findings) != min(len(c.finding), 1) || !strings.Contains(o.String(), c.finding) {
				t.Errorf("got %d attempts and %v, want %d and %q", got, o, c.attempts, c.finding)
			}
			if got := o.Result.Clients; len(got) != 2 || o.Result.Auditor != got[1] {
				t.Errorf("the clients are %v, and the auditor is %v", got, o.Result.Auditor)
			}
		})
	}
}

func TestAuditWaitsForFaultsAndClients(t *testing.T) {
	o := Try(audited(mailerCrash), 1, mailing(mailer{copies: 1}, 5*time.Second))
	if began := attempts(o)[0].InvokedAt; began < 5*time.Second || attempts(o)[0].Outcome != history.OK {
		t.Errorf("the first attempt is %v at %v, want a success after the client's end at 5s", attempts(o)[0], began)
	}
	o = Try(audited(), 1, mailing(mailer{copies: 1}, time.Hour))
	if f := o.Findings; len(f) != 1 || f[0].Property != run.AuditProperty || f[0].Verdict != checker.Unknown {
		t.Errorf("with a client that never ends: got %v, want an inconclusive audit", f)
	}
}

// The letter would have been sent in time, had the other violation not ended the audit.
func TestAuditCutShortMissesNothing(t *testing.T) {
	cfg := audited()
	cfg.Judge = Judges(service.ExactlyOnce, func([]history.Op) ([]checker.Result, error) {
		return []checker.Result{{Property: "other", Verdict: checker.Violated}}, nil
	})
	if f := Try(cfg, 1, mailing(mailer{delay: time.Second, copies: 1}, 0)).Findings; len(f) != 1 || f[0].Property != "other" {
		t.Errorf("got %v, want only the other violation", f)
	}
}

func TestAuditThatNeverEnds(t *testing.T) {
	cfg := audited()
	cfg.Judge, cfg.Audit = nil, sim.Go(func(p *sim.Proc) { p.Recv() })
	contains(t, Try(cfg, 1, mailing(mailer{}, 0)).Report(), "The audit never succeeds", "1m0s after it began: it is still running")
}

func TestAuditDoesNotHideAnEmptyPass(t *testing.T) {
	cut := faults.Entry{Fault: faults.Partition{Groups: [][]sim.NodeID{{sim.Server(1)}, {sim.Client(1)}}}}
	o := Try(audited(cut), 1, mailing(mailer{copies: 1}, 0))
	if o.Failed() || attempts(o)[0].Outcome != history.OK {
		t.Fatalf("got %v with the audit %v, want a pass", o, attempts(o))
	}
	contains(t, fmt.Sprint(o.Result.Coverage.Remarks()), "no operation succeeded")
}

func TestReportsUseNames(t *testing.T) {
	o := Try(audited(mailerCrash), 1, mailing(mailer{delay: time.Second, copies: 1}, 50*time.Millisecond))
	report := o.report(true)
	contains(t, report, "mailer crashes", "audit effects(letter) does not list", "crash: {target: mailer}", "n1 is mailer, c2 is audit", `submit("n1")`) // the id is the user's text
	for _, old := range []string{"n1 crashes", "via n1", "c2 effects", `"mailer"`} {
		if strings.Contains(report, old) {
			t.Errorf("%q is in:\n%s", old, report)
		}
	}
}

func TestPlansAcceptNames(t *testing.T) {
	build := mailing(mailer{}, 0)
	r := newRunner(t, audited(), func(_ testing.TB, w *sim.World) { build(w) })
	for target, want := range map[string]string{"mailer": "crash: {target: n1} at 0s", "n1": "crash: {target: n1} at 0s", "[mailer]": "crash: {target: n1} at 0s",
		"postman": "the named nodes are mailer"} {
		text := fmt.Sprintf("version: 1\nscenario: %s\nseed: 1\nfaults:\n  - crash: {target: %s}\n    at: 0s\n", r.site.scenario(), target)
		plan, err := r.decode(t, "plan.yaml", []byte(text))
		contains(t, fmt.Sprint(plan.Faults, err), want)
	}
}

func TestUnfitNames(t *testing.T) {
	for name, want := range map[string]string{"": "a name has", "Orders": "a name has", "my db": "a name has", "a b-": "a name has", "1st": "a name has", "db.": "a name has",
		"n2": "reserved", "localhost": "reserved", "db": "n1 has that name already", "db-1.internal": "<nil>", "n": "<nil>", "audit": "<nil>"} {
		_, err := Replay(Config{}, faults.Plan{Version: faults.Version}, func(w *sim.World) {
			for _, name := range []string{"db", name} {
				w.AddNamedServer(name, func() sim.Node { return &mailer{} })
			}
		})
		contains(t, fmt.Sprint(err), want)
	}
}

// Without the client's letter, the audit would fail without any fault.
func TestShrinkingKeepsTheWorkThatAnAuditExpects(t *testing.T) {
	cfg := audited(mailerCrash)
	cfg.Judge, cfg.Faults = nil, faults.Model{Kinds: []faults.Kind{"crash"}, MaxDown: 1}
	cfg.Audit = sim.Go(func(p *sim.Proc) {
		sent, _ := sim.Call[[]string](p, sim.Server(1), ops.Effects{Of: "letter"}, 100*time.Millisecond)
		if len(sent) == 0 {
			panic("no letter was sent")
		}
	})
	build := mailing(mailer{delay: 50 * time.Millisecond, copies: 1}, 100*time.Millisecond)
	found, err := reduce.Reduce(subjectOf(cfg, build), Try(cfg, 1, build).Result, "panic", reduce.Options{Budget: 20_000})
	if err != nil || len(found.Plan.Faults) != 1 || len(found.Plan.Quotas) > 0 {
		t.Errorf("got the faults %v, the quotas %v and the error %v; want only the crash", found.Plan.Faults, found.Plan.Quotas, err)
	}
}
