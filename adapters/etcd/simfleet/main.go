// Simfleet hunts the scenario etcd on many machines.
package main

import (
	"os"

	"distsim/adapters/etcd"
	"distsim/cmd/simfleet/fleet"
)

func main() { os.Exit(fleet.Main(etcd.Scenario())) }
