// Package bugswitch selects a bug at run time in the build that explaineval generates, which contains
// all known bugs. No checked-in protocol imports it.
//
// The state is global, so a process runs one world at a time.
package bugswitch

var (
	// Bug is the number of the selected bug, from 1.
	Bug int

	// Off runs the original code in place of the selected bug's.
	Off bool

	period  int
	reached bool
	running int
)

// On reports whether the code of a bug is to run in place of the original.
func On(bug int) bool {
	if bug != Bug {
		return false
	}
	reached = true
	return !Off
}

// Enter marks the start of a call of a patched function. Pass the result to [Exit].
func Enter() int {
	running++
	return period
}

// Exit marks the end of a call of a patched function.
func Exit(entered int) {
	if entered == period {
		running--
	}
}

// Take reports whether the selected bug's switch was reached since the last Take, and whether a patched
// function that was called since then has not returned.
func Take() (wasReached, suspended bool) {
	wasReached, suspended = reached, running > 0
	period, reached, running = period+1, false, 0
	return wasReached, suspended
}
