package cli

import (
	"io"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"distsim/cmd/simctl/internal/subject"
	"distsim/sim/simtest"
)

// waysIn are the columns of the table of settings: go test, and commands of simctl.
var waysIn = []string{"go test", "test", "hunt", "stress", "maelstrom test"}

// A setting is a row of that table. A tilde stands for a backquote, and an empty cell for a way in that lacks the setting.
type setting struct {
	what  string
	cells [5]string
}

func inSimctl(cell string) [4]string { return [4]string{cell, cell, cell, cell} }

func row(what, goTest string, simctl [4]string) setting {
	return setting{what, [5]string{goTest, simctl[0], simctl[1], simctl[2], simctl[3]}}
}

var allSettings = []setting{
	row("one seed", "~SIM_SEED=7~", inSimctl("~--seed 7~")),
	row("many seeds", "~SIM_SEEDS=500~, ~Config.Seeds~", inSimctl("~--seeds 500~")),
	row("some seeds", "~SIM_SEEDS=8,9,19-20~", inSimctl("~--seeds 8,9,19-20~")),
	row("a limit in real time", "~SIM_TIME=10m~", inSimctl("~--for 10m~")),
	row("a limit in CPU time", "~SIM_CPU_TIME=10m~", inSimctl("~--cpu-time 10m~")),
	row("seeds in parallel", "[on all cores](#all-cores), or ~GOMAXPROCS=4~", inSimctl("~--jobs 4~")),
	row("after a failure", "stops, unless ~SIM_KEEP_GOING=1~",
		[4]string{"stops, unless ~--keep-going~", "stops, unless ~--keep-going~", "goes on, unless ~--failfast~", "stops, unless ~--keep-going~"}),
	row("shrinks", "unless ~SIM_SHRINK=0~", [4]string{"with ~--shrink~", "the first failure, unless ~--no-explain~; each cause with ~--shrink~", "always", "unless ~--no-explain~"}),
	row("known causes", "known.txt beside its plans, unless ~SIM_KNOWN=0~", [4]string{"known.txt beside its plans, or ~--known FILE~", "~--known FILE~", 3: "~--known FILE~"}),
	row("saved plans run first", "those in testdata/sim/TEST", [4]string{"those in testdata/sim/NAME, or ~--plans DIR~", "~--plans DIR~; with ~--test~, those of the test", 3: "~--plans DIR~"}),
	row("a share of the seeds", "~SIM_SHARD=2/4~", [4]string{"~--shard 2/4~", "~--shard 2/4~", 3: "~--shard 2/4~"}),
	row("the search limit of a checker", "~Config.Budget~", [4]string{"~--budget N~", "~--budget N~", 3: "~--budget N~"}),
	row("one run without faults", "~SIM_NO_FAULTS=1~", [4]string{"~--no-faults~"}),
	row("no crashes", `~Config.Without("crash")~`, [4]string{"~x-sim.faults: [-crash, -terminate, -kill_child]~", 3: "no kill in ~--nemesis~"}),
	row("crashes of clients", "~Config.WithClientCrashes~", [4]string{"~x-sim.crash_clients~"}),
	row("a bound for clocks", "~Config.WithClockSkew~", [4]string{"~x-sim.clock_skew~"}),
	row("the file system", "~Config.FileSystem~", [4]string{"~x-sim.file_system~"}),
	row("a server that is never stopped", "~Config.Protect~", [4]string{"~x-sim.protect~"}),
	row("the setup", "~Config.Setup~", [4]string{"a job that others wait for"}),
	row("the probe", "~Config.Probe~", [4]string{"~x-sim.role: probe~"}),
	row("the audit", "~Config.Audit~", [4]string{"~x-sim.role: audit~"}),
	row("the wait for late effects", "~Config.Settle~", [4]string{}),
	row("accept a [doubt](#doubts)", "~Config.Accept~", [4]string{"~x-sim.accept~, ~--accept NAME~", "~--accept NAME~", "~--accept NAME~", "~--accept NAME~"}),
	row("the recovery phase", "~Config.Quiet~", [4]string{"~x-sim.recovery~"}),
	row("the checker", "~Config.Judge~", [4]string{"~x-sim.check~", 3: "~--workload NAME~"}),
}

// settingsTable is for the manual.
func settingsTable() string {
	text := "| | ~go test~ | ~simctl " + strings.Join(waysIn[1:], "~ | ~") + "~ |\n|---|---|---|---|---|---|\n"
	for _, s := range allSettings {
		text += "| " + s.what + " | " + strings.Join(s.cells[:], " | ") + " |\n"
	}
	return strings.ReplaceAll(text, "~", "`")
}

func sourcesOf(t *testing.T, pattern string) (text string) {
	files, _ := filepath.Glob(pattern)
	for _, file := range files {
		data, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if !strings.HasSuffix(file, "_test.go") {
			text += string(data)
		}
	}
	return text
}

func commandOf(t *testing.T, wayIn string) *cobra.Command {
	a := &app{env: subject.Env{Program: "simctl"}, out: newResults(io.Discard, nil), err: io.Discard}
	cmd, _, err := a.root().Find(strings.Fields(wayIn))
	if err != nil {
		t.Fatal(err)
	}
	return cmd
}

var settingName = regexp.MustCompile(`~(--|SIM_|Config\.|x-sim\.)([\w-]+)`)

func TestTheTableOfSettingsHasOnlyRealOnes(t *testing.T) {
	variables, keys := sourcesOf(t, "../../../sim/simtest/env.go"), sourcesOf(t, "../internal/compose/project/*.go")
	config := reflect.TypeFor[simtest.Config]()
	exists := func(wayIn, kind, name string) bool {
		switch kind {
		case "--":
			return wayIn != "go test" && commandOf(t, wayIn).Flags().Lookup(name) != nil
		case "x-sim.":
			return wayIn == "test" && strings.Contains(keys, `"`+name+`"`)
		case "SIM_":
			return wayIn == "go test" && strings.Contains(variables, `"SIM_`+name+`"`)
		}
		_, field := config.FieldByName(name)
		_, method := config.MethodByName(name)
		return wayIn == "go test" && (field || method)
	}
	for _, s := range allSettings {
		for i, cell := range s.cells {
			for _, m := range settingName.FindAllStringSubmatch(cell, -1) {
				if !exists(waysIn[i], m[1], m[2]) {
					t.Errorf("%s: %s has no %s%s", s.what, waysIn[i], m[1], m[2])
				}
			}
		}
	}
}

// A flag of one command must be in the cell of every other command that has it.
func TestTheTableOfSettingsLeavesNoCommandOut(t *testing.T) {
	for _, s := range allSettings {
		for _, m := range settingName.FindAllStringSubmatch(strings.Join(s.cells[:], " "), -1) {
			for i, wayIn := range waysIn[1:] {
				if m[1] == "--" && commandOf(t, wayIn).Flags().Lookup(m[2]) != nil && !strings.Contains(s.cells[i+1], m[0]) {
					t.Errorf("%s: the cell of %s lacks its flag --%s", s.what, wayIn, m[2])
				}
			}
		}
	}
}
