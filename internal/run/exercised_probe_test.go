package run

import (
	"testing"

	"distsim/faults"
)

func TestOnlyASummaryWithFaultsBlamesThemForFailedProbes(t *testing.T) {
	for want, c := range map[string]Coverage{
		"3 (all ok), all runs of the probe": {Outcomes: &Outcomes{OK: 3}},
		"3 (2 ok, 1 unknown), all runs of the probe; distsim has ended the unknown ones early, as it does to measure a connection pool": {
			Outcomes: &Outcomes{OK: 2, Unknown: 1},
		},
		"3 (2 ok, 1 failed), all runs of the probe, which may fail while faults last": {
			Outcomes: &Outcomes{OK: 2, Failed: 1}, Faults: []faults.Tally{{Kind: "crash", Struck: 1}},
		},
	} {
		c.Operations, c.ProbeRuns = 3, 3
		if got := c.operations(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
