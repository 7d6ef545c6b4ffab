//go:build linux

package laws

import (
	"slices"
	"time"

	"distsim/sim/simtest"
)

// A setting changes the planner of a test, or adds faults. Every service gets it, unless it is listed as intolerant.
type setting struct {
	name  string
	apply func(simtest.Config) simtest.Config
}

var standard = setting{"standard", func(c simtest.Config) simtest.Config { return c }}

var settings = []setting{
	{"timed", func(c simtest.Config) simtest.Config {
		c.Faults.Scenes, c.Faults.Patterns = false, false
		return c
	}},
	{"scenes", func(c simtest.Config) simtest.Config {
		c.Faults.Patterns = false
		return c
	}},
	{"patterns", func(c simtest.Config) simtest.Config {
		c.Faults.OnlyPatterns = true
		return c
	}},
	{"client-crashes", simtest.Config.WithClientCrashes},
	{"dropped-connections", simtest.Config.WithDroppedConnections},
	{"clocks", func(c simtest.Config) simtest.Config { return c.WithClockSkew(10_000, 5*time.Second) }},
	{"disk-errors", withDiskErrors},
	{"posix", func(c simtest.Config) simtest.Config {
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
	return slices.DeleteFunc(slices.Clone(settings), func(x setting) bool { return slices.Contains(s.Intolerant, x.name) })
}
