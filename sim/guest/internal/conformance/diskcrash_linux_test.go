package conformance

import (
	"maps"
	"slices"
	"strings"
	"testing"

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
