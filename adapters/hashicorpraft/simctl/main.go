// Simctl is distsim's command with the scenario hashicorp-raft.
package main

import (
	"os"

	"distsim/adapters/hashicorpraft"
	"distsim/cmd/simctl/cli"
)

func main() { os.Exit(cli.Main(hashicorpraft.Scenario())) }
