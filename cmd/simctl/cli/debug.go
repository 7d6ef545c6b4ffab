package cli

import (
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"distsim/internal/delve"
	"distsim/scenarios"
	"distsim/sim"
	"distsim/sim/run/triage"
)

// debugCommand runs a plan file under Delve, up to a record. from is the plan that a go test was found by, if
// any. The command is "" for record 0, and for a simctl that cannot be compiled again, such as a zoo build.
func (a *app) debugCommand(s *scenarios.Scenario, from, file string, record uint64) string {
	full, err := filepath.Abs(file)
	if record == 0 || err != nil {
		return ""
	}
	if name, isTest := strings.CutPrefix(s.Name, goTestPrefix); isTest {
		at := testName.FindStringIndex(name)[0]
		command := delve.Test(name[:at], name[at+1:], full, record)
		if dir := packageAbove(from); dir != "" { // simctl may be outside that module
			return delve.In(dir, command)
		}
		return command
	}
	if pkg, ok := strings.CutPrefix(a.name, "go run "); ok && quoted(pkg) == pkg {
		return delve.Scenario(pkg, asPath(file), record)
	}
	if dirs := buildFolder(); dirs != nil {
		return delve.In(dirs[0], delve.Scenario(".", full, record))
	}
	return ""
}

// debugExplained is the command for an explained run, if a file has its plan: the one that was written, or
// the one that was read if shrinking has not changed its run, whose trace hash is given.
func (a *app) debugExplained(f *triage.Failure, read *planFile, hash uint64, written *outFile) string {
	file := read.path
	switch {
	case written != nil && written.through == nil:
		file = written.path
	case file == "" || f.Small.Hash != hash:
		return ""
	}
	return a.debugCommand(read.scenario, read.path, file, delve.Explained(f.Small, f.Why))
}

// breakpoint reads --break; nil if it is not given.
func (a *app) breakpoint(cmd *cobra.Command, record string, s *scenarios.Scenario) (*sim.Breakpoint, error) {
	if !cmd.Flags().Changed("break") {
		return nil, nil
	}
	n, err := delve.ParseRecord(record)
	switch {
	case err != nil:
		err = fmt.Errorf("want a record number such as 126: %w", err)
	case s.Elsewhere != nil:
		err = errors.New("a go test runs in another process; debug the test itself, with SIM_PLAN and SIM_BREAK")
	default:
		err = delve.Attached()
	}
	if err != nil {
		return nil, in("--break", err)
	}
	return &sim.Breakpoint{Record: n}, nil
}
