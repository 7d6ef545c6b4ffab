package earned

import (
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"distsim/internal/checking/witness"
	"distsim/internal/testlevel"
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
			args := []string{"check", "--json", "--model", name}
			flaws := withoutExempt(name, o.fileFlaws())
			for _, f := range flaws {
				text, err := fileOf(simtest.Try(o.config(f, nil), 1, o.build(f)).Result.Operations)
				must(t, err)
				must(t, os.WriteFile(filepath.Join(dir, string(f)), []byte(text), 0o644))
				args = append(args, string(f))
			}
			out, _ := simctl(t, dir, nil, args...)
			var files []struct{ File, Verdict, Detail, Warning string }
			must(t, json.Unmarshal([]byte(out), &files))
			if len(files) != len(flaws) {
				t.Fatalf("want a verdict on each of %v:\n%s", flaws, out)
			}
			for _, c := range files {
				t.Run(c.File, func(t *testing.T) {
					clean := c.Verdict == "holds" && c.Warning == ""
					told := c.Verdict == "unknown" || c.Verdict == "holds" && strings.HasPrefix(c.Warning, witness.CouldNotFail)
					if isCorrect := flaw(c.File) == correct; isCorrect && !clean || !isCorrect && !told {
						t.Errorf("the verdict does not fit the file: %+v", c)
					}
				})
			}
		})
	}
}
