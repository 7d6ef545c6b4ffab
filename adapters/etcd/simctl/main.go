// Simctl is distsim's command with the scenario etcd.
package main

import (
	"os"

	"distsim/adapters/etcd"
	"distsim/cmd/simctl/cli"
)

func main() { os.Exit(cli.Main(etcd.Scenario())) }
