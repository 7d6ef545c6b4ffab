//go:build !js

package subject

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"distsim/cmd/simctl/internal/compose/project"
	"distsim/internal/guests/oci"
	"distsim/scenarios"
)

// A source is what it takes to load a project again.
type source struct {
	files, profiles []string
	envFiles        []string          // that the user has named; a plan of the first format does not name them
	variables       map[string]string // nil: those of the environment and of .env
	secrets         map[string]string // the digests of further variables, whose values are the user's own
	private         bool              // the project has secrets, or values that runs mask
}

// The parameters of a source. Lists have commas, and all texts have %XX for a byte that needs it.
const (
	formatParam    = "format"
	filesParam     = "files"
	profilesParam  = "profiles"
	variablePrefix = "env."
	secretPrefix   = "secret."
	envFilesParam  = "env_files"

	sourceFormat  = "1"
	secretsFormat = "2" // adds the last two parameters
	privateFormat = "3" // has short digests
)

// NamesProject reports whether a parameter is one of Subject.Project.
func NamesProject(param string) bool {
	isVariable := strings.HasPrefix(param, variablePrefix) || strings.HasPrefix(param, secretPrefix)
	return isVariable || slices.Contains([]string{formatParam, filesParam, profilesParam, envFilesParam}, param)
}

func (s source) params() scenarios.Values {
	params := scenarios.Values{{Name: formatParam, Text: sourceFormat}, {Name: filesParam, Text: encodeList(s.files)}}
	if len(s.profiles) > 0 {
		params = append(params, scenarios.Value{Name: profilesParam, Text: encodeList(s.profiles)})
	}
	for _, name := range slices.Sorted(maps.Keys(s.variables)) {
		params = append(params, scenarios.Value{Name: variablePrefix + name, Text: encode(s.variables[name])})
	}
	if !s.private {
		return params
	}
	params[0].Text = privateFormat
	for _, name := range slices.Sorted(maps.Keys(s.secrets)) {
		params = append(params, scenarios.Value{Name: secretPrefix + name, Text: s.secrets[name]})
	}
	if files := localFiles(s.envFiles); files != nil {
		params = append(params, scenarios.Value{Name: envFilesParam, Text: encodeList(files)})
	}
	return params
}

func encode(text string) string {
	var out strings.Builder
	for text != "" {
		r, size := utf8.DecodeRuneInString(text)
		if r == '%' || r == utf8.RuneError || !unicode.IsPrint(r) {
			out.WriteString(url.PathEscape(text[:size]))
		} else {
			out.WriteRune(r)
		}
		text = text[size:]
	}
	return out.String()
}

func encodeList(texts []string) string {
	var items []string
	for _, text := range texts {
		items = append(items, strings.ReplaceAll(encode(text), ",", "%2C"))
	}
	return strings.Join(items, ",")
}

// sourceOf reads the parameters that name a project. Without a format or a variable among them, the environment counts.
func sourceOf(params scenarios.Values) (s source, err error) {
	for _, p := range params {
		name, isVariable := strings.CutPrefix(p.Name, variablePrefix)
		secret, isSecret := strings.CutPrefix(p.Name, secretPrefix)
		if s.variables == nil && (isVariable || isSecret || p.Name == formatParam) {
			s.variables = map[string]string{}
			s.secrets = map[string]string{}
		}
		switch {
		case isVariable:
			s.variables[name], err = url.PathUnescape(p.Text)
		case isSecret:
			s.secrets[secret] = p.Text
		case p.Name == envFilesParam:
			s.envFiles, err = decodeList(p.Text)
		case p.Name == filesParam:
			s.files, err = decodeList(p.Text)
		case p.Name == profilesParam:
			s.profiles, err = decodeList(p.Text)
		case p.Name == formatParam && p.Text == privateFormat:
			s.private = true
		case p.Name == formatParam && p.Text != sourceFormat && p.Text != secretsFormat:
			return s, paramError{p.Name, fmt.Errorf("it is %q, but this simctl reads %s to %s; use the one that wrote the plan", p.Text, sourceFormat, privateFormat)}
		}
		if err != nil {
			return s, paramError{p.Name, fmt.Errorf("%w; write a percent sign as %%25", err)}
		}
	}
	for _, file := range s.files {
		if !filepath.IsLocal(file) {
			return s, paramError{filesParam, fmt.Errorf("%q is not below the project's folder; want a relative path that does not leave it", file)}
		}
	}
	return s, nil
}

func decodeList(text string) (items []string, err error) {
	for item := range strings.SplitSeq(text, ",") {
		decoded, err := url.PathUnescape(strings.TrimSpace(item))
		if err != nil {
			return nil, err
		}
		if decoded != "" {
			items = append(items, decoded)
		}
	}
	return items, nil
}

