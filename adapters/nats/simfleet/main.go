// Simfleet hunts the scenario nats on many machines.
package main

import (
	"os"

	"distsim/adapters/nats"
	"distsim/cmd/simfleet/fleet"
)

func main() { os.Exit(fleet.Main(nats.Scenario())) }
