// Simfleet hunts the scenarios of distsim on many machines.
package main

import (
	"os"

	"distsim/cmd/simfleet/fleet"
	"distsim/scenarios"
)

func main() { os.Exit(fleet.Main(scenarios.All()...)) }
