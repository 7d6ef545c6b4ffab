package render

import (
	"fmt"
	"strings"
	"time"

	"distsim/cmd/simctl/internal/stress"
	"distsim/internal/text/english"
)

// AllRuns is "102 runs in 1.5s: 100 for seeds, 1 to list tests, 1 to count lines".
func AllRuns(rep *stress.Report, took time.Duration) string {
	f := rep.Further
	parts := []string{english.Thousands(rep.Runs) + " for seeds"}
	add := func(runs uint64, purpose string) {
		if runs > 0 {
			parts = append(parts, english.Thousands(runs)+" "+purpose)
		}
	}
	add(f.List, "to list tests")
	add(f.CountLines, "to count lines")
	add(f.Prints, "to stall at prints")
	add(f.Probe, "to probe")
	add(f.Shrink, "to shrink")
	add(f.Confirm, "to confirm")
	add(f.GoTest, "with go test")
	return fmt.Sprintf("%s in %v: %s", english.Amount(rep.Runs+f.Total(), "run"), took.Round(time.Millisecond), strings.Join(parts, ", "))
}
