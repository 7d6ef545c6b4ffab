package cli

import (
	"os"
	"slices"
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

// The headline, the explained run and the exit status all follow from these failures.
func TestTheFailuresThatDecideAMaelstromTest(t *testing.T) {
	kinds := map[rune]engine.Failure{
		't': {Property: hanglimit.Property, Detail: "n0 hangs: " + hanglimit.Computed + "5s"},
		'x': {Property: "extra/definite-errors"},
		'v': {Property: "echoed"},
	}
	for _, c := range []struct {
		seeds        string // a letter for each: too slow, an extra check fails, or one of Maelstrom's
		strict, keep bool
		want         []uint64
	}{
		{"xt", true, false, []uint64{1}},
		{"xt", false, false, []uint64{2}},
		{"tx", true, false, []uint64{1}},
		{"tx", true, true, []uint64{2}},
		{"txv", false, true, []uint64{3}},
		{"tt", true, true, []uint64{1, 2}},
	} {
		var all []engine.Failure
		for i, kind := range c.seeds {
			all = append(all, kinds[kind])
			all[i].Seed = uint64(i + 1)
		}
		f := maelstromFlags{strict: c.strict}
		f.hunt.keep = c.keep
		var got []uint64
		for _, x := range f.deciding(all) {
			got = append(got, x.Seed)
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%+v: got the seeds %v", c, got)
		}
	}
}
