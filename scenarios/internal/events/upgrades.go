package events

import (
	"time"

	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/nodes/events/accounts"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
)

// A rolling upgrade of the tellers, whose next build writes events in a new format.

// esUpgrade writes the old format until all tellers can read the new one.
func esUpgrade() *engine.Scenario {
	s := upgraded("es-upgrade", "a new event format, after all nodes upgrade", func(tellers int) int { return tellers })
	s.Twin = "es-upgrade-naive"
	s.Declare = func(v engine.Values) engine.Declaration { return declareUpgrade(v, engine.Holds) }
	return s
}

// esUpgradeNaive writes the new format at once.
func esUpgradeNaive() *engine.Scenario {
	s := upgraded("es-upgrade-naive", "a new event format that old builds misread", func(int) int { return 0 })
	s.Twin = "es-upgrade"
	s.Declare = func(v engine.Values) engine.Declaration {
		switch {
		case v.Int("clients") == 1:
			return declareUpgrade(v, engine.Holds)
		case v.Int("accounts") > 100:
			return declareUpgrade(v, engine.Open) // tellers rarely use the same account
		}
		return declareUpgrade(v, engine.SometimesFails)
	}
	return s
}

// upgraded has tellers whose next build waits for some of them.
func upgraded(name, shows string, waitsFor func(tellers int) int) *engine.Scenario {
	s := tellers(name, shows, func(b *engine.Build, t accounts.Teller) {
		n := b.Values.Int("clients")
		for range n {
			id := b.World.AddClient(t.Node)
			next := t
			next.Build = func() accounts.Build { return &accounts.Cents{Tellers: waitsFor(n)} }
			b.World.AddBuild(id, kit.NextBuild, next.Node)
		}
	}, engine.Param{Name: "clients", Default: "3", Min: 1, Max: 99, Help: "tellers"})
	s.Script = scripted(rollingUpgrade)
	return s
}

// rollingUpgrade upgrades one teller after the other.
func rollingUpgrade(v engine.Values, seed uint64) (plan []faults.Entry) {
	n := v.Int("clients")
	each := 4 * time.Second / time.Duration(n)
	for k := range n {
		at := time.Second + time.Duration(k)*each + kit.DrawnTime(seed, "upgrade at", k+1, 0, each/2)
		plan = append(plan, faults.Entry{Fault: faults.Upgrade{Target: faults.On(sim.Client(k + 1)), To: kit.NextBuild}, At: sim.Time(at), For: 100 * time.Millisecond})
	}
	return plan
}

// declareUpgrade has no upgrades back to the first build: it cannot read all events any more.
func declareUpgrade(v engine.Values, same engine.Promise) engine.Declaration {
	d := declareSnapshots(v, same)
	d.Model.Builds, d.Model.Clients = []string{kit.NextBuild}, v.Int("clients")
	d.Model.ClientKinds = []faults.Kind{"crash", "upgrade"}
	return d
}
