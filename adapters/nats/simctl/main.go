// Simctl is distsim's command with the scenario nats.
package main

import (
	"os"

	"distsim/adapters/nats"
	"distsim/cmd/simctl/cli"
)

func main() { os.Exit(cli.Main(nats.Scenario())) }
