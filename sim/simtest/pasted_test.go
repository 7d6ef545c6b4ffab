package simtest

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"distsim/internal/dev/sweep"
)

// awkwardTest has a subtest whose name needs quoting, leaves its folder, and fails only with an input of some kilobytes.
const awkwardTest = `package store

import (
	"errors"
	"testing"

	"distsim/sim"
	"distsim/sim/simtest"
	"pgregory.net/rapid"
)

func TestAwkward(t *testing.T) {
	t.Run("it's (a+b) $HOME", func(t *testing.T) {
		t.Chdir(t.TempDir())
		input := rapid.Map(rapid.Uint64Range(1, 9), func(x uint64) (all []uint64) {
			for range 400 {
				x = x*6364136223846793005 + 1
				all = append(all, x)
			}
			return all
		})
		cfg := simtest.Config{Check: func(*sim.World) error { return errors.New("the planted failure") }}
		simtest.CheckWith(t, cfg, input, func(w *sim.World, _ []uint64) { w.AddServer(sim.Go(func(*sim.Proc) {})) })
	})
}
`

var printedCommand = regexp.MustCompile(`(?m)^ *(replay|browser|fixed|continue|explain|shrunk|history): +(.*)$`)

// The law: every command that a report prints can be pasted, and runs. So can those that such a command prints.
func TestSweepPrintedCommandsRun(t *testing.T) {
	sweep.Only(t)
	t.Parallel()
	app := newApp(t)
	app.write(t, "hasty")
	write(t, filepath.Join(app.dir, "store", "awkward_test.go"), awkwardTest)
	reports, _ := app.run(t, "SIM_SEEDS=22 go test -v -run 'Register$' ./store; go test -run Awkward ./store")
	todo, done, longest := printedCommand.FindAllStringSubmatch(reports, -1), map[string]bool{}, 0
	for ; len(todo) > 0; todo = todo[1:] {
		label, command := todo[0][1], todo[0][2]
		if done[command] {
			continue
		}
		done[command], longest = true, max(longest, len(command))
		want := regexp.MustCompile(`linearizable|the planted failure|still violates check`)
		switch label {
		case "browser": // it would serve until it is stopped, so only its arguments are tried
			command = strings.Replace(command, " serve ", " replay ", 1)
		case "history":
			command, want = command+" && cat history.html", regexp.MustCompile(`<html`)
		}
		output, _ := app.run(t, command)
		if !want.MatchString(output) {
			t.Errorf("%s: %.300s\nhas printed\n%s", label, command, output)
		}
		todo = append(todo, printedCommand.FindAllStringSubmatch(output, -1)...)
	}
	if len(done) < 8 || longest < 2000 {
		t.Errorf("the reports have %d commands of up to %d bytes, want at least 8 and one of 2,000:\n%s", len(done), longest, reports)
	}
}
