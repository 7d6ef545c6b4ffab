// Simfleet hunts the scenarios of PostgreSQL on many machines.
package main

import (
	"os"

	"distsim/adapters/postgres"
	"distsim/cmd/simfleet/fleet"
)

func main() { os.Exit(fleet.Main(postgres.TwoPhase(), postgres.Isolation())) }
