// Simctl is distsim's command with the scenario pebble.
package main

import (
	"os"

	"distsim/adapters/pebble"
	"distsim/cmd/simctl/cli"
)

func main() { os.Exit(cli.Main(pebble.Scenario())) }
