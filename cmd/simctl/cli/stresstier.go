//go:build !js

package cli

import (
	"fmt"
	"slices"
	"strings"

	"distsim/cmd/simctl/internal/stress"
)

// guestFlags names the given flags that only a Go guest has, or is "".
func (f *stressFlags) guestFlags() string {
	var given []string
	for _, name := range guestOnlyFlags {
		if f.set.Changed(name) && (name != "server" || f.opt.Server != stress.NoServer) {
			given = append(given, "--"+name)
		}
	}
	return strings.Join(given, ", ")
}

var guestOnlyFlags = []string{"stall", "stall-at", "late", "leaks", "schedule", "prints", "debug", "with", "rpc", "server", "state", "html"}

// checkTier refuses the flags that a test in some tier cannot have.
func (f *stressFlags) checkTier(tier string) error {
	if given := f.guestFlags(); given != "" && tier == stress.TierNative {
		return fmt.Errorf("a test that runs as a native program (--tier native) lacks the features of a Go guest; omit %s", given)
	}
	return nil
}

// noteTier says which flags have not applied to all tests of a package.
func (f *stressFlags) noteTier(rep *stress.Report) {
	native := func(t stress.TestReport) bool { return t.Tier == stress.TierNative }
	if given := f.guestFlags(); given != "" && slices.ContainsFunc(rep.Tests, native) {
		fmt.Fprintf(f.notes, "note: %s had no effect on the tests of %s that ran as native programs\n", given, printable(rep.Package))
	}
}

// nativeReplay returns the arguments of a replay command for the native tier. Each flag that it drops has a value.
func nativeReplay(args []string) []string {
	const subject = 6 // stress PACKAGE --run PATTERN --seed N
	kept := slices.Concat(args[:subject], []string{"--tier", stress.TierNative})
	for i := subject; i < len(args); i++ {
		name, isFlag := strings.CutPrefix(args[i], "--")
		switch {
		case args[i] == "-args":
			return append(kept, args[i:]...)
		case isFlag && slices.Contains(guestOnlyFlags, name):
			i++
		default:
			kept = append(kept, args[i])
		}
	}
	return kept
}
