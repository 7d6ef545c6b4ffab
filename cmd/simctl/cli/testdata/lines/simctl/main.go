package main

import (
	"os"

	"distsim/cmd/simctl/cli"
	"example.com/app/counter"
)

func main() { os.Exit(cli.Main(counter.Scenario())) }
