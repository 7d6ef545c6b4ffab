//go:build !distsim_guest

package build

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"distsim/internal/golist"
	"distsim/internal/guests/overlay"
	"distsim/internal/guests/rewrite"
)

// observeState gives the job an overlay with which the program reports the State of its target.
func (j *job) observeState() error {
	var state rewrite.State
	if err := json.Unmarshal([]byte(j.State), &state); err != nil {
		return err
	}
	all, err := j.listSources()
	if err != nil {
		return err
	}
	owner, err := state.Owner(state.Candidates(j.searched(all, state.Type)))
	if err != nil {
		return err
	}
	_, inlining, err := j.tools.runWithNotes(j.Dir, j.env, "list", "-export", "-gcflags="+owner.ImportPath+"=-m", "-trimpath", "-buildvcs=false",
		overlay.AssemblyFlags, "-overlay", j.tools.overlay, "-cover=false", "-race=false", "-tags", j.tags(), j.Package)
	if err != nil {
		return err
	}
	files, err := state.Node(owner, func(method string) bool { return bytes.Contains(inlining, []byte("can inline "+method+"\n")) })
	if err != nil {
		return err
	}
	p := all[slices.IndexFunc(all, func(p golist.Package) bool { return p.ImportPath == owner.ImportPath })]
	if j.tools.inModuleCache(p.Dir) {
		files, err = j.moveOutOfCache(p, files)
	}
	text, _ := json.Marshal(files) // it has only strings
	j.Overlay = string(text)
	return err
}

// listSources lists the packages outside the standard library. The target is last.
func (j *job) listSources() ([]golist.Package, error) {
	all, err := j.dependencies(j.env, "ImportPath,Name,Dir,GoFiles,Module")
	return slices.DeleteFunc(all, func(p golist.Package) bool { return p.Module.Path == "" }), err
}

// searched returns the packages in which a type is looked for. A bare name is not looked for in downloaded libraries.
func (j *job) searched(all []golist.Package, typeName string) (packages []rewrite.Package) {
	for _, p := range all {
		own := p.Module.Path == all[len(all)-1].Module.Path || !j.tools.inModuleCache(p.Dir)
		if !own && !strings.Contains(typeName, ".") {
			continue
		}
		source := rewrite.Package{ImportPath: p.ImportPath, Name: p.Name}
		for _, name := range p.GoFiles {
			source.Files = append(source.Files, filepath.Join(p.Dir, name))
		}
		packages = append(packages, source)
	}
	return packages
}

// moveOutOfCache adapts an overlay of a downloaded package, since the go command allows none in its module cache.
// The overlay then replaces the package's module by a link to its folder, and has the files under that link.
func (j *job) moveOutOfCache(p golist.Package, files map[string]string) (map[string]string, error) {
	link := j.output + "-module"
	_ = os.Remove(link) // of an earlier build
	if err := os.Symlink(p.Module.Dir, link); err != nil {
		return nil, err
	}
	requirements, err := os.ReadFile(p.Module.GoMod) // the folder of an old module has no go.mod
	if err != nil {
		return nil, err
	}
	moved := map[string]string{filepath.Join(link, "go.mod"): string(requirements)}
	for name, text := range files {
		moved[link+strings.TrimPrefix(name, p.Module.Dir)] = text
	}
	file, err := j.replacementsFile()
	if err != nil {
		return nil, err
	}
	edited, err := j.run(filepath.Ext(file)[1:], "edit", "-print", "-replace="+p.Module.Path+"="+link, file)
	moved[file] = string(edited)
	return moved, err
}

// replacementsFile is the go.work or go.mod whose replace directives apply.
func (j *job) replacementsFile() (string, error) {
	if j.modFile != "" {
		return j.modFile, nil
	}
	out, err := j.run("env", "GOWORK", "GOMOD")
	work, mod, _ := strings.Cut(strings.TrimSuffix(string(out), "\n"), "\n")
	if strings.HasSuffix(work, ".work") {
		return work, err
	}
	return mod, err
}
