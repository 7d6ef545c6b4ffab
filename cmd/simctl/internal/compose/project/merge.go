package project

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/loader"
	"github.com/compose-spec/compose-go/v2/template"
	"github.com/compose-spec/compose-go/v2/types"
	"go.yaml.in/yaml/v4"
)

// A model is merged files in compose-go's canonical form, with absolute paths.
type model = map[string]any

// basePrefix begins the names under which a document gets the services that it extends from other files.
const basePrefix = "x-sim-base-"

// A scope is a set of files that are merged: those of the project, of an include, or one that is extended.
type scope struct {
	dir       string // where relative paths begin
	variables lookup
	depth     int    // of include and extends
	only      string // in a file that is extended: the service
}

// A source is a file within a scope.
type source struct {
	*reader
	scope
	file string // as messages name it
}

func (s source) errorAt(n *yaml.Node, format string, args ...any) error {
	return parser{file: s.file}.errorAt(n, format, args...)
}

// merge reads files, and has compose-go merge them.
func (r *reader) merge(files []string, in scope) (model, error) {
	if err := r.checkVersions(files); err != nil {
		return nil, err
	}
	var configs []types.ConfigFile
	for _, file := range files {
		documents, err := r.documents(file)
		if err != nil {
			return nil, err
		}
		for _, document := range documents {
			more, err := source{r, in, r.show(file)}.prepare(document)
			if err != nil {
				return nil, err
			}
			configs = append(configs, more...)
		}
	}
	merged, err := compose(configs, in)
	if err != nil {
		return nil, r.locate(err, files)
	}
	services, _ := merged["services"].(model)
	maps.DeleteFunc(services, func(name string, _ any) bool { return strings.HasPrefix(name, basePrefix) })
	return merged, nil
}

func (r *reader) documents(file string) ([]*yaml.Node, error) {
	if documents, ok := r.parsed[file]; ok {
		return documents, nil
	}
	text, err := r.text(file)
	if err != nil {
		return nil, fmt.Errorf("cannot read %s: %w", r.show(file), err)
	}
	documents, err := parser{r.show(file), &r.parsing}.parse(text)
	if err == nil {
		r.parsed[file] = documents
	}
	return documents, err
}

func compose(configs []types.ConfigFile, in scope) (merged model, err error) {
	defer recoverAs(&err)
	configs = slices.Insert(configs, 0, types.ConfigFile{Config: model{"services": model{}}}) // it refuses an empty project
	details := types.ConfigDetails{WorkingDir: in.dir, ConfigFiles: configs}
	return loader.LoadModelWithContext(context.Background(), details, func(o *loader.Options) {
		o.SetProjectName("sim", true)
		o.Interpolate.Substitute = func(text string, _ template.Mapping) (string, error) { return text, nil } // only convert types
		o.MaxNodeVisits = 4 * maxValues
		o.SkipInclude = true
		o.SkipNormalization = true
		o.SkipValidation = in.only != "" // the service that extends it is validated
		o.SkipDefaultValues = in.only != ""
	})
}

// recoverAs turns a panic of compose-go, which assumes some types before it has validated them, into an error.
func recoverAs(err *error) {
	if cause := recover(); cause != nil {
		*err = fmt.Errorf("a value has the wrong type (%v)", cause)
	}
}

// locate puts the file and line before an error of compose-go.
func (r *reader) locate(err error, files []string) error {
	message := err.Error()
	if rest, ok := strings.CutPrefix(message, "validating "); ok {
		_, message, _ = strings.Cut(rest, ": ")
	}
	for i, word := range strings.Fields(message) {
		path := strings.NewReplacer("[", ".", "]", "").Replace(strings.Trim(word, `:"',`))
		if prefix := r.places.prefix(path); prefix != "" && (i == 0 || strings.Contains(path, ".")) {
			return errors.New(prefix + message)
		}
	}
	var names []string
	for _, file := range files {
		names = append(names, r.show(file))
	}
	return fmt.Errorf("%s: %s", strings.Join(names, ", "), message)
}

// prepare turns a document into what compose-go merges: the projects that it includes, and then itself.
func (s source) prepare(document *yaml.Node) ([]types.ConfigFile, error) {
	s.budget.documents++
	if s.only != "" {
		document = s.extended(document)
	} else if name := child(document, "name"); name != nil && s.depth == 0 {
		text, _ := s.interpolate(name.Value, s.variables, place{s.file, name.Line}) // resolve reports the error
		s.name, s.isNamed = loader.NormalizeProjectName(text), true
	}
	root, err := s.resolve(document, nil)
	if err != nil {
		return nil, err
	}
	var configs []types.ConfigFile
	included := model{}
	for _, entry := range items(child(root, "include")) {
		project, err := s.include(entry)
		if err != nil {
			return nil, err
		}
		maps.Copy(included, project["services"].(model))
		configs = append(configs, types.ConfigFile{Filename: s.file, Config: project})
	}
	if i := slices.Index(root.Content, child(root, "include")); i > 0 {
		root.Content = slices.Delete(root.Content, i-1, i+1)
	}
	if err := s.addBases(child(root, "services"), included); err != nil {
		return nil, err
	}
	if s.only == "" {
		s.budget.merged += s.budget.values
	}
	if err := s.budget.exceeded(); err != nil {
		return nil, s.errorAt(document, "%w", err)
	}
	content, err := yaml.Marshal(root)
	return append(configs, types.ConfigFile{Filename: s.file, Content: content}), err
}

