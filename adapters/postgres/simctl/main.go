// Simctl is distsim's command with the scenarios of PostgreSQL.
package main

import (
	"os"

	"distsim/adapters/postgres"
	"distsim/cmd/simctl/cli"
)

func main() { os.Exit(cli.Main(postgres.TwoPhase(), postgres.Isolation())) }
