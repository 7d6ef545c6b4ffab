package project

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/compose-spec/compose-go/v2/dotenv"
	"github.com/compose-spec/compose-go/v2/template"
	"github.com/compose-spec/compose-go/v2/types"
)

// A lookup returns the value of a variable, and whether it is set.
type lookup = func(name string) (string, bool)

func lookupIn(values map[string]string) lookup {
	return func(name string) (string, bool) {
		value, ok := values[name]
		return value, ok
	}
}

// either looks a variable up in first, and then in second.
func either(first, second lookup) lookup {
	return func(name string) (string, bool) {
		if value, ok := first(name); ok {
			return value, true
		}
		return second(name)
	}
}

// environment returns the variables of this process, and of some files or else .env. In the former, the project's folder is Folder.
func (r *reader) environment(files []string) (lookup, error) {
	process := func(name string) (string, bool) {
		if name == "PWD" {
			return r.pwd(), true
		}
		value, ok := os.LookupEnv(name)
		parts := strings.Split(value, ":")
		for i, part := range parts {
			if rest, below := strings.CutPrefix(part+"/", r.dir+"/"); below {
				parts[i] = strings.TrimSuffix(Folder+"/"+rest, "/")
			}
		}
		return strings.Join(parts, ":"), ok
	}
	values := map[string]string{}
	err := r.readVariables(files, values, process)
	r.inDotEnv, r.inFiles = r.inFiles, nil
	return either(process, lookupIn(values)), err
}

// readVariables reads the files that the user has named, of which later ones win, or else .env.
func (r *reader) readVariables(files []string, into map[string]string, process lookup) error {
	if len(files) == 0 {
		files = strings.FieldsFunc(os.Getenv("COMPOSE_ENV_FILES"), func(r rune) bool { return r == ',' })
	}
	if disabled, _ := strconv.ParseBool(os.Getenv("COMPOSE_DISABLE_ENV_FILE")); len(files) == 0 && !disabled {
		return r.readDotEnv(r.dir, into, process)
	}
	for _, file := range files {
		if err := r.readEnvFile(r.onHost(r.workDir, file), "", into, process); err != nil {
			return err
		}
	}
	return nil
}

// pwd is the working directory, as a path that does not depend on where the project is.
func (r *reader) pwd() string {
	up, _ := filepath.Rel(r.dir, r.workDir)
	return strings.TrimSuffix(Folder+"/"+filepath.ToSlash(up), "/.")
}

const projectVariable = "COMPOSE_PROJECT_NAME"

// variable is the lookup of the files. It records what they use.
func (r *reader) variable(name string) (string, bool) {
	if name == "PWD" {
		return r.pwd(), true
	}
	if r.usesOwn {
		return r.own(name)
	}
	value, ok := r.lookup(name)
	if !ok && name == projectVariable {
		value, ok = r.name, true
	}
	if ok {
		r.used[name] = value
	}
	return value, ok
}

// interpolate replaces the variables in a text, and records those that are unset and have no default.
func (r *reader) interpolate(text string, variables lookup, at place) (string, error) {
	if !strings.Contains(text, "$") {
		return text, nil
	}
	if err := r.spendOnVariables(text); err != nil {
		return "", err
	}
	result, err := template.Substitute(text, func(name string) (string, bool) {
		value, ok := variables(name)
		if !ok {
			r.markUnset(name, text, at)
		}
		return r.spendOnValue(value), ok
	})
	if missing, ok := errors.AsType[*template.MissingRequiredError](err); ok {
		return "", fmt.Errorf("%v; set it in the environment or in .env", missing)
	}
	if err != nil {
		return "", fmt.Errorf("invalid variable in %q; write $$ for a literal $", text)
	}
	if strings.Contains(result, "\x00") {
		return "", fmt.Errorf("a variable %w", errNUL)
	}
	return result, r.budget.exceeded()
}

// markUnset records an unset variable, if the text uses it without a default.
func (r *reader) markUnset(name, text string, at place) {
	r.budget.search += len(text) / 16 // a search for a fixed text is cheap
	if r.budget.search > maxText {
		return
	}
	text = strings.ReplaceAll(text, "$$", "")
	bare := strings.Contains(text, "${"+name+"}") || strings.Contains(text, "$"+name)
	if _, known := r.unset[name]; bare && !known {
		r.unset[name] = at
	}
}

// spendOnVariables counts the search for variables: compose-go scans the rest of the line for each.
func (r *reader) spendOnVariables(text string) error {
	for line := range strings.Lines(text) {
		r.budget.search += strings.Count(line, "${") * len(line)
	}
	return r.budget.exceeded()
}