// paramError is about a parameter of a plan.
type paramError struct {
	name string
	err  error
}

func (e paramError) Error() string      { return fmt.Sprintf("parameter %s: %v", e.name, e.err) }
func (e paramError) PlanKeys() []string { return []string{"params", e.name} }

// load reads the project from the working directory or, if that lacks the files, from a folder above a plan file.
// Unless the result is as it was recorded, the environment supplies the variables that the source lacks: an edit may use new ones.
func (s source) load(e *Env, plan string, asRecorded func(*project.Project) bool) (*project.Project, error) {
	dir, err := s.folder(e, plan)
	if err == nil {
		s, err = s.withSecrets(e, dir)
	}
	if err != nil {
		return nil, err
	}
	with := func(variables map[string]string) (*project.Project, error) {
		return project.Load(project.Request{Dir: dir, Files: s.files, Profiles: s.profiles, EnvFiles: s.envFiles, Variables: variables})
	}
	local, err := with(nil)
	if s.variables == nil {
		return local, err
	}
	local = cmp.Or(local, &project.Project{}) // the environment may lack what the files require
	p, err := with(s.variables)
	if err != nil || !asRecorded(p) {
		all := map[string]string{}
		maps.Copy(all, local.Variables)
		maps.Copy(all, s.variables)
		s.variables = all
		p, err = with(all)
	}
	if err != nil {
		return nil, err
	}
	if plan != "" {
		s.noteOtherValues(e, local, asRecorded(local))
	}
	return p, errors.Join(checkBinds(p, local), checkImages(p, local))
}

func (s source) folder(e *Env, plan string) (string, error) {
	here, err := os.Getwd()
	if err != nil || plan == "" || s.isIn(here) {
		return here, err
	}
	for dir, _ := filepath.Abs(plan); dir != filepath.Dir(dir); {
		dir = filepath.Dir(dir)
		if s.isIn(dir) {
			e.Notef("using the project in %s", dir)
			return dir, nil
		}
	}
	wanted := cmp.Or(strings.Join(s.files, " and "), "a Compose file")
	return "", fmt.Errorf("%s needs %s, in the working directory or in a folder above the plan; change to the project's folder", plan, wanted)
}

// isIn reports whether a folder has all the files.
func (s source) isIn(dir string) bool {
	if len(s.files) == 0 {
		return project.HasDefaultFiles(dir)
	}
	missing := func(file string) bool {
		_, err := os.Stat(filepath.Join(dir, file))
		return err != nil
	}
	return !slices.ContainsFunc(s.files, missing)
}

// noteOtherValues names the variables that a new test would have with another value, as after a fix in .env.
func (s source) noteOtherValues(e *Env, local *project.Project, isAsRecorded bool) {
	var names []string
	for _, name := range slices.Sorted(maps.Keys(local.Variables)) {
		if value, recorded := s.variables[name]; recorded && s.secrets[name] == "" && value != local.Variables[name] || !recorded && !isAsRecorded {
			names = append(names, name)
		}
	}
	if len(names) > 0 {
		e.Notef("note: the environment or .env differs from the plan in %s; the plan counts, so to change a variable, set %sNAME under its params",
			strings.Join(names, ", "), variablePrefix)
	}
}

// checkBinds refuses the variables of a plan, which may come from anybody, if they mount something outside the project
// that the user's own variables do not.
func checkBinds(p, local *project.Project) error {
	var own []string
	for _, service := range local.Services {
		for _, b := range service.Binds {
			own = append(own, b.Source)
		}
	}
	var refusals []error
	for _, service := range p.Services {
		for _, b := range service.Binds {
			real, _ := filepath.EvalSymlinks(b.Source) // "" is outside
			if inside, err := filepath.Rel(p.Dir, real); (err != nil || !filepath.IsLocal(inside)) && !slices.Contains(own, b.Source) {
				refusals = append(refusals, fmt.Errorf("with the recorded variables, service %s mounts %s, which is outside the project; "+
					"if you trust them, set the same in your environment", service.Name, b.Source))
			}
		}
	}
	return errors.Join(refusals...)
}

// checkImages likewise refuses them if they would have a registry asked for another repository. They may choose its tag.
func checkImages(p, local *project.Project) error {
	if !slices.ContainsFunc(p.Images, func(s oci.Source) bool { return s.Registry }) {
		return nil
	}
	var refusals []error
	for _, service := range p.Services {
		isOwn := func(own project.Service) bool {
			return own.Container != nil && oci.SameRepository(own.Container.Image, service.Container.Image)
		}
		if service.Container != nil && !slices.ContainsFunc(local.Services, isOwn) {
			refusals = append(refusals, fmt.Errorf("with the recorded variables, service %s runs the image %s; if you trust them, set the same in your environment",
				service.Name, service.Container.Image))
		}
	}
	return errors.Join(refusals...)
}
