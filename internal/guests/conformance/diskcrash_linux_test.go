package conformance

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/sim"
	"distsim/sim/guest"
)

// afterCrashes lists the different outputs of the second script over some seeds.
func afterCrashes(t *testing.T, p guest.Program, seeds uint64, model sim.CrashModel, scripts ...string) string {
	seen := map[string]bool{}
	for seed := range seeds {
		m := newMachine(t, seed, p, scripts...)
		seen[m.run()+m.reboot(model)] = true
		m.Close()
	}
	return strings.Join(slices.Sorted(maps.Keys(seen)), " ")
}

func TestPagesOfAWriteSurviveInAnyOrder(t *testing.T) {
	got := afterCrashes(t, diskShell, 50, sim.KeepSectors, "write f; pages f o; fsync f; pages f N", "heads f")
	wantSame(t, "outcomes", got, "NNN NNo NoN Noo oNN oNo ooN ooo")
}

func TestAppendLeavesZerosUnlessItIsSafe(t *testing.T) {
	p := diskShell
	for _, want := range []string{`"a" "a\x00" "ab"`, `"a" "ab"`} {
		wantSame(t, "outcomes", afterCrashes(t, p, 16, sim.KeepSectors, "write f a; fsync f; append f b", "cat f"), want)
		p.SafeAppend = true
	}
}

func TestWhichSyncsOfAnotherFileSaveARename(t *testing.T) {
	const setup, saved, lost = "write log 0; write old x; sync; mv old new; ", `"x"`, "open new: no such file or directory"
	for script, want := range map[string]string{
		"fsync log":                   lost,
		"put log 1; fdatasync log":    lost,
		"dsync log 1":                 lost,
		"put log 1; fsync log":        saved,
		"osync log 1":                 saved,
		"append log 1; fdatasync log": saved,
		"write g; fdatasync g":        saved,
		"fdatasync /tmp":              saved,
	} {
		wantSame(t, script, afterCrashes(t, diskShell, 1, sim.LoseAll, setup+script, "cat new"), want)
	}
}

func TestStoresToALargeMappingOutliveTheProcess(t *testing.T) {
	const large = "write f; map f 2097152; "
	wantSame(t, "after a kill", afterCrashes(t, diskShell, 1, sim.KeepAll, large+"paint N; sleep 1h", "count f N"), "2097152")
	const script = large + "pages f o; fsync f; poke 0 N; poke 4096 N; poke 8192 o; sleep 1h"
	wantSame(t, "after a power loss", afterCrashes(t, diskShell, 16, sim.KeepSubset, script, "heads f"), "NNo Noo oNo ooo")
	wantSame(t, "after one that keeps nothing", afterCrashes(t, diskShell, 1, sim.LoseAll, script, "heads f"), "ooo")
}

func TestStoresOutliveAPanic(t *testing.T) {
	p := diskShell
	p.RestartOnPanic, p.Restart = true, time.Second
	for _, end := range []string{"panic", "fatal"} {
		for _, size := range []string{"1", "2097152"} {
			out := newMachine(t, 1, p, "write f; map f "+size+"; paint N; "+end, "count f N; sleep 1h").run()
			wantSame(t, "the stores after "+end, out, size)
		}
	}
}

// The store comes between two writes, so no kill leaves the second write without it, or it without the first.
func TestKillWithinAStepKeepsStoresInOrder(t *testing.T) {
	for _, size := range []string{"1", "2097152"} {
		for effect := 1; effect <= 2; effect++ {
			m := newMachine(t, 1, diskShell, "write f; write log; map f "+size+"; sleep 1s; append log a; poke 0 N; append log b; sleep 1h", "cat log; count f N")
			m.StrikeAt(sim.Strike{On: sim.Identity{Subject: sim.OfTimer, Node: m.id, Name: "guest.timer", K: 1}, Node: m.id, Effect: effect, Model: sim.KeepAll}, nil)
			m.run()
			wantSame(t, "the node is up", m.Up(m.id), false)
			wantSame(t, "the files", m.reboot(sim.KeepAll), `"ab"; 1`)
		}
	}
}

func TestOldWritesBecomeDurable(t *testing.T) {
	p := diskShell
	p.MaxUnsynced = 25_000
	const script = "write f; sync; grow f 10000; grow f 10000; grow f 10000; grow f 10000"
	wantSame(t, "with a limit", afterCrashes(t, p, 1, sim.LoseAll, script, "size f"), "20000")
	wantSame(t, "by default", afterCrashes(t, diskShell, 1, sim.LoseAll, script, "size f"), "0")
}

func TestFilesHaveALimit(t *testing.T) {
	p := diskShell
	p.MaxDisk = 100_000
	m := newMachine(t, 1, p, "write a; fill a 60000; fill a 60000; rm a; write b; fill b 60000; resize b 0; far b x; reserve b; say fits; "+
		"sleep 11s; write c; fill c 60000; fill b 40000")
	wantSame(t, "output", m.run(), "fits")
	m.RunUntil(sim.Time(time.Minute))
	if got, want := fmt.Sprint(m.Violations()), `the files of n1 have outgrown Program.MaxDisk, 100000 bytes ("c" has 61440)`; !strings.Contains(got, want) {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestLargeFileOfAProgramArrivesWhole(t *testing.T) {
	p := diskShell
	p.Files = map[string]string{"/f": strings.Repeat("a", 300_000) + strings.Repeat("b", 400_000)}
	wantSame(t, "the counts", newMachine(t, 1, p, "count f a; count f b").run(), "300000; 400000")
}
