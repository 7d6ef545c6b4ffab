package fleet

import (
	"runtime"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"distsim/cmd/simctl/cli"
	"distsim/cmd/simfleet/internal/broker"
	"distsim/scenarios"
)

// fleet is one invocation.
type fleet struct {
	cli.Kit
	scenarios []*scenarios.Scenario

	server       broker.Server
	store, build string
	broker       *broker.Broker // nil until a command connects
	alone        bool           // the server is in this process

	test      string // PACKAGE.TEST; "": none
	testBuild string // what it adds to the name of the build
}

// Main runs the command that os.Args asks for, and returns its exit code.
func Main(all ...*scenarios.Scenario) int {
	runtime.MemProfileRate = 0 // the server links the profiler in, which would slow down every run
	f := &fleet{scenarios: all}
	code := cli.Extend("simfleet", f.commands, all...)
	if f.broker != nil {
		f.broker.Close()
	}
	return code
}

// commands keeps those of simctl that look into a find: they are best run by the build that found it.
func (f *fleet) commands(root *cobra.Command, kit cli.Kit) {
	f.Kit = kit
	for _, c := range slices.Clone(root.Commands()) {
		c.Example = strings.ReplaceAll(c.Example, "  simctl ", "  simfleet ")
		if !slices.Contains([]string{"list", "replay", "shrink", "explain", "version"}, c.Name()) {
			root.RemoveCommand(c)
		}
	}
	root.AddCommand(f.hunt(), f.resume(), f.results(), f.worker(), f.status(), f.stop(), f.forget())
	root.Long = `simfleet hunts for failing seeds on many machines, over NATS JetStream. It gives
the same result as 'simctl hunt', even if workers or servers fail meanwhile.

Exit status:
  0    expected result
  1    unexpected result, a non-deterministic seed, or seeds that kill workers
  2    bad usage or input, or the server fails
  3    inconclusive: a checker ran out of budget
  130  interrupted or stopped, after reporting what was covered`
	root.Example = `  simfleet hunt raft --for 10m                    on this machine, without a server
  simfleet worker --nats nats://hub               on every machine
  simfleet hunt raft --for 1h --nats nats://hub   on all of them`
}
