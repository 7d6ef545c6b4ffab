package conformance

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/sim"
)

// prepared is a machine that has saved d/f and "directory", and is about to run a script.
func prepared(t *testing.T, script, afterCrash string) *machine {
	const setup = "mkdir d; write d/f 0123; fsync d/f; write directory x; fsync directory; sleep 11s; "
	m := newMachine(t, 1, diskShell, setup+script, afterCrash)
	wantSame(t, "setup", m.run(), "")
	return m
}

func TestGuestObservesDiskRules(t *testing.T) {
	const always, full, eio = 1_000_000, ": no space left on device", ": input/output error"
	for _, c := range []struct {
		name               string
		rule               sim.DiskRule
		script             string
		during, afterCrash string // the output of the script, and then d/f
	}{
		{"full", sim.DiskRule{Full: true}, "far d/f x; write g x; mkdir e; reserve d/f; put d/f a; fsync d/f; rm directory",
			"write d/f" + full + "; open g" + full + "; mkdir e" + full + "; no space left on device", `"a123"`},
		{"full, one file", sim.DiskRule{Full: true, File: "/directory"}, "far directory x; append d/f x; fsync d/f", "write directory" + full, `"0123x"`},
		{"read error", sim.DiskRule{ReadError: true}, "cat d/f; cat /etc/nsswitch.conf", "read d/f" + eio + `; "hosts: files\n"`, `"0123"`},
		{"failed sync", sim.DiskRule{SyncFail: always, File: "d/f"}, "put d/f a; fsync d/f; fsync d/f; fsync d", "sync d/f" + eio + "; sync d/f" + eio, `"0123"`},
		{"failed sync of directories", sim.DiskRule{SyncFail: always, File: "directory"}, "rm d/f; fsync d; fsync directory", "sync d" + eio, `"0123"`},
		{"phantom", sim.DiskRule{Phantom: always}, "put d/f a; fsync d/f; cat d/f", `"a123"`, `"0123"`},
		{"misdirect", sim.DiskRule{Misdirect: always}, "put d/f a; fsync d/f; cat d/f", `"a123"`, `"012a"`},
		{"stall", sim.DiskRule{Stall: true}, "later alive; put d/f a; fsync d/f; say synced", "alive", `"0123"`},
	} {
		t.Run(c.name, func(t *testing.T) {
			m := prepared(t, c.script, "cat d/f")
			hit := false
			c.rule.Hit = &hit
			end := m.DisturbDisk(m.id, c.rule)
			wantSame(t, "output", m.run(), c.during)
			wantSame(t, "the rule has had an effect", hit, true)
			m.Crash(m.id, sim.LoseAll)
			end()
			wantSame(t, "after a crash", m.reboot(sim.LoseAll), c.afterCrash)
		})
	}
}

func TestFullDiskLacksBlocks(t *testing.T) {
	const full = ": no space left on device"
	for _, c := range []struct{ name, before, during, want string }{
		{"an append", "fill d/f 4000", "grow d/f 1000; size d/f", "96; write d/f" + full + "; 4096"},
		{"a write across a hole", "resize d/f 20000; at d/f 8192", "fill d/f 12000; at d/f 8193; at d/f 4096", "4096; write d/f" + full + "; write d/f" + full},
		{"ftruncate", "size d/f", "resize d/f 99999; size d/f", "99999"},
		{"space beyond the size", "reserve d/f", "grow d/f 9000; size d/f", "9004"},
		{"space in a hole", "resize d/f 20000; allocate d/f 8000", "allocate d/f 8192; fill d/f 9000; allocate d/f 8193", "8192; write d/f" + full + "; " + full[2:]},
		{"space that a truncation has freed", "allocate d/f 20000; resize d/f 5000", "fill d/f 9000", "8192; write d/f" + full},
		{"statfs", "free", "free; sleep 10s; free", "false"},
	} {
		m := prepared(t, c.before+"; sleep 10s; "+c.during, "")
		m.run()
		end := m.DisturbDisk(m.id, sim.DiskRule{Full: true})
		wantSame(t, c.name, m.run(), c.want)
		if end(); c.name == "statfs" {
			wantSame(t, "statfs after healing", m.run(), "true")
		}
	}
}

func TestPreallocatedSpaceSurvivesAPowerLoss(t *testing.T) {
	m := prepared(t, "allocate d/f 8192; fsync d/f", "fill d/f 9000")
	m.run()
	m.DisturbDisk(m.id, sim.DiskRule{Full: true})
	wantSame(t, "output", m.reboot(sim.LoseAll), "8192; write d/f: no space left on device")
}

func TestPagesAreEvictedAfterAFailedSync(t *testing.T) {
	const failed = "sync f: input/output error; "
	for _, c := range []struct{ before, after, want string }{
		{"", "cat f; sleep 1s; cat f", "NNN NNo Noo ooo"}, // at once, a second later, and in the next process
		{"map f 1; ", "sleep 1s; cat f", "NN No"},
	} {
		script := "write f o; " + c.before + "fsync f; sleep 11s; put f N; fsync f; " + c.after + "; sleep 1h"
		seen := map[string]bool{}
		for seed := range uint64(24) {
			m := newMachine(t, seed, diskShell, script, "cat f")
			m.run()
			m.DisturbDisk(m.id, sim.DiskRule{SyncFail: 1_000_000})
			seen[strings.NewReplacer(failed, "", `"`, "", "; ", "").Replace(m.run()+m.reboot(sim.KeepAll))] = true
			m.Close()
		}
		wantSame(t, script, strings.Join(slices.Sorted(maps.Keys(seen)), " "), c.want)
	}
}

func TestRuleThatBeginsWithinABatchSparesIt(t *testing.T) {
	m := prepared(t, "append d/f a; append d/f b; fsync d/f; far d/f c", "cat d/f")
	m.StrikeAt(sim.Strike{On: sim.Identity{Subject: sim.OfTimer, Node: m.id, Name: "guest.timer", K: 1}, Node: m.id, Effect: 2, Pause: true}, nil)
	wantSame(t, "paused", m.run() == "" && m.Paused(m.id), true)
	m.DisturbDisk(m.id, sim.DiskRule{Full: true})
	m.Resume(m.id)
	wantSame(t, "resumed", m.run(), "write d/f: no space left on device")
	wantSame(t, "after a crash", m.reboot(sim.LoseAll), `"0123ab"`)
}

func TestGuestObservesBitRot(t *testing.T) {
	m := prepared(t, "cat d/f", "cat d/f")
	m.FlipBit(m.id, "d/f", 8+2)
	wantSame(t, "running", m.run(), `"0523"`)
	wantSame(t, "after a crash", m.reboot(sim.LoseAll), `"0523"`)
}

func TestGuestObservesWipe(t *testing.T) {
	m := prepared(t, "sleep "+time.Hour.String(), "cat d/f; write /tmp/x y")
	m.Wipe(m.id)
	wantSame(t, "output", m.reboot(sim.LoseAll), "open d/f: no such file or directory")
}
