package projection

import (
	"fmt"
	"maps"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/nodes/events"
	"distsim/nodes/raft"
	"distsim/nodes/wal/record"
	"distsim/sim"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

// each counts every event by its data, which no other event has.
func each(e ops.Event) (string, int64) { return e.Data, 1 }

// crashing crashes servers, and clients too: the process is the third.
var crashing = simtest.Config{
	Seeds: 40,
	Net:   sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 5*time.Millisecond), Loss: 20_000, Duplicate: 20_000},
	Disk:  sim.DiskConfig{Sync: sim.Fixed(2 * time.Millisecond)},
	Faults: faults.Model{Kinds: []faults.Kind{"isolate", "crash"}, MaxDown: 1, Least: 100 * time.Millisecond, Most: 500 * time.Millisecond,
		ClientKinds: []faults.Kind{"crash"}, ClientMoments: []faults.Moment{{Of: sim.Syncing}, {Of: sim.Synced}}, Each: 8,
		CrashModels: []sim.CrashModel{sim.LoseAll, sim.KeepAll, sim.KeepPrefix, sim.TornTail}},
	Chaos: 3 * time.Second,
}

// projecting has two clients append and a process build a read model twice. The check is that each
// event before its checkpoint counts once, in both.
func projecting(model func() Model, seen func(w *sim.World, models map[string]Model)) (simtest.Config, func(*sim.World)) {
	cfg, models := crashing, map[string]Model{}
	cfg.Check = func(w *sim.World) error {
		if seen != nil {
			seen(w, models)
		}
		for _, name := range []string{first, rebuilt} {
			if m := models[name]; m != nil && !maps.Equal(m.Totals(), once(w, m.Next())) {
				return fmt.Errorf("%s counts %v up to position %d", name, m.Totals(), m.Next()-1)
			}
		}
		return simtest.ClientsDone(w)
	}
	return cfg, func(w *sim.World) {
		clear(models)
		for range 3 {
			w.AddServer(events.New(raft.Config{}))
		}
		for range 2 {
			w.AddClient(events.Client{Ops: 40, Streams: 2, Think: sim.Uniform(0, 100*time.Millisecond)}.Node)
		}
		w.AddClient(Process{Model: model, Until: 5 * time.Second, Rebuild: 1500 * time.Millisecond,
			Opened: func(name string, m Model) { models[name] = m }}.Node)
	}
}

// once is a total of 1 for each event before a position, from the servers' stores.
func once(w *sim.World, next int64) map[string]int64 {
	totals := map[string]int64{}
	for _, id := range w.Servers() {
		if s, ok := w.Node(id).(*events.Server); ok {
			for _, e := range s.Store().Read(ops.EventOp{Kind: ops.ReadAll, Limit: next - 1}).Events {
				if e.Position < next {
					totals[e.Data] = 1
				}
			}
		}
	}
	return totals
}

func TestEachEventCountsOnce(t *testing.T) {
	crashes, replaced, counted := 0, 0, 0
	cfg, build := projecting(New(each), func(w *sim.World, models map[string]Model) {
		crashes += int(w.Incarnation(sim.Client(3))) - 1
		replaced += w.Reached()["read model replaced"]
		counted += len(models[first].Totals())
	})
	simtest.Run(t, cfg, func(_ *testing.T, w *sim.World) { build(w) })
	t.Logf("%d events, %d crashes of the process, %d models replaced", counted, crashes, replaced)
	if counted == 0 || crashes == 0 || replaced == 0 {
		t.Error("the sweep is too calm")
	}
}

// Stored apart, the checkpoint or the effect is behind after a crash.
func TestStoredApartEventsCountTwiceOrNever(t *testing.T) {
	for _, late := range []Part{Checkpoint, Effect} {
		cfg, build := projecting(NewApart(each, late, 200*time.Millisecond), nil)
		found := 0
		for seed := uint64(1); seed <= 20; seed++ {
			if o := simtest.Try(cfg, seed, build); o.Failed() && strings.Contains(o.Findings[0].Detail, "counts") {
				found++
			}
		}
		t.Logf("late %v: %d of 20 seeds miscount", late, found)
		if found == 0 {
			t.Errorf("late %v: no seed miscounts", late)
		}
	}
}

func TestAGapIsRefused(t *testing.T) {
	defer func() {
		if got, want := fmt.Sprint(recover()), `projection: 3:s1@3 "c" does not follow position 1`; got != want {
			t.Errorf("%s, want %s", got, want)
		}
	}()
	s := newSums(each)
	s.add([]ops.Event{{Position: 1, Stream: "s1", Version: 1, Data: "a"}, {Position: 3, Stream: "s1", Version: 3, Data: "c"}})
}

// Changes may be negative, and are read as they were written.
func TestChangesAreReadAsWritten(t *testing.T) {
	balance := func(e ops.Event) (string, int64) { return e.Stream, 5 - 10*e.Version }
	before, after := newSums(balance), newSums(balance)
	added := before.add([]ops.Event{{Position: 1, Stream: "a", Version: 1}, {Position: 2, Stream: "b", Version: 1}, {Position: 3, Stream: "a", Version: 2}})
	b := before.appendChanges(nil, added)
	d := record.Decode(b)
	if err := after.replayChanges(&d); err != nil || fmt.Sprint(after.totals) != "map[a:-20 b:-5]" || !maps.Equal(before.totals, after.totals) {
		t.Errorf("%v: %v, read as %v", err, before.totals, after.totals)
	}
	if d := record.Decode(b[:len(b)-1]); after.replayChanges(&d) == nil {
		t.Error("an incomplete record was read")
	}
}
