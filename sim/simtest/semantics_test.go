package simtest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/semanticstest"
	"distsim/internal/semantics"
	"distsim/sim"
	"distsim/sim/history/ops"
)

func seedUnder(version int, seed uint64) faults.Plan {
	return faults.Plan{Version: faults.Version, Semantics: version, Seed: seed}
}

func TestRuleLateEffects(t *testing.T) {
	build := mailing(mailer{copies: 1, again: 30 * time.Second}, 0)
	semanticstest.Sides(t, semantics.LateEffects, false, true, func(version int) bool {
		return strings.Contains(mustReplay(t, settling(), seedUnder(version, 1), build).String(), "has a duplicate letter")
	})
}

func TestLateWorkPassesUnderAnySemantics(t *testing.T) {
	cfg := audited()
	cfg.Quiet = 0
	build := mailing(mailer{copies: 1, delay: 5 * time.Minute}, 0)
	if o := mustReplay(t, cfg, seedUnder(semantics.First, 1), build); o.Failed() {
		t.Errorf("got %v, want a pass", o)
	}
}

// The first attempt finds a duplicate.
func TestRuleAuditGoesOn(t *testing.T) {
	semanticstest.Sides(t, semantics.AuditGoesOn, 1, 2, func(version int) int {
		return len(attempts(mustReplay(t, settling(), seedUnder(version, 1), mailing(mailer{copies: 2}, 0))))
	})
}

// The audit's letter is acknowledged, and never sent.
func TestRuleAuditWork(t *testing.T) {
	cfg := audited()
	cfg.Audit = sim.Go(func(p *sim.Proc) {
		p.Invoke(p.NextOp(), ops.Submit{ID: "lost"}).OK(true)
		callMailer[[]string](p, ops.Effects{Of: "letter"})
	})
	semanticstest.Sides(t, semantics.AuditWork, false, true, func(version int) bool {
		o := mustReplay(t, cfg, seedUnder(version, 1), mailing(mailer{copies: 1}, 0))
		return strings.Contains(o.String(), `"lost" was acknowledged but has no letter`)
	})
}

func TestRuleCoprimePeriodsOfWaiting(t *testing.T) {
	build := mailing(mailer{copies: 1, ticks: 100 * time.Millisecond}, 0)
	semanticstest.Sides(t, semantics.CoprimePeriods, "[2 10]", "[2 9]", func(version int) string {
		var waited []uint64
		for seed := uint64(1); seed <= 10; seed++ {
			if len(attempts(mustReplay(t, settling(), seedUnder(version, seed), build))) > 1 {
				waited = append(waited, seed)
			}
		}
		return fmt.Sprint(waited)
	})
}

func TestAnOldPlanNamesTheChecksThatItLacks(t *testing.T) {
	build := mailing(mailer{copies: 1}, 0)
	for version, want := range map[int]string{
		semantics.LateEffects.Before(): "late effects; work that the audit submits",
		semantics.AuditWork.Before():   "work that the audit submits",
		semantics.AuditWork.Since():    "",
	} {
		lacking := mustReplay(t, settling(), seedUnder(version, 1), build).Result.Coverage.Lacking
		if got, _, _ := strings.Cut(lacking, "."); got != want {
			t.Errorf("semantics %d lack %q, want %q", version, lacking, want)
		}
	}
}
