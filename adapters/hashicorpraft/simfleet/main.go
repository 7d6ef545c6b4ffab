// Simfleet hunts the scenario hashicorp-raft on many machines.
package main

import (
	"os"

	"distsim/adapters/hashicorpraft"
	"distsim/cmd/simfleet/fleet"
)

func main() { os.Exit(fleet.Main(hashicorpraft.Scenario())) }
