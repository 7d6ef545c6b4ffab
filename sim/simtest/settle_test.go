package simtest

import (
	"errors"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/plan/planfile"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// settling is audited with the default wait for late effects.
func settling(script ...faults.Entry) Config {
	cfg := audited(script...)
	cfg.Settle = 0
	return cfg
}

// reread is a plan as a file keeps it.
func reread(t *testing.T, plan faults.Plan) faults.Plan {
	t.Helper()
	plan.Scenario = "test"
	data, err := planfile.Encode(plan)
	if err == nil {
		plan, err = planfile.Decode("plan.yaml", data)
	}
	if err != nil {
		t.Fatal(err)
	}
	return plan
}

func mustReplay(t *testing.T, cfg Config, plan faults.Plan, build func(*sim.World)) *Outcome {
	t.Helper()
	o, err := Replay(cfg, plan, build)
	if err != nil {
		t.Fatal(err)
	}
	return o
}

func summaryOf(o *Outcome) string { return strings.Join(o.Result.Coverage.Lines(), "\n") }

func TestLastAuditSeesALateDuplicate(t *testing.T) {
	build := mailing(mailer{copies: 1, again: 30 * time.Second}, 0)
	o := Try(settling(), 1, build)
	contains(t, o.String(), "has a duplicate letter")
	if again := mustReplay(t, audited(), reread(t, o.Plan), build); again.Hash() != o.Hash() {
		t.Errorf("the plan does not keep its wait: got %v, want %v", again, o)
	}
	old := o.Plan
	old.Semantics, old.Settle = 0, 0
	if o := mustReplay(t, settling(), old, build); o.Failed() || len(attempts(o)) != 1 {
		t.Errorf("a plan of the earlier semantics: got %v after %d audits, want a pass after one", o, len(attempts(o)))
	}
	short := settling()
	short.Settle = 20 * time.Second
	contains(t, summaryOf(Try(short, 1, build)), "the last audit waited 20s for late effects")
	contains(t, summaryOf(Try(settling(), 1, mailing(mailer{copies: 1}, 0))), "the last audit waited 1m0s for late effects")
}

func TestOnlySomeSeedsWaitWhereThatIsExpensive(t *testing.T) {
	build := mailing(mailer{copies: 1, again: 30 * time.Second, ticks: 100 * time.Millisecond}, 0)
	for settle, want := range map[time.Duration][]uint64{0: {2, 9}, time.Minute: {1, 2, 3, 4, 5, 6, 7, 8, 9, 10}} {
		cfg := settling()
		cfg.Settle = settle
		var failed []uint64
		var all run.Coverage
		for seed := uint64(1); seed <= 10; seed++ {
			o := Try(cfg, seed, build)
			all.Add(o.Result.Coverage)
			if o.Failed() {
				failed = append(failed, seed)
			}
		}
		if !slices.Equal(failed, want) {
			t.Errorf("with Settle %v seeds %v fail, want %v", settle, failed, want)
		}
		if settle == 0 {
			contains(t, strings.Join(all.Lines(), "\n"), "waited 1m0s for late effects in 2 of 10 runs", "Config.Settle")
		}
	}
}

func TestLastAuditFollowsTheRest(t *testing.T) {
	cfg := audited()
	cfg.AtRest = func(w *sim.World) error {
		if w.Now() < sim.Time(40*time.Second) {
			return errors.New("a letter may be sent again")
		}
		return nil
	}
	contains(t, Try(cfg, 1, mailing(mailer{copies: 1, again: 30 * time.Second}, 0)).String(), "has a duplicate letter")
	o := Try(cfg, 1, mailing(mailer{copies: 1}, 0))
	if o.Failed() || !slices.ContainsFunc(o.Result.Properties, func(p run.Property) bool { return p.Name == run.RestProperty }) {
		t.Errorf("the control: got %v with %v, want a pass that has checked the rest", o, o.Result.Properties)
	}
}

func TestWorkBetweenTwoLooksIsNoRest(t *testing.T) {
	for period, want := range map[time.Duration]string{500 * time.Millisecond: "comes-to-rest (liveness) violated", time.Minute: "PASS"} {
		open := false
		cfg := Config{Quiet: 10 * time.Second, AtRest: func(*sim.World) error {
			if open {
				return errors.New("a job is open")
			}
			return nil
		}}
		contains(t, Try(cfg, 1, func(w *sim.World) {
			open = false
			w.AddClient(sim.Go(func(*sim.Proc) {}))
			w.AddServer(sim.Go(func(p *sim.Proc) {
				for p.Sleep(100 * time.Millisecond); ; p.Sleep(period - time.Millisecond) {
					open = true
					p.Sleep(time.Millisecond)
					open = false
				}
			}))
		}).String(), want)
	}
}

func TestLateOrLost(t *testing.T) {
	late, lost := mailer{delay: 5 * time.Minute, copies: 1}, mailer{}
	patient := settling()
	patient.Quiet = 0

	o := Try(patient, 1, mailing(late, 0))
	contains(t, o.report(true), "PASS", "the audit passes only at 3", "set Config.Quiet")
	const bothTimes = "it is late, not lost: the time was up at "
	contains(t, Try(settling(), 1, mailing(late, 0)).String(), "(liveness) violated at 60.00", bothTimes+"60.00", "the audit passes at 3", "Config.Quiet")

	o = Try(patient, 1, mailing(lost, 0))
	contains(t, o.String(), "(liveness) violated at 10.00", "still so if the run goes on until 3610.")
	if end := o.World.Now(); end > sim.Time(11*time.Second) {
		t.Errorf("the failed run ends at %v, want it taken back to 10s", end)
	}
	if o := Try(settling(), 1, mailing(lost, 0)); !o.Failed() || strings.Contains(o.String(), "not lost") {
		t.Errorf("a lost letter with a deadline: got %v", o)
	}
	lost.ticks = time.Millisecond
	contains(t, Try(patient, 1, mailing(lost, 0)).String(), "where its limit of work ends it; Config.Quiet")
	late.copies = 2
	contains(t, Try(patient, 1, mailing(late, 0)).String(), "has a duplicate letter")
	contains(t, summaryOf(Try(patient, 1, mailing(mailer{copies: 1}, time.Minute))), "the clients end only at 60.002s")
}

func TestLateRest(t *testing.T) {
	cfg := Config{AtRest: func(w *sim.World) error {
		if w.Now() < sim.Time(time.Minute) {
			return errors.New("a session is open")
		}
		return nil
	}}
	build := mailing(mailer{}, 0)
	o := Try(cfg, 1, build)
	contains(t, o.String()+summaryOf(o), "PASS", "the system comes to rest only at 6")
	if again := mustReplay(t, cfg, reread(t, o.Plan), build); again.Failed() {
		t.Errorf("its plan: got %v, want a pass", again)
	}
	cfg.RestWithin = 20 * time.Second
	contains(t, Try(cfg, 1, build).String(), "violated at 20.000s", "the time was up at 20.000s", "comes to rest at 6", "Config.RestWithin")
}

func TestLateProbe(t *testing.T) {
	cfg := Config{Live: &Live{Servers: 1, Bound: time.Second, Probe: func(p *sim.Proc) {
		op := p.Invoke(p.NextOp(), "ask")
		p.Sleep(time.Minute)
		op.OK(true)
	}}}
	contains(t, Try(cfg, 1, mailing(mailer{}, 0)).String(), "progress (liveness) violated at 1.000s", "the operation completes at 60.000s")
}

// Without the crash the letter is only late, which a search that does not wait for it cannot tell.
func TestShrinkingKeepsALostLetterLost(t *testing.T) {
	cfg := settling(mailerCrash)
	cfg.Quiet, cfg.Faults = 0, faults.Model{Kinds: []faults.Kind{"crash"}, MaxDown: 1}
	build := mailing(mailer{delay: 10 * time.Minute, copies: 1, ticks: time.Second}, 50*time.Millisecond)
	o := Try(cfg, 1, build)
	found, err := reduce.Reduce(subjectOf(cfg, build), o.Result, "exactly-once", reduce.Options{Budget: 20_000})
	if err != nil || len(found.Plan.Faults) != 1 || !mustReplay(t, cfg, found.Plan, build).Failed() {
		t.Errorf("got the faults %v and %v, want the crash", found.Plan.Faults, err)
	}
}

func subjectOf(cfg Config, build func(*sim.World)) reduce.Subject {
	return reduce.Subject{Run: func(plan faults.Plan, opt run.Options) (*run.Result, error) {
		system, _, err := cfg.complete().system(plan, build)
		if err != nil {
			return nil, err
		}
		return system.Run(plan, opt)
	}}
}

func TestAViolationThatComesLateShrinks(t *testing.T) {
	cfg := settling(faults.Entry{Fault: faults.Pause{Target: faults.On(sim.Server(1))}, For: time.Millisecond})
	cfg.Quiet, cfg.Faults = 0, faults.Model{Kinds: []faults.Kind{"pause"}, MaxDown: 1}
	build := mailing(mailer{delay: 5 * time.Minute, copies: 2, ticks: time.Second}, 0)
	found, err := reduce.Reduce(subjectOf(cfg, build), Try(cfg, 1, build).Result, "exactly-once", reduce.Options{Budget: 20_000})
	if err != nil || len(found.Plan.Faults) != 0 {
		t.Errorf("got the faults %v and %v, want none", found.Plan.Faults, err)
	}
}

// The second client never ends, so the run goes on in vain, and is taken back.
func TestTimeThatIsTakenBackLeavesNoTrace(t *testing.T) {
	cfg := settling()
	cfg.Quiet = 0
	cfg.Check = func(w *sim.World) error {
		if sent := w.Node(sim.Server(1)).(*mailer).sent; len(sent) > 0 {
			return errors.New("a letter was sent before its time")
		}
		return nil
	}
	o := Try(cfg, 1, func(w *sim.World) {
		mailing(mailer{delay: time.Minute, copies: 1}, time.Minute)(w)
		w.AddClient(sim.Go(func(p *sim.Proc) { p.Recv() }))
	})
	if len(o.Findings) != 1 || o.Findings[0].Verdict != checker.Unknown {
		t.Errorf("got %v, want only an inconclusive audit", o.Findings)
	}
	if life := o.World.History()[0].Life; life.Ended && sim.Time(life.EndedAt) > o.World.Now() {
		t.Errorf("c1 ended at %v, after the end of the run at %v", life.EndedAt, o.World.Now())
	}
}

// The first letter is only late. The second is acknowledged, and never sent.
func TestLateLetterBesideALostOneIsNotCalledLost(t *testing.T) {
	cfg := settling()
	cfg.Quiet = 0
	o := Try(cfg, 1, func(w *sim.World) {
		w.AddServer(func() sim.Node { return &mailer{delay: 10 * time.Minute, copies: 1} })
		w.AddClient(sim.Go(func(p *sim.Proc) {
			callMailer[bool](p, ops.Submit{ID: "late"})
			p.Invoke(p.NextOp(), ops.Submit{ID: "lost"}).OK(true)
		}))
	})
	if len(o.Findings) != 1 || !regexp.MustCompile(`"late".*may only be late.*"lost"`).MatchString(o.Findings[0].Detail) {
		t.Errorf("got %v, want a note that names the lost letter", o.Findings)
	}
}
