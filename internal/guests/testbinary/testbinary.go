// Package testbinary runs the existing tests of a package as a guest, for simctl stress. Its function takes
// an internal type, and is not part of the API.
package testbinary

import (
	"time"

	"distsim/internal/guests/build"
	"distsim/internal/guests/disk"
	"distsim/internal/guests/host"
	"distsim/internal/guests/modules"
	"distsim/internal/guests/process"
	"distsim/internal/guests/suite"
	"distsim/sim"
)

const switchCost = 2 * time.Microsecond // at most; on average about what a real switch and a few statements take

// Build compiles the tests of a package.
func Build(t suite.Target) (suite.Binary, error) {
	exe, err := build.Build(build.Target{Dir: t.Dir, Package: t.Package, Test: true, Tags: t.Tags, Overlay: t.Overlay, DWARF: t.DWARF, Race: t.Race, Atomics: true, Leaks: true})
	if err != nil {
		return nil, err
	}
	limit := host.DefaultLimit(t.Race)
	return func(p suite.Process) func() sim.Node { return node(exe, p, limit) }, nil
}

func node(exe *build.Executable, p suite.Process, limit time.Duration) func() sim.Node {
	if p.Attach != nil {
		limit = -1
	}
	return host.New(host.Spec{
		Name: p.Name, Digest: exe.Digest, Limit: limit, Secrets: p.Secrets,
		Expand:  func(text string, _ host.Incarnation) string { return text },
		Disk:    disk.Options{Dirs: p.Dirs},
		Modules: &modules.Tree{Folders: p.Modules, Tested: p.Module},
		Alone: &host.Alone{
			Dir: p.Dir, Timeout: p.Timeout, SwitchCost: switchCost, ErrorMark: suite.ErrorMark, Late: p.Late, After: p.After, Step: p.Step,
			Meter: p.Meter, Servers: p.Servers, Statement: p.Statement,
			Sites: p.Sites, Summary: p.Summary, Observed: p.Observed, ObservedDetail: p.ObservedDetail,
		},
		Start: func(in host.Incarnation) host.Process {
			return process.New(process.Command{
				Executable: exe.File, Emulator: exe.Emulator, Seed: in.Seed, Limit: limit, Attach: p.Attach,
				Args: append([]string{p.Name}, p.Args...), Env: p.Env, CPUTime: p.CPUTime,
			})
		},
	})
}
