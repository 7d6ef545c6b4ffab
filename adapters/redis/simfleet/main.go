// Simfleet hunts the scenarios of Redis on many machines.
package main

import (
	"os"

	"distsim/adapters/redis"
	"distsim/cmd/simfleet/fleet"
)

func main() { os.Exit(fleet.Main(redis.Sentinel(), redis.Redlock())) }
