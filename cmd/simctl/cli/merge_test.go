package cli_test

import (
	"strings"
	"testing"
)

func TestMergeOfShardsWithExpectedViolations(t *testing.T) {
	in := fixtureIn(t, t.TempDir())
	for file, hunt := range map[string]string{
		"odd": "flaky --shard 1/2", "even": "flaky --shard 2/2", "shorter": "flaky --shard 2/2 --set asks=2", "never": "never --shard 1/1",
	} {
		in.write(file, in.run(strings.Fields("hunt --seeds 1-8 --json "+hunt)...).stdout)
	}
	for _, c := range []struct {
		files string
		code  int
		text  string
	}{
		{"even odd", 0, "FAIL (expected), violations in 1 of 8 seeds"},
		{"even", 3, "there is no report of shard 1/2"},
		{"never", 1, "FAIL (unexpected pass)"},
		{"odd shorter", 2, "another hunt"},
		{"odd never", 2, "another hunt"},
	} {
		if r := in.run(strings.Fields("merge " + c.files)...); r.code != c.code || !strings.Contains(r.stdout+r.stderr, c.text) {
			t.Errorf("%s: exit %d, want %d and %q\n%s%s", c.files, r.code, c.code, c.text, r.stdout, r.stderr)
		}
	}
}
