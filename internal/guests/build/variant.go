package build

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"distsim/internal/guests"
	"distsim/internal/guests/cover"
	"distsim/internal/guests/overlay"
	"distsim/internal/guests/system/wire"
)

// listPackages sets j.packages.
func (j *job) listPackages() error {
	all, err := j.dependencies(j.env, "ImportPath,Module", fmt.Sprint("-test=", j.Test))
	j.packages = nil
	module := ""
	for _, p := range slices.Backward(all) {
		if p.Module.Path == "" || j.Test && strings.HasSuffix(p.ImportPath, ".test") {
			continue
		}
		path, in := p.Path(), p.Module.Versioned()
		own := (in == module || p.Module.Main) && wire.OfProgram(path, path+"/")
		if module == "" {
			module, own = in, true
		}
		j.packages = append(j.packages, guests.Package{Path: path, Module: in, ModuleDir: p.Module.Dir, Own: own})
	}
	return err
}

// variantFlags are the flags for the overlay, and for counters, atomics, the race detector or a debugger. None of the latter
// applies to the standard library, which would take minutes to compile again.
func (j *job) variantFlags() (flags []string, err error) {
	if j.Report != nil || j.DWARF {
		if err := j.listPackages(); err != nil {
			return nil, err
		}
	}
	flags = append(flags, overlay.AssemblyFlags)
	atomics := ""
	if j.Race { // atomic operations are calls anyway
		flags = append(flags, "-gcflags="+overlay.GuestPath+"...=-race=false")
	} else if j.Atomics { // the last pattern that matches a package counts
		atomics = overlay.NoIntrinsics
		flags = append(flags, "-gcflags=all="+atomics, "-gcflags=std=")
	}
	covered := []string{j.Package} // Go adds its hooks only to a covered main package
	for _, p := range j.packages {
		if p.Own && j.Unoptimized {
			flags = append(flags, "-gcflags="+p.Path+"=-N "+atomics)
		}
		if j.covers(p) {
			covered = append(covered, p.Path)
		}
	}
	if j.Report == nil {
		file, err := j.writeOverlay()
		return append(flags, "-overlay", file, "-cover=false"), err
	}
	file, err := j.writeCoverOverlay()
	// Unlike those of the mode count, atomic counters do not affect inlining.
	return append(flags, "-overlay", file, "-covermode=atomic", "-coverpkg="+strings.Join(covered, ",")), err
}

// writeCoverOverlay extends the overlay by cover.Runtime.
func (j *job) writeCoverOverlay() (file string, err error) {
	dir := filepath.Join(j.tools.goroot, "src", "internal", "coverage", "cfile")
	originals, err := os.ReadDir(dir)
	if err != nil {
		return "", err
	}
	texts := map[string]string{filepath.Join(dir, "distsim.go"): cover.Runtime()}
	for _, f := range originals {
		texts[filepath.Join(dir, f.Name())] = ""
	}
	return j.extendOverlay(texts)
}

// writeOverlay extends the overlay by that of the target.
func (j *job) writeOverlay() (file string, err error) {
	if j.Overlay == "" {
		return j.tools.overlay, nil
	}
	var texts map[string]string
	if err := json.Unmarshal([]byte(j.Overlay), &texts); err != nil {
		return "", err
	}
	return j.extendOverlay(texts)
}

// extendOverlay writes one that also replaces some files by texts. An empty text removes its file.
func (j *job) extendOverlay(texts map[string]string) (file string, err error) {
	var overlay struct{ Replace map[string]string }
	data, err := os.ReadFile(j.tools.overlay)
	if err == nil {
		err = json.Unmarshal(data, &overlay)
	}
	if err != nil {
		return "", err
	}
	for i, name := range slices.Sorted(maps.Keys(texts)) {
		overlay.Replace[name] = ""
		if texts[name] == "" {
			continue
		}
		overlay.Replace[name] = fmt.Sprintf("%s-%d-%s.txt", j.output, i, filepath.Base(name))
		if err := os.WriteFile(overlay.Replace[name], []byte(texts[name]), 0o666); err != nil {
			return "", err
		}
	}
	file = j.output + "-overlay.json"
	data, _ = json.Marshal(overlay) // it has only strings
	return file, os.WriteFile(file, data, 0o666)
}
