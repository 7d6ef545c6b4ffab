// Simfleet hunts the scenario pebble on many machines.
package main

import (
	"os"

	"distsim/adapters/pebble"
	"distsim/cmd/simfleet/fleet"
)

func main() { os.Exit(fleet.Main(pebble.Scenario())) }
