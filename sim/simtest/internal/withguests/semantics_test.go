//go:build linux && (amd64 || arm64)

package withguests

import (
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/checker/service"
	"distsim/faults"
	"distsim/internal/dev/semanticstest"
	"distsim/internal/run"
	"distsim/internal/semantics"
	"distsim/sim"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

// tryUnder runs a seed under a version of the semantics.
func tryUnder(t *testing.T, version int, cfg simtest.Config, seed uint64, build func(*sim.World)) *simtest.Outcome {
	t.Helper()
	o, err := simtest.Replay(cfg, faults.Plan{Version: faults.Version, Semantics: version, Seed: seed}, build)
	if err != nil {
		t.Fatal(err)
	}
	return o
}

// needGuests skips a test where Node would panic.
func needGuests(t *testing.T) {
	t.Helper()
	replay(t, simtest.Config{}, backends())
}

func TestRulesOfStarts(t *testing.T) {
	needGuests(t)
	supervised := backend
	supervised.Restart = 10 * time.Second
	findings := func(step string, list ...faults.Entry) func(int) string {
		system := stuckSystem(sim.Go(func(p *sim.Proc) { p.Sleep(6 * time.Second) }), supervised.Node(step))
		system.Settle = time.Minute
		return func(version int) (headlines string) {
			plan := faults.Plan{Version: faults.Version, Semantics: version, Seed: 1, Faults: append([]faults.Entry{}, list...)}
			r, err := system.Run(plan, run.Options{Property: run.StartsProperty})
			if err != nil {
				t.Fatal(err)
			}
			for _, f := range r.Findings {
				headlines += f.Property + ": " + f.Headline
			}
			return headlines
		}
	}
	const cannotStart = "starts: n1 cannot start"
	semanticstest.Sides(t, semantics.CrashLoops, "", cannotStart, findings("dies 1ms"))
	semanticstest.Sides(t, semantics.LateExits, "", cannotStart, findings("dies 20s", crashOf(1, sim.KeepAll)))
	semanticstest.Sides(t, semantics.ListensAgain, "", "starts: n1 does not serve again", findings("recovers 1000h", crashOf(1, sim.KeepAll)))
}

func TestRulesOfTheFirstBoot(t *testing.T) {
	needGuests(t)
	successes := func(seed uint64) func(int) int {
		return func(version int) int {
			return tryUnder(t, version, simtest.Config{}, seed, backends([]string{"sleep 2s"})).Result.History.OK
		}
	}
	semanticstest.Sides(t, semantics.AwaitPorts, 0, 10, successes(1))

	// The clients of seed 7 do not wait. The next such seed is one period later.
	semanticstest.Sides(t, semantics.CoprimePeriods, 0, 10, successes(7+8))
	semanticstest.Sides(t, semantics.CoprimePeriods, 10, 0, successes(7+11))
}

// Each millisecond of a loop without pauses takes the work 3,000.
func TestRuleRetryLoops(t *testing.T) {
	needGuests(t)
	semanticstest.Sides(t, semantics.RetryLoops, false, true, func(version int) bool {
		o := tryUnder(t, version, simtest.Config{Script: []faults.Entry{}}, 1, func(w *sim.World) {
			w.AddServer(poller.Node("1h", "1h"))
			w.AddClient(spinner.Node("4", "200ms"))
		})
		return o.Result.GuestWork < 500_000
	})
}

func standardWith(kind faults.Kind) simtest.Config {
	cfg := simtest.Standard()
	cfg.Faults.Kinds = []faults.Kind{kind}
	return cfg
}

func TestRuleBootBudgetAgesServers(t *testing.T) {
	needGuests(t)
	const aged = 5
	semanticstest.Sides(t, semantics.BootBudget, 0, 65*time.Second, func(version int) time.Duration {
		o := tryUnder(t, version, standardWith("delay"), aged, backends(nil))
		return o.World.History()[0].InvokedAt.Truncate(time.Second)
	})
}

// The client ends at once, and its letter appears half a minute later.
func TestRuleFaultsAfterClients(t *testing.T) {
	needGuests(t)
	const sentAt = 30 * time.Second
	cfg := standardWith("delay")
	cfg.Judge = service.ExactlyOnce
	cfg.Audit = sim.Go(func(p *sim.Proc) {
		var sent []string
		if p.Elapsed() > sentAt {
			sent = []string{"a"}
		}
		p.Invoke(p.NextOp(), ops.Effects{Of: "letter"}).OK(sent)
	})
	semanticstest.Sides(t, semantics.FaultsAfterClients, false, true, func(version int) bool {
		o := tryUnder(t, version, cfg, 1, func(w *sim.World) {
			w.AddServer(backend.Node())
			w.AddClient(sim.Go(func(p *sim.Proc) { p.Invoke(p.NextOp(), ops.Submit{ID: "a"}).OK(true) }))
		})
		text, _ := o.Plan.Param("fault_phase")
		length, err := time.ParseDuration(text)
		if err != nil {
			t.Fatal(err)
		}
		return length > sentAt
	})
}

func TestRuleSpareFirstOperation(t *testing.T) {
	needGuests(t)
	const seed = 6 // it aims a crash at the first request
	build := func(w *sim.World) {
		w.AddServer(journal.Node("0"))
		w.AddClient(visitor.Node("n1", "n1", "n1"))
	}
	semanticstest.Sides(t, semantics.SpareFirstOperation, true, false, func(version int) bool {
		o := tryUnder(t, version, standardWith("crash"), seed, build)
		returned := sim.Time(o.World.History()[0].ReturnedAt)
		return slices.ContainsFunc(o.Plan.Faults, func(e faults.Entry) bool { return e.At < returned })
	})
}

// The checks run the client again after each outage.
func TestRuleRecoveryChecks(t *testing.T) {
	const withEpisodes = 4
	test := gated(t, false, nil)
	semanticstest.Sides(t, semantics.RecoveryChecks, false, true, func(version int) bool {
		r := runPlan(t, test, faults.Plan{Version: faults.Version, Semantics: version, Seed: withEpisodes})
		return r.World.Incarnation(sim.Client(1)) > 1
	})
}

// The audit ends after 40 minutes, and idle time is expensive. A second server has a timer at that time, or much later.
func TestExtraTimeLastsForKnownTimers(t *testing.T) {
	needGuests(t)
	costly := nativeWorker(t).Node("costly")
	audit := sim.Go(func(p *sim.Proc) { p.Sleep(40 * time.Minute) })
	seesTheEnd := func(timer string) func(int) bool {
		sleeper := poller.Node(timer, timer)
		system := run.System{Chaos: time.Second, Quiet: time.Second, Settle: -1, Audit: audit, Build: func(s *run.Setup) {
			s.World.AddServer(costly)
			s.World.AddServer(sleeper)
		}}
		return func(version int) bool {
			r, err := system.Run(faults.Plan{Version: faults.Version, Semantics: version, Seed: 1, Faults: []faults.Entry{}}, run.Options{})
			if err != nil {
				t.Fatal(err)
			}
			return slices.ContainsFunc(r.Findings, func(f run.Finding) bool { return strings.Contains(f.Detail, "it is late, not lost") })
		}
	}
	for timer, want := range map[string]bool{"100h": false, "40m": true} {
		semanticstest.Always(t, want, seesTheEnd(timer))
	}
}
