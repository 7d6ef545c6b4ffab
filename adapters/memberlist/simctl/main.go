// Simctl is distsim's command with the scenario memberlist.
package main

import (
	"os"

	"distsim/adapters/memberlist"
	"distsim/cmd/simctl/cli"
)

func main() { os.Exit(cli.Main(memberlist.Scenario())) }
