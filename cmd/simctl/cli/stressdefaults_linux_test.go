//go:build amd64 || arm64

package cli_test

import (
	"regexp"
	"strings"
	"testing"

	"distsim/internal/dev/sweep"
)

func TestSweepStressHasDefaultsForALab(t *testing.T) {
	sweep.Only(t)
	check := func(args string, wantCode int, want string) []string {
		t.Helper()
		out, code := stressWith(t, "", args)
		m := regexp.MustCompile("(?s)" + want).FindStringSubmatch(out)
		if code != wantCode || m == nil {
			t.Fatalf("%s: exit code %d, want %d and %s in\n%s", args, code, wantCode, want, out)
		}
		return m
	}
	m := check("./course -run Applier", 0, `PASS, 1 of 1 test passed, 1 tolerated problem \(8 runs\) \(a course lab gets seeds 1-8.*replay: \S+ stress ([^\n]*)`)
	check(strings.ReplaceAll(m[1], "'", ""), 0, `stacks:.*\nnote: after the test: .* in a send .*\n2 runs in \S+ 1 for seeds, 1 to list tests\n`)
	check("./course --leaks on --seeds 1-9", 1, `1 of 2 tests failed, 1 leaked goroutines \(13 runs\)\n.*TestUnsolved: assertion.*TestLeavesApplier: leak`)
	check("./course --leaks on --json", 1, `"to": 8,.*"go_test": 0.*"only_leaks": true.*go test was not run`)
}