// resolve copies a node with its variables interpolated, and without the keys that are ignored.
func (s source) resolve(n *yaml.Node, path []string) (*yaml.Node, error) {
	if err := s.budget.spend(n); err != nil {
		return nil, s.errorAt(n, "%w", err)
	}
	if n.Tag == resetTag && matches(path, "services.*.environment.*") && path[3] != "[]" {
		return quoted(resetVariable), nil
	}
	if matches(path, "services.*.ports") {
		return s.resolvePorts(n), nil
	}
	out := *n
	out.Content = nil
	switch n.Kind {
	case yaml.ScalarNode:
		return &out, s.resolveScalar(&out, path)
	case yaml.SequenceNode:
		for _, item := range n.Content {
			resolved, err := s.resolve(item, append(path, "[]"))
			if err != nil {
				return nil, err
			}
			out.Content = append(out.Content, resolved)
		}
	}
	for key, value := range pairs(n) {
		below := append(path, key.Value)
		s.recordPlace(below, key.Line)
		if !s.keeps(below, value) {
			continue
		}
		resolved, err := s.resolve(value, below)
		if err != nil {
			return nil, err
		}
		out.Content = append(out.Content, key, resolved)
	}
	return &out, nil
}

func (s source) recordPlace(path []string, line int) {
	name := strings.Join(path, ".")
	if _, known := s.places[name]; len(path) <= 5 && (!known || s.depth == 0) {
		s.places[name] = place{s.file, line}
	}
}

func (s source) resolveScalar(n *yaml.Node, path []string) error {
	if s.isOwnSetting(path) {
		defer s.withOwnVariables()()
	}
	text := n.Value
	mount := matches(path, "services.*.volumes.[]") || matches(path, "services.*.volumes.[].source")
	if mount && (text == "~" || strings.HasPrefix(text, "~/") || strings.HasPrefix(text, "~:")) {
		text = "${HOME}" + text[1:]
	}
	text, err := s.interpolate(text, s.variables, place{s.file, n.Line})
	if err != nil {
		return s.errorAt(n, "%s: %w", strings.ReplaceAll(strings.Join(path, "."), ".[]", ""), err)
	}
	changed := text != n.Value
	if matches(path, "services.*.environment.*") {
		text, changed = s.passThrough(n, path[3], text)
		if !changed && n.ShortTag() == "!!timestamp" {
			s.notes = append(s.notes, fmt.Sprintf("%s: as in Compose, the date in %s is rewritten, and gets a time and a zone; quote it", place{s.file, n.Line}, path[3]))
		}
	}
	if changed {
		n.Value = text
		n.Style = yaml.DoubleQuotedStyle
		if n.Tag != resetTag && n.Tag != overrideTag {
			n.Tag = "!!str"
		}
	}
	if mount && n.Tag != resetTag && (text == "" || strings.HasPrefix(text, ":")) {
		return s.errorAt(n, "services.%s.volumes: %q has no source; is a variable unset?", path[1], text)
	}
	return nil
}

// passThrough gives an entry of environment that has only a name the value of that variable.
func (s source) passThrough(n *yaml.Node, key, text string) (result string, changed bool) {
	name, prefix := key, ""
	switch {
	case key == "[]" && !strings.Contains(text, "="):
		name, prefix = text, text+"="
	case !isNull(n):
		return text, text != n.Value
	}
	if value, ok := s.variables(name); ok {
		return prefix + s.spendOnValue(value), true
	}
	if _, known := s.unset[name]; !known {
		s.unset[name] = place{s.file, n.Line}
	}
	return text, text != n.Value
}

// matches compares a path with a pattern such as services.*.image.
func matches(path []string, pattern string) bool {
	return len(path) == strings.Count(pattern, ".")+1 &&
		slices.EqualFunc(path, strings.Split(pattern, "."), func(key, want string) bool { return want == "*" || key == want })
}

// reference is the file that include or extends names. It must be below the working directory.
func (s source) reference(key string, n *yaml.Node) (string, error) {
	if s.depth >= maxChain {
		return "", s.errorAt(n, "%s: files refer to each other more than %d deep, or in a cycle", key, maxChain)
	}
	if strings.Contains(n.Value, "://") || strings.HasPrefix(n.Value, "git@") {
		return "", s.errorAt(n, "%s: %s is remote; copy the file into the project's folder", key, n.Value)
	}
	file := s.onHost(s.scope.dir, n.Value)
	_, err := s.read(file)
	if strings.HasPrefix(n.Value, "~") {
		err = errOutside
	}
	if err != nil {
		return "", s.errorAt(n, "%s: cannot read %q: %w", key, n.Value, err)
	}
	return file, nil
}

