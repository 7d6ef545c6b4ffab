//go:build !js

package subject

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"distsim/cmd/simctl/internal/compose/project"
	"distsim/internal/guests/container"
)

// hasDigest reports whether a variable has a digest of any length.
func hasDigest(name, value, digest string) bool {
	return strings.HasPrefix(fmt.Sprintf("sha256-%x", sha256.Sum256([]byte(name+"="+value))), digest)
}

// of returns the source of a project that s has loaded. A value that a plan spells out stays so, or a shrunk copy
// of that plan would need an environment that the plan does not.
func (s source) of(p *project.Project) source {
	loaded := source{files: p.Files, profiles: p.Profiles, envFiles: s.envFiles, variables: maps.Clone(p.Variables), secrets: map[string]string{}}
	for name, value := range p.Variables {
		_, isSpelledOut := s.variables[name]
		if s.secrets[name] == "" && (isSpelledOut || !slices.Contains(p.Secrets, name)) {
			continue
		}
		loaded.secrets[name] = container.ShortDigest([]byte(name + "=" + value))
		delete(loaded.variables, name)
	}
	loaded.private = len(loaded.secrets) > 0 || len(p.Masked) > 0
	return loaded
}

// noteStored says what plans will have of the variables.
func (s source) noteStored(e *Env) {
	var parts []string
	if len(s.variables) > 0 {
		parts = append(parts, "the values of "+strings.Join(slices.Sorted(maps.Keys(s.variables)), ", "))
	}
	if len(s.secrets) > 0 {
		parts = append(parts, "only digests of "+strings.Join(slices.Sorted(maps.Keys(s.secrets)), ", ")+"; list those that are no secrets in x-sim.public")
	}
	if parts != nil {
		e.Notef("note: plans store %s", strings.Join(parts, ", and "))
	}
}

// withSecrets returns a copy whose variables include the secrets, with the user's own values.
func (s source) withSecrets(e *Env, dir string) (source, error) {
	if len(s.secrets) == 0 && !s.private {
		return s, nil
	}
	s.envFiles = slices.DeleteFunc(slices.Clone(s.envFiles), func(file string) bool {
		_, err := os.Stat(filepath.Join(dir, file))
		return err != nil // files with secrets are seldom committed
	})
	own, err := project.Environment(project.Request{Dir: dir, Files: s.files, EnvFiles: s.envFiles})
	if err != nil {
		return s, err
	}
	s.variables = maps.Clone(s.variables)
	var missing, changed []string
	for _, name := range slices.Sorted(maps.Keys(s.secrets)) {
		value, isSet := s.variables[name]
		if !isSet {
			value, isSet = own(name)
		}
		if !isSet {
			missing = append(missing, name)
		} else if !hasDigest(name, value, s.secrets[name]) {
			changed = append(changed, name)
		}
		s.variables[name] = value
	}
	if missing != nil {
		return s, fmt.Errorf("the plan has only digests of the variables that are not in x-sim.public; set %s in the environment or in .env", strings.Join(missing, ", "))
	}
	if changed != nil {
		e.Notef("note: your value of %s differs from the recorded one; yours counts, so the run may differ", strings.Join(changed, " and of "))
	}
	return s, nil
}

// localFiles makes paths relative to the working directory, and leaves out those that are not below it.
func localFiles(files []string) (local []string) {
	here, _ := os.Getwd() // without it, no absolute path is local
	for _, file := range files {
		if filepath.IsAbs(file) {
			file, _ = filepath.Rel(here, file)
		}
		if filepath.IsLocal(file) {
			local = append(local, filepath.ToSlash(file))
		}
	}
	return local
}
