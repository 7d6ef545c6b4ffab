package testbinary

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"distsim/internal/guests/build"
	"distsim/internal/guests/container"
	"distsim/internal/guests/host"
	"distsim/internal/guests/mounts"
	"distsim/internal/guests/process"
	"distsim/internal/guests/suite"
	"distsim/internal/guests/tracer"
	"distsim/sim"
)

// CanRunNative says why this machine cannot run native programs, or returns nil.
func CanRunNative() error { return process.CanTrace() }

// BuildNative compiles the tests of a package and their peers as native programs. Of a suite.Process, the result uses only
// Args, Env and Timeout. A timeout or a panic is an exit, whose output [Crash] reads.
func BuildNative(t suite.NativeTarget) (suite.Binary, error) {
	file, err := build.Native(build.Target{Dir: t.Dir, Package: t.Package, Test: true, Tags: t.Tags, Race: t.Race}, t.Name)
	if err != nil {
		return nil, err
	}
	files, err := nativeFiles(t)
	if err != nil {
		return nil, err
	}
	tree, err := mounts.Resolve(mounts.Request{Dir: t.WorkDir, Program: file, Extra: mounts.Extra{Files: files}})
	if err != nil {
		return nil, err
	}
	tree.WorkDir = t.WorkDir
	writable := map[string]bool{}
	for _, dir := range t.Modules {
		writable[dir] = true
	}
	return func(p suite.Process) func() sim.Node {
		options := container.Options{Hostname: "c1", Folders: []string{"/root", "/var/tmp"}, Settings: container.Settings{Layer: writable, Secrets: p.Secrets}}
		spec := host.Spec{Name: t.Name, Limit: host.DefaultLimit(t.Race), Container: &options}
		args := slices.Concat([]string{"-test.timeout=" + p.Timeout.String()}, p.Args)
		return host.New(spec.Native(tree, args, p.Env))
	}, nil
}

// nativeFiles builds the peers, and returns their mounts and those of the modules. A peer hides a real file of its name.
func nativeFiles(t suite.NativeTarget) (files []tracer.Mount, err error) {
	for _, dir := range t.Modules {
		real, err := filepath.EvalSymlinks(dir)
		if err != nil {
			return nil, err
		}
		files = append(files, aroundPeers(tracer.Mount{Path: dir, Real: real}, t.Peers)...)
	}
	for _, source := range t.Peers {
		program := strings.TrimSuffix(source, ".go")
		file, err := build.Native(build.Target{Dir: t.Dir, Package: source, Tags: t.Tags, Race: t.Race}, filepath.Base(program))
		if err != nil {
			return nil, fmt.Errorf("the tester's program %s: %w", source, err)
		}
		files = append(files, tracer.Mount{Path: program, Real: file})
	}
	return files, nil
}

// aroundPeers divides a mount as far as it takes to leave out the real executables of peers.
func aroundPeers(m tracer.Mount, peers []string) (parts []tracer.Mount) {
	if slices.Contains(peers, m.Path+".go") {
		return nil
	}
	if !slices.ContainsFunc(peers, func(peer string) bool { return strings.HasPrefix(peer, m.Path+"/") }) {
		return []tracer.Mount{m}
	}
	entries, _ := os.ReadDir(m.Real) // as in any mount, a folder that is not readable looks empty
	for _, e := range entries {
		entry := tracer.Mount{Path: filepath.Join(m.Path, e.Name()), Real: filepath.Join(m.Real, e.Name())}
		parts = append(parts, aroundPeers(entry, peers)...)
	}
	return parts
}

// Crash finds a "panic" or a "race" in the output of a native program. The kind is "" if there is neither.
func Crash(output string) (kind, detail, stacks string) { return host.GoCrash(output) }
