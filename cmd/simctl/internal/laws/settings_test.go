//go:build linux

package laws

import (
	"slices"
	"time"

	"distsim/sim/simtest"
)

// A setting changes the planner of a test, or adds faults. Every service gets it, unless it is listed as intolerant.
type setting struct {
	name   string
	inGate string // the one service that has it in the gate
	apply  func(simtest.Config) simtest.Config
}

var standard = setting{"standard", "", func(c simtest.Config) simtest.Config { return c }}

var allSettings = []setting{
	{"timed", "workload", func(c simtest.Config) simtest.Config {
		c.Faults.Scenes, c.Faults.Patterns = false, false
		return c
	}},
	{"scenes", "orders", func(c simtest.Config) simtest.Config {
		c.Faults.Patterns = false
		return c
	}},
	{"patterns", "jobs", func(c simtest.Config) simtest.Config {
		c.Faults.OnlyPatterns = true
		return c
	}},
	{"client-crashes", "replica", simtest.Config.WithClientCrashes},
	{"dropped-connections", "journal", simtest.Config.WithDroppedConnections},
	{"clocks", "queued", func(c simtest.Config) simtest.Config { return c.WithClockSkew(10_000, 5*time.Second) }},
	{"disk-errors", "pastes", withDiskErrors},
	{"posix", "tiers", func(c simtest.Config) simtest.Config {
		c.FileSystem = "posix"
		return c
	}},
}

func withDiskErrors(c simtest.Config) simtest.Config {
	c = c.Without("sync_fail", "disk_full", "read_error")
	c.Faults.Kinds = append(c.Faults.Kinds, "sync_fail", "disk_full", "read_error")
	return c
}

// tolerated lists the settings that a service must survive.
func (s *subject) tolerated() []setting {
	return slices.DeleteFunc(slices.Clone(allSettings), func(x setting) bool { return slices.Contains(s.Intolerant, x.name) })
}
