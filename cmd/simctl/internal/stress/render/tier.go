package render

import (
	"fmt"
	"io"

	"distsim/cmd/simctl/internal/stress"
	"distsim/internal/text/escape"
)

// showTierOrStalls says what has shaped a run, beside its seed.
func showTierOrStalls(out io.Writer, e *stress.Example) {
	if e.Tier == stress.TierNative {
		fmt.Fprintf(out, "  tier: %s\n", stress.NativeLimits)
		return
	}
	fmt.Fprintf(out, "  stalls: %s\n", escape.Line(stallsOf(e)))
}
