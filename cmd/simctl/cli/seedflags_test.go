package cli_test

import (
	"strings"
	"testing"
)

func TestSeedsAreACountOrAList(t *testing.T) {
	for args, want := range map[string]string{
		"hunt calm --seeds 5":                         "no violations in seeds 1-5\n",
		"hunt calm --seed 5":                          "no violations in seed 5\n",
		"hunt calm --seeds 5-5":                       "no violations in seed 5\n",
		"hunt broken --seeds 6,8-9,20":                "no violations in seeds 6,8-9,20\n", // multiples of 7 fail
		"hunt broken --seeds 6,14,20-21 --keep-going": "2 seeds fail this way: 14, 21\n",
	} {
		if r := on(t, strings.Fields(args)...); !strings.Contains(r.stdout, want) {
			t.Errorf("%s: want %q in\n%s%s", args, want, r.stdout, r.stderr)
		}
	}
	if r := simctl(t, "weaken", "raft", "--seeds", "1,900", "--only", "smaller-quorum", "--json"); !strings.Contains(r.stdout, `"ran": 2,`) {
		t.Errorf("weaken: want two seeds in\n%s%s", r.stdout, r.stderr)
	}
}

func TestBadLimitsOfSeedsAreRefused(t *testing.T) {
	for args, want := range map[string]string{
		"hunt raft --seed 1 --seeds 2":      "omit --seeds",
		"test --seed 1 --seeds 2":           "omit --seeds",
		"weaken raft --seed 1 --seeds 2":    "omit --seeds",
		"maelstrom test --seed 1 --seeds 2": "omit --seeds",
		"hunt raft --seeds 1,3 --shard 1/2": "--seeds is a list",
		"hunt raft --seed 1-2":              "not a seed",
		"hunt raft --cpu-time 0s":           "want a positive duration",
		"stress --cpu-time -1s":             "want a positive duration",
	} {
		if r := simctl(t, strings.Fields(args)...); r.code != 2 || !strings.Contains(r.stderr, want) {
			t.Errorf("%s: exit %d and %q, want 2 and %q", args, r.code, r.stderr, want)
		}
	}
}
