package events

import (
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/nodes/events/accounts"
	"distsim/nodes/events/snapshot"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
)

// Accounts on the event store. Tellers decide on balances, crash, and go on from snapshots.

// sameAsReplay is the promise that a state restored from a snapshot is that of a full replay.
const sameAsReplay = "same-as-replay"

// esSnapshot keeps the version of each snapshot.
func esSnapshot() *engine.Scenario {
	s := restarted("es-snapshot", "snapshot plus later events equals full replay", snapshot.Numbers())
	s.Twin = "es-snapshot-naive"
	s.Declare = func(v engine.Values) engine.Declaration { return declareSnapshots(v, engine.Holds) }
	return kit.Marked(s, "snapshot without later events")
}

// esSnapshotNaive forgets it.
func esSnapshotNaive() *engine.Scenario {
	s := restarted("es-snapshot-naive", "snapshot without version: events apply twice", snapshot.Versionless[int]{Files: snapshot.Numbers()})
	s.Twin = "es-snapshot"
	s.Declare = func(v engine.Values) engine.Declaration {
		if v.Int("accounts")*v.Int("every") > 30 || v.Int("crashes") > 10 {
			return declareSnapshots(v, engine.Open) // a snapshot is rarely restored and then used
		}
		return declareSnapshots(v, engine.SometimesFails)
	}
	return s
}

// restarted has tellers that go on from snapshots.
func restarted(name, shows string, snapshots snapshot.Keeper[int]) *engine.Scenario {
	s := tellers(name, shows, func(b *engine.Build, t accounts.Teller) {
		t.Snapshots, t.Every = snapshots, int64(b.Values.Int("every"))
		for range b.Values.Int("clients") + 1 {
			b.World.AddClient(t.Node)
		}
	},
		engine.Param{Name: "clients", Default: "2", Min: 1, Max: 99, Help: "tellers, in addition to one that crashes"},
		engine.Param{Name: "every", Default: "3", Min: 1, Max: 1000, Help: "events between two snapshots of an account"},
		crashesParam())
	s.Script = crashProcess(faults.Moment{Of: sim.Syncing})
	return s
}

// tellers is a scenario of tellers, which add adds.
func tellers(name, shows string, add func(*engine.Build, accounts.Teller), params ...engine.Param) *engine.Scenario {
	s := business(name, shows, append(params, engine.Param{Name: "accounts", Default: "4", Min: 1, Max: 1000, Help: "accounts that the tellers share"})...)
	s.Build = func(b *engine.Build) {
		addEventServers(b)
		add(b, accounts.Teller{Accounts: b.Values.Int("accounts"), Think: sim.Uniform(0, 600*time.Millisecond), Until: projectsUntil})
	}
	s.Judge = func(_ engine.Values, w *sim.World) ([]checker.Result, error) {
		store, err := judgeStore(w)
		return []checker.Result{judgeBalances(w.History()), store}, err
	}
	return s
}

func declareSnapshots(v engine.Values, same engine.Promise) engine.Declaration {
	d := declareReadModel(v, engine.Holds)
	d.Properties = []engine.Declared{{Property: sameAsReplay, Promise: same}, {Property: kit.Linearizable, Promise: engine.Holds}}
	return d
}
