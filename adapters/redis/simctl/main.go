// Simctl is distsim's command with the scenarios of Redis.
package main

import (
	"os"

	"distsim/adapters/redis"
	"distsim/cmd/simctl/cli"
)

func main() { os.Exit(cli.Main(redis.Sentinel(), redis.Redlock())) }
