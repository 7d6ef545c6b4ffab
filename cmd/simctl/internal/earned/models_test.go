package earned

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"distsim/internal/dev/testlevel"
	"distsim/sim/simtest"
)

// fileFlaws are those after which a file has nothing to check. A file knows of no restart, and check says nothing about races.
func (o object) fileFlaws() []flaw {
	return slices.DeleteFunc(o.flaws(), func(f flaw) bool {
		needsNoRead := o.revealed || o.isLock
		return !slices.Contains([]flaw{correct, refusesAll, refusesWrites, refusesReads, readsFirst}, f) || f == refusesReads && needsNoRead
	})
}

func TestNoUselessFilePassesAModel(t *testing.T) {
	testlevel.Costly(t)
	all := models()
	for _, name := range slices.Sorted(maps.Keys(all)) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			o, dir := all[name], t.TempDir()
			for _, f := range withoutExempt(name, o.fileFlaws()) {
				text, err := fileOf(simtest.Try(o.config(f, nil), 1, o.build(f)).Result.Operations)
				must(t, err)
				must(t, os.WriteFile(filepath.Join(dir, string(f)), []byte(text), 0o644))
				want, word := 3, ": INCONCLUSIVE"
				if f == correct {
					want, word = 0, ": PASS"
				}
				if out, code := simctl(t, dir, nil, "check", "--model", name, string(f)); code != want || !strings.Contains(out, word) {
					t.Errorf("%s: exit %d, want %d\n%s", f, code, want, out)
				}
			}
		})
	}
}
