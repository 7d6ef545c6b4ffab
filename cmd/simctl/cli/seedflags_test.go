package cli_test

import (
	"strings"
	"testing"
)

func TestOneSeedAndACountAreToldApart(t *testing.T) {
	const hint = "--seeds 1-500 runs 500 seeds"
	for args, want := range map[string]bool{"--seeds 500": true, "--seed 500": false, "--seeds 500-500": false} {
		r := simctl(t, strings.Fields("hunt raft "+args)...)
		headline, _, _ := strings.Cut(r.stdout, "\n")
		if r.code != 0 || !strings.Contains(headline, "no violations in seed 500") || strings.Contains(headline, hint) != want {
			t.Errorf("%s: exit %d and %q; want a pass, and the hint: %v", args, r.code, headline, want)
		}
	}
	if r := simctl(t, "hunt", "raft", "--seeds", "500", "--json"); !strings.Contains(r.stderr, hint) {
		t.Errorf("with --json, the notes lack the hint: %s", r.stderr)
	}
}

func TestBadLimitsOfSeedsAreRefused(t *testing.T) {
	for args, want := range map[string]string{
		"hunt raft --seed 1 --seeds 2":      "omit --seeds",
		"test --seed 1 --seeds 2":           "omit --seeds",
		"weaken raft --seed 1 --seeds 2":    "omit --seeds",
		"maelstrom test --seed 1 --seeds 2": "omit --seeds",
		"hunt raft --seed 1-2":              "not a seed",
		"hunt raft --cpu-time 0s":           "want a positive duration",
		"stress --cpu-time -1s":             "want a positive duration",
	} {
		if r := simctl(t, strings.Fields(args)...); r.code != 2 || !strings.Contains(r.stderr, want) {
			t.Errorf("%s: exit %d and %q, want 2 and %q", args, r.code, r.stderr, want)
		}
	}
}
