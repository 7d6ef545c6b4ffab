package cli

import (
	"os"

	"github.com/spf13/cobra"

	worker "distsim/cmd/simctl/internal/site/engine"
	"distsim/cmd/simctl/internal/subject"
	"distsim/internal/hunt/engine"
	"distsim/scenarios"
)

// answerBrowser is Main in a worker of the site.
func answerBrowser(all []*scenarios.Scenario) int {
	(&worker.Engine{Scenarios: all}).Work()
	return exitOK
}

// A browser has no signals and no commands.

func notify(chan<- os.Signal)          {}
func (*app) serve() *cobra.Command     { return nil }
func (*app) stress() *cobra.Command    { return nil }
func (*app) test() *cobra.Command      { return nil }
func (*app) merge() *cobra.Command     { return nil }
func (*app) try() *cobra.Command       { return nil }
func (*app) maelstrom() *cobra.Command { return nil }

func (*app) writeJUnit(*subject.Subject, *engine.HuntReport, verdict, *testReport, *huntFlags) error {
	return nil
}
