package cli

import (
	"os"
	"strings"
	"testing"

	"distsim/internal/hunt/engine"
	"distsim/internal/resources/hanglimit"
)

func TestContainerCommandNamesSources(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, name := range []string{"echo", "main.go"} {
		if err := os.WriteFile(name, nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for _, c := range []struct{ bin, args, want string }{
		{".", "-w echo --bin .", "-w echo --bin ."},
		{"main.go", "--bin main.go", "--bin main.go"},
		{"echo", "-w echo --bin echo", "-w echo --bin ./FOLDER-OF-YOUR-PROGRAM"},
		{"..", "--bin=.. -w echo", "--bin=./FOLDER-OF-YOUR-PROGRAM -w echo"},
	} {
		got := containerCommand(strings.Fields(c.args), c.bin)
		if _, args, _ := strings.Cut(got, "' - "); strings.ReplaceAll(args, "'", "") != c.want {
			t.Errorf("%s: got %s, want it to end with %s", c.args, got, c.want)
		}
	}
}

func TestTheExplainedRunOfMaelstromHasTheVerdictOfTheTest(t *testing.T) {
	kinds := map[rune]engine.Failure{
		't': {Property: hanglimit.Property, Detail: "n0 hangs: " + hanglimit.Computed + "5s"},
		'x': {Property: "extra/definite-errors"},
		'v': {Property: "echoed"},
	}
	for _, c := range []struct {
		seeds        string // a letter for each: too slow, an extra check fails, or one of Maelstrom's
		strict, keep bool

		explained uint64
		exit      int
		reason    string
	}{
		{"xt", true, false, 1, 1, "seed 1 violates extra/definite-errors (Maelstrom's own checks hold)"},
		{"xt", false, false, 2, 2, overTime},
		{"tx", true, false, 1, 2, overTime},
		{"tx", true, true, 2, 1, "seed 2 violates extra/definite-errors (Maelstrom's own checks are undecided)"},
		{"txv", false, true, 3, 1, "seed 3 violates echoed"},
	} {
		rep := &engine.HuntReport{}
		for i, kind := range c.seeds {
			rep.Failures = append(rep.Failures, kinds[kind])
			rep.Failures[i].Seed = uint64(i + 1)
		}
		f, r := &maelstromFlags{strict: c.strict}, &maelstromReport{}
		f.hunt.keep = c.keep
		r.choose(rep, f)
		rep.Failures = f.counted(rep.Failures)
		if v, seed := r.verdict(rep), r.failures()[0].Seed; seed != c.explained || v.exit != c.exit || v.reason != c.reason {
			t.Errorf("%+v: explains seed %d, with the verdict %+v", c, seed, v)
		}
	}
}
