package cli_test

import (
	"strings"
	"testing"
)

func TestFailingRunIsRerunWithFreezeCheck(t *testing.T) {
	for args, want := range map[string]bool{
		"run meddler --seed 9": true, "replay meddler --seed 9": true, "explain meddler --seed 9": true,
		"run meddler --seed 1": false, "run broken --seed 7": false,
	} {
		r := on(t, strings.Fields(args)...)
		if got := strings.Contains(r.stderr, "found a message that was modified after it was sent"); got != want {
			t.Errorf("simctl %s: warns of a modified message: %v, want %v\n%s", args, got, want, r.stderr)
		}
	}
}
