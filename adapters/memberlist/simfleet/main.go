// Simfleet hunts the scenario memberlist on many machines.
package main

import (
	"os"

	"distsim/adapters/memberlist"
	"distsim/cmd/simfleet/fleet"
)

func main() { os.Exit(fleet.Main(memberlist.Scenario())) }
