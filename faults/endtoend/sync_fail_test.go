package faults_test

import (
	"testing"
	"time"

	"distsim/faults"
	"distsim/sim"
)

// unsaved is a server that cannot sync two records, and counts what is there after the crash.
func unsaved(left map[string]int) func() sim.Node {
	return func() sim.Node {
		return sim.NewProc(func(p *sim.Proc) {
			f := p.File("log")
			if p.Incarnation() > 1 {
				left[string(f.Bytes())]++
				return
			}
			f.Append([]byte("a"))
			f.Append([]byte("b"))
			p.SyncDir()
			p.Sleep(10 * time.Millisecond)
			if f.Sync() == nil {
				panic("the sync must fail")
			}
		})
	}
}

// What a failed sync covered is gone after a power loss or, with keeps: some, there from the first
// change on, whatever the crash model.
func TestWhatAFailedSyncLeaves(t *testing.T) {
	for _, keeps := range []string{"", faults.Some} {
		for _, model := range []sim.CrashModel{sim.LoseAll, sim.KeepPrefix, sim.TornTail, sim.KeepSubset} {
			left := map[string]int{}
			for seed := range uint64(60) {
				w := sim.New(sim.Config{Seed: seed})
				w.AddServer(unsaved(left))
				plan := []faults.Entry{
					{Fault: faults.SyncFail{PPM: 1_000_000, Storage: faults.Storage{Target: faults.On(n(1)), File: "log"}, Keeps: keeps}, At: 5 * ms},
					{Fault: faults.Crash{Target: faults.On(n(1)), Model: model}, At: 20 * ms, For: 10 * time.Millisecond},
				}
				if _, err := faults.Install(w, plan); err != nil {
					t.Fatal(err)
				}
				w.RunUntil(50 * ms)
				w.Close()
			}
			some := left[""] > 5 && left["a"] > 5 && left["ab"] > 5 && left[""]+left["a"]+left["ab"] == 60
			if keeps == "" && left[""] != 60 || keeps != "" && !some {
				t.Errorf("keeps: %q, %v: the log has %v", keeps, model, left)
			}
		}
	}
}

// Only a thorough model lets planners draw it.
func TestWhoDrawsFailedSyncsThatKeep(t *testing.T) {
	for _, thorough := range []bool{false, true} {
		m, kept := faults.Model{Kinds: []faults.Kind{"sync_fail"}, MaxDown: 3, Thorough: thorough}, 0
		for seed := range uint64(60) {
			w := sim.New(sim.Config{Seed: seed})
			w.AddServer(unsaved(nil))
			for _, e := range faults.Draw(m, w, time.Second) {
				if e.Fault.(faults.SyncFail).Keeps == faults.Some {
					kept++
				}
			}
			w.Close()
		}
		if kept > 0 != thorough {
			t.Errorf("thorough is %t, and %d failed syncs keep some", thorough, kept)
		}
	}
}

// Without a leader, a drawn fault for one strikes another server in a thorough model, and the plan
// says so.
func TestWithoutALeader(t *testing.T) {
	for _, thorough := range []bool{false, true} {
		m, planned, struck := faults.Model{Kinds: []faults.Kind{"isolate"}, Thorough: thorough}, 0, 0
		for seed := range uint64(60) {
			w := sim.New(sim.Config{Seed: seed})
			for range 3 {
				w.AddServer(unsaved(map[string]int{}))
			}
			for i := range 3 {
				w.DisturbDisk(n(i+1), sim.DiskRule{File: "log", SyncFail: 1_000_000})
			}
			in, err := faults.Install(w, faults.Draw(m, w, time.Second))
			if err != nil {
				t.Fatal(err)
			}
			w.RunUntil(2000 * ms)
			for _, tally := range in.Tally(faults.Model{}, func(sim.Time) bool { return false }) {
				planned, struck = planned+tally.Planned, struck+tally.Struck+tally.NoEffect
			}
			w.Close()
		}
		if planned == 0 || struck == planned != thorough {
			t.Errorf("thorough is %t: %d of %d faults strike", thorough, struck, planned)
		}
	}
}
