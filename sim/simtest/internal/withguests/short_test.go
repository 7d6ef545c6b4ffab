//go:build linux && (amd64 || arm64)

package withguests

import (
	"slices"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/plan/schedule"
	"distsim/internal/plan/settings"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/simtest"
)

func isShort(plan faults.Plan) bool {
	length, _ := plan.Param(settings.LengthParam)
	return length == settings.Short
}

func TestShortRunsHaveFewFaultsAndReplay(t *testing.T) {
	needGuests(t)
	narrow := ofElectors().Protect(sim.Server(1))
	narrow.Faults.MaxDown, narrow.Faults.Most, narrow.Faults.MinDowntime = 1, 2*time.Second, 50*time.Millisecond
	var kinds []faults.Kind
	for i := range uint64(8) {
		cfg, most := ofElectors().WithClockSkew(0, time.Second), 4
		if i%4 == 0 {
			cfg, most = narrow, 6 // a restart of all is one crash of each
		}
		plan := passesAndReplays(t, cfg, schedule.LastPlainSeed+1+i, electors("none", allElectors...))
		if !isShort(plan) {
			continue
		}
		if len(plan.Faults) > most {
			t.Errorf("the short run of seed %d has the faults %v", plan.Seed, plan.Faults)
		}
		for _, e := range plan.Faults {
			kinds = append(kinds, e.Fault.Kind())
		}
	}
	for _, kind := range []faults.Kind{"crash", "partition", "hold", "clock_offset"} {
		if !slices.Contains(kinds, kind) {
			t.Errorf("the short runs have the faults %v, and no %s", kinds, kind)
		}
	}
}

// inquirer makes so many requests to n1.
var inquirer = guest.FuncWith(func(n int) {
	for range n {
		time.Sleep(100 * time.Millisecond)
		guest.Do("ask", func() (string, error) { return request("n1", "ask") })
	}
})

func TestOnlyLongRunsWaitForLateEffects(t *testing.T) {
	needGuests(t)
	cfg := simtest.Standard()
	cfg.Audit = inquirer(1).Node()
	run := func(seed uint64) faults.Plan {
		return simtest.Try(cfg, seed, func(w *sim.World) {
			w.AddServer(primary.Node())
			w.AddClient(inquirer(20).Node())
		}).Plan
	}
	var short, long uint64
	for seed := uint64(schedule.LastPlainSeed + 1); short == 0 || long == 0; seed++ {
		plan := run(seed)
		if isShort(plan) {
			short = seed
		} else {
			long = seed
		}
		if waited := plan.Settle > 0; waited == isShort(plan) || seed > schedule.LastPlainSeed+32 {
			t.Fatalf("seed %d has waited for %v; it is short: %t", seed, plan.Settle, isShort(plan))
		}
	}
	cfg.Settle = 3 * time.Second
	if plan := run(short); !isShort(plan) || plan.Settle != cfg.Settle {
		t.Errorf("with Config.Settle, seed %d has waited for %v; it is short: %t", short, plan.Settle, isShort(plan))
	}
}
