// Simctl is distsim's command with the scenario storage.
package main

import (
	"os"

	"distsim/adapters/storage"
	"distsim/cmd/simctl/cli"
)

func main() { os.Exit(cli.Main(storage.Scenario())) }