// spendOnValue counts the value of a variable, and drops it once the limit is exceeded.
func (r *reader) spendOnValue(value string) string {
	r.budget.text += len(value)
	if r.budget.text > maxText {
		return ""
	}
	return value
}

// readDotEnv reads the .env of a folder, if it has one. A folder of that name is a Python environment.
func (r *reader) readDotEnv(dir string, into map[string]string, variables lookup) error {
	file := filepath.Join(dir, ".env")
	if info, err := os.Stat(file); errors.Is(err, fs.ErrNotExist) || err == nil && info.IsDir() {
		return nil
	}
	return r.readEnvFile(file, "", into, variables)
}

func (r *reader) readEnvFile(file, format string, into map[string]string, variables lookup) error {
	before := maps.Clone(into)
	text, err := r.text(file)
	if err == nil {
		err = r.parseEnvFile(file, string(text)+"\n", format, into, either(variables, lookupIn(into)))
	}
	for _, v := range sortedVariables(into) {
		if v.value != before[v.name] {
			r.inFiles = append(r.inFiles, v)
		}
	}
	if err != nil {
		return fmt.Errorf("cannot read %s: %w", r.show(file), err)
	}
	return nil
}

func (r *reader) parseEnvFile(file, text, format string, into map[string]string, variables lookup) error {
	r.budget.text += len(text)
	if err := r.spendOnVariables(text); err != nil {
		return err
	}
	if format == "raw" {
		parseRaw(text, into, variables)
		return nil
	}
	missing := map[string]bool{}
	err := dotenv.ParseWithFormat(bytes.NewBufferString(text), "", into, func(name string) (string, bool) {
		value, ok := variables(name)
		if !ok && len(missing) < mostShown {
			missing[name] = true
		}
		return r.spendOnValue(value), ok
	}, format)
	if cause := errors.Unwrap(err); cause != nil {
		return cause
	}
	for i, line := range strings.Split(text, "\n") {
		if strings.Contains(line, "$") && !strings.HasPrefix(line, "#") {
			for name := range missing {
				r.markUnset(name, line, place{r.show(file), i + 1})
			}
		}
	}
	return errors.Join(err, r.budget.exceeded())
}

// parseRaw reads lines of NAME=VALUE as they are, with their quotes and dollar signs.
func parseRaw(text string, into map[string]string, variables lookup) {
	for line := range strings.SplitSeq(text, "\n") {
		name, value, set := strings.Cut(strings.TrimLeft(line, " \t"), "=")
		if name == "" || strings.HasPrefix(name, "#") {
			continue
		}
		if !set {
			value, set = variables(name)
		}
		if set {
			into[name] = value
		}
	}
}

// resetVariable is the value of an entry of environment with !reset. compose-go would keep that entry if an earlier
// file has a list, or two have been merged.
const resetVariable = "\x00reset"

// readEnv merges a service's environment over its env_file.
func (s *service) readEnv() {
	maps.DeleteFunc(s.config.Environment, func(_ string, value *string) bool { return value != nil && *value == resetVariable })
	values := map[string]string{}
	for name, value := range s.config.Environment {
		if value != nil {
			values[name] = *value
		}
	}
	own := maps.Clone(values)
	var usable, problems []string
	for _, file := range s.config.EnvFiles {
		err := s.readEnvFile(s.onHost(s.dir, file.Path), file.Format, values, either(s.variable, lookupIn(own)))
		switch {
		case err == nil:
			usable = append(usable, s.envFileEntry(file))
		case !errors.Is(err, fs.ErrNotExist) || bool(file.Required):
			problems = append(problems, err.Error())
		}
	}
	for _, problem := range problems {
		s.refuse("env_file", problem, "env_file: !override ["+strings.Join(usable, ", ")+"]")
	}
	for name, value := range s.config.Environment {
		if value == nil {
			delete(values, name)
		} else {
			values[name] = *value
		}
	}
	s.env = values
	for _, name := range slices.Sorted(maps.Keys(values)) {
		s.Env = append(s.Env, name+"="+values[name])
		if strings.Contains(values[name], "\x00") {
			s.refuse("environment", fmt.Sprintf("%s %v", name, errNUL), "")
		}
	}
}

func (s *service) envFileEntry(file types.EnvFile) string {
	name := quote(s.relative(s.onHost(s.dir, file.Path)))
	if file.Format == "" {
		return name
	}
	return fmt.Sprintf("{path: %s, format: %s}", name, quote(file.Format))
}
