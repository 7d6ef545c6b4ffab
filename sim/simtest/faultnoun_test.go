package simtest

import (
	"testing"

	"distsim/sim"
)

func TestATerminateIsNamedAfterItsSignal(t *testing.T) {
	for want, f := range map[string]sim.Struck{
		"SIGTERM":    {Kind: "terminate", Words: "n1 is sent SIGTERM"},
		"SIGINT":     {Kind: "terminate", Words: "n1 and n2 are sent SIGINT"},
		"disk stall": {Kind: "disk_stall", Words: "the disk of n1 stalls"},
	} {
		if got := faultNoun(f); got != want {
			t.Errorf("%q is called %q, want %q", f.Words, got, want)
		}
	}
}
