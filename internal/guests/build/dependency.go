package build

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// require gives the job a copy of its go.mod, in a folder, that requires another version of one module.
func (j *job) require(moduleAtVersion, folder string) error {
	j.env = []string{"GOWORK=off"}
	out, err := j.run("env", "GOMOD")
	if err != nil {
		return err
	}
	own, copied := strings.TrimSuffix(strings.TrimSpace(string(out)), ".mod"), filepath.Join(folder, "go")
	for _, ext := range []string{".mod", ".sum"} {
		data, err := os.ReadFile(own + ext)
		if err != nil && !errors.Is(err, os.ErrNotExist) {
			return err
		}
		if err := os.WriteFile(copied+ext, data, 0o666); err != nil {
			return err
		}
	}
	j.modFile = copied + ".mod"
	j.env = append(j.env, fmt.Sprintf(`GOFLAGS=-mod=mod "-modfile=%s.mod"`, copied))
	if _, err := j.run("mod", "edit", "-require="+moduleAtVersion); err != nil {
		return err
	}
	// This also adds what that version needs to the copy.
	all, err := j.dependencies(j.env, "Module")
	if err != nil {
		return err
	}
	var used []string
	for _, p := range all {
		if p.Module.Replace != nil { // it does not have its version
			p.Module.Version = "(replaced)"
		}
		used = append(used, p.Module.Path+"@"+p.Module.Version)
	}
	return checkUsed(j.Package, moduleAtVersion, used)
}

// checkUsed prevents a test of another version than the one asked for.
func checkUsed(pkg, moduleAtVersion string, used []string) error {
	module, _, _ := strings.Cut(moduleAtVersion, "@")
	switch i := slices.IndexFunc(used, func(m string) bool { return strings.HasPrefix(m, module+"@") }); {
	case i < 0:
		return fmt.Errorf("%s imports no package of the module %s; name a module as go.mod does", pkg, module)
	case used[i] != moduleAtVersion:
		return fmt.Errorf("%s would use %s instead of %s; give an exact version that no replace directive or other module overrides", pkg, used[i], moduleAtVersion)
	}
	return nil
}
