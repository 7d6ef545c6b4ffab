package fleet

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"distsim/cmd/internal/projects"
	"distsim/cmd/simfleet/internal/work"
	"distsim/internal/text/escape"
	"distsim/scenarios"
)

// withTest adds --test. A go test is only ever built because the command line names it, never because the server does.
func (f *fleet) withTest(cmd *cobra.Command, usage string) *cobra.Command {
	cmd.Flags().StringVar(&f.test, "test", "", usage)
	return cmd
}

// openTest makes the go test, if there is one, the only scenario of this process, and a part of its build.
// It comes before connect.
func (f *fleet) openTest(ctx context.Context, lanes int) error {
	if f.test == "" {
		return nil
	}
	test, err := f.GoTest(ctx, f.test, lanes)
	f.scenarios, f.testBuild = []*scenarios.Scenario{test.Scenario}, "-test-"+test.Digest
	return err
}

// workerProjects opens the Compose projects of a worker. One of a go test has none.
func (f *fleet) workerProjects() projects.Opener {
	if f.test == "" {
		return f.Projects()
	}
	return func(scenarios.Values) (*scenarios.Scenario, error) {
		return nil, errors.New("this worker runs only the go test " + f.test)
	}
}

// testOf is PACKAGE.TEST for the scenario of a go test, and otherwise "".
func testOf(scenario string) string {
	if test, ok := strings.CutPrefix(scenario, projects.TestPrefix); ok {
		return test
	}
	return ""
}

// checkTest fails unless --test names the go test of a hunt, or there is neither.
func (f *fleet) checkTest(h *work.Hunt) error {
	test := testOf(h.Scenario)
	if test == "" && f.test != "" {
		return fmt.Errorf("hunt %s is not of a go test; omit --test", h.ID)
	}
	if _, opened := scenarios.Find(f.scenarios, h.Scenario); test != "" && !opened {
		return fmt.Errorf("hunt %s is of a go test; run this command in a copy of its module, with --test %s", h.ID, escape.Line(test))
	}
	return nil
}

// resumeCommand continues a hunt.
func (f *fleet) resumeCommand(h *work.Hunt) string {
	if test := testOf(h.Scenario); test != "" {
		return f.again("resume", h.ID, "--test", test)
	}
	return f.again("resume", h.ID)
}
