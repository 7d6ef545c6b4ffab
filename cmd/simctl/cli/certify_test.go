package cli_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// The same passing plan is certified or not, depending only on the counts that it records.
func TestFixedTrustsOnlyDistinctCounts(t *testing.T) {
	for _, c := range []struct {
		near string
		exit int
		says string
	}{
		{"{broken: 50, of: 100, distinct: true}", 0, "a chance below 1 in 1,000"},
		{"{broken: 50, of: 100, distinct: true}", 0, "small.yaml --for 5m\n"},
		{"{broken: 50, of: 100}", 3, "from an earlier version"},
		{"{broken: 1, of: 100, distinct: true}", 3, "too few perturbed plans failed"},
	} {
		file := filepath.Join(t.TempDir(), "small.yaml")
		plan := "version: 1\nscenario: calm\nseed: 1\nfaults: []\nexpect: {properties: {answered: violated}, near: " + c.near + "}\n"
		if err := os.WriteFile(file, []byte(plan), 0o644); err != nil {
			t.Fatal(err)
		}
		if r := on(t, "fixed", file); r.code != c.exit || !strings.Contains(r.stdout, c.says) {
			t.Errorf("near: %s: got %+v, want exit %d and %q", c.near, r, c.exit, c.says)
		}
	}
}
