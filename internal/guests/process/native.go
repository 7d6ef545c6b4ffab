package process

import (
	"errors"
	"time"

	"distsim/internal/guests/bootcache"
	"distsim/internal/guests/tracer"
)

// A Native describes one incarnation of a native program.
type Native struct {
	Args   []string // begins with the path of the program in the node's tree
	Env    []string // all of it
	Mounts []tracer.Mount
	Seed   uint64
	Limit  time.Duration // of the CPU time for which a thread computes without waiting; negative: none

	// See tracer.Config.
	Layer      map[string]bool
	ExactPaths bool
	Dir        string
	Beside     []string
	Health     tracer.Health
	Image      *tracer.Image
	Volumes    []tracer.Volume
	Memory     []string
	ReadOnly   []string
	Folders    []string
	Tracks     bool
	Cache      bootcache.Cache
	Records    tracer.Recording
	Prelude    *tracer.Prelude
}

// Unsupported says why a platform cannot run native programs, and what to do. It matches [errors.ErrUnsupported].
type Unsupported string

func (u Unsupported) Error() string { return string(u) }
func (Unsupported) Unwrap() error   { return errors.ErrUnsupported }

const otherPlatform Unsupported = "native programs run only on linux/amd64; run the test on such a machine, or in a virtual one"