// include loads one entry of include, which is a project with a folder and variables of its own.
func (s source) include(entry *yaml.Node) (model, error) {
	paths := entry
	if entry.Kind == yaml.MappingNode {
		paths = child(entry, "path")
	}
	var files []string
	for _, path := range items(paths) {
		file, err := s.reference("include", path)
		if err != nil {
			return nil, err
		}
		files = append(files, file)
	}
	if len(files) == 0 {
		return nil, s.errorAt(entry, "include: an entry needs a path")
	}
	in, err := s.includeScope(entry, filepath.Dir(files[0]))
	if err != nil {
		return nil, err
	}
	return s.merge(files, in)
}

func (s source) includeScope(entry *yaml.Node, dir string) (scope, error) {
	if n := child(entry, "project_directory"); n != nil {
		dir = s.onHost(s.scope.dir, n.Value)
		if !within(s.workDir, dir) || strings.HasPrefix(n.Value, "~") {
			return scope{}, s.errorAt(n, "include: project_directory: %w", errOutside)
		}
	}
	values := map[string]string{}
	in := scope{dir: dir, variables: either(s.variables, lookupIn(values)), depth: s.depth + 1}
	names := items(child(entry, "env_file"))
	if len(names) == 0 && dir != s.folder.dir { // the project's own .env is among the variables already
		return in, s.readDotEnv(dir, values, s.variables)
	}
	for _, name := range names {
		file, err := s.reference("include", name)
		if err == nil {
			err = s.readEnvFile(file, "", values, s.variables)
		}
		if err != nil {
			return scope{}, err
		}
	}
	return in, nil
}

// extendsOf returns the service and the file that a service extends. Either may be nil.
func extendsOf(service *yaml.Node) (name, file *yaml.Node) {
	extends := child(service, "extends")
	switch {
	case extends == nil || extends.Tag == resetTag:
		return nil, nil
	case extends.Kind == yaml.ScalarNode:
		return extends, nil
	default:
		return child(extends, "service"), child(extends, "file")
	}
}

// extended reduces a document to the service s.only, and those of the same file that it extends.
func (s source) extended(document *yaml.Node) *yaml.Node {
	all, kept := child(document, "services"), mapping()
	for name := s.only; child(all, name) != nil && child(kept, name) == nil; {
		service := child(all, name)
		kept.Content = append(kept.Content, all.Content[slices.Index(all.Content, service)-1], service)
		if base, file := extendsOf(service); base != nil && file == nil {
			name, _ = s.interpolate(base.Value, s.variables, place{s.file, base.Line})
		}
	}
	return mapping(scalar("services"), kept)
}

// addBases adds the services that those of a document extend from elsewhere, so that compose-go opens no file.
func (s source) addBases(services *yaml.Node, included model) error {
	var bases []*yaml.Node
	added := map[[2]string]string{}
	for _, service := range pairs(services) {
		name, file := extendsOf(service)
		if name == nil || file == nil && child(services, name.Value) != nil {
			continue
		}
		id := [2]string{name.Value}
		if file != nil {
			id[1] = file.Value
		}
		if added[id] == "" {
			base, err := s.base(name, file, included)
			if err != nil {
				return err
			}
			s.bases++
			added[id] = fmt.Sprint(basePrefix, s.bases)
			bases = append(bases, scalar(added[id]), base)
		}
		*child(service, "extends") = *scalar(added[id])
	}
	if len(bases) > 0 {
		services.Content = append(services.Content, bases...)
	}
	return s.spendOnExtends(services)
}

func (s source) base(name, file *yaml.Node, services model) (*yaml.Node, error) {
	where := s.file
	if file != nil {
		path, err := s.reference("extends", file)
		if err != nil {
			return nil, err
		}
		merged, err := s.merge([]string{path}, scope{filepath.Dir(path), s.variables, s.depth + 1, name.Value})
		if err != nil {
			return nil, err
		}
		services, _ = merged["services"].(model)
		where = s.show(path)
	}
	if services[name.Value] == nil {
		return nil, s.errorAt(name, "extends: %s has no service %q", where, name.Value)
	}
	return nodeOf(services[name.Value])
}

// spendOnExtends counts the copies that compose-go makes of the services that are extended.
func (s source) spendOnExtends(services *yaml.Node) error {
	for key, service := range pairs(services) {
		for depth := 0; ; depth++ {
			name, _ := extendsOf(service)
			if name == nil {
				break
			}
			if depth == maxChain {
				return s.errorAt(key, "services.%s.extends: services extend each other more than %d deep, or in a cycle", key.Value, maxChain)
			}
			service = child(services, name.Value)
			s.budget.values += count(service)
			if err := s.budget.exceeded(); err != nil {
				return s.errorAt(key, "%w", err)
			}
		}
	}
	return nil
}
