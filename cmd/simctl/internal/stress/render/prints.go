package render

import (
	"fmt"
	"io"

	"distsim/cmd/simctl/internal/stress"
)

// showPrints says so if adding a print can change a run.
func showPrints(out io.Writer, e *stress.Example) {
	switch {
	case e.Prints == stress.PrintsStall && e.Tier != stress.TierNative:
		fmt.Fprintln(out, "  prints: they are scheduling points here (--prints stall), so adding one can change the run")
	case e.PrintLimit:
		fmt.Fprintln(out, "  prints: the test printed so fast that they became scheduling points, so adding one can change the run")
	}
}

// Schedule says whether a replay has the schedule that its command names, if it names one.
func Schedule(out io.Writer, got, want string) {
	switch {
	case want == "":
	case got == want:
		fmt.Fprintln(out, "  schedule: the same as in the reported run")
	case got == "":
		fmt.Fprintln(out, "  schedule: unknown, as the run ended without reporting it")
	default:
		fmt.Fprintf(out, "  schedule: differs from the reported run (%s, not %s), so a pass does not show a fix; stress the test again\n", got, want)
		fmt.Fprintln(out, "    a print changes it if an argument or a String method uses a lock, a channel, an atomic or a random number")
	}
}
