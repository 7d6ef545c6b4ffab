package project

import (
	"encoding/json"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
)

// client makes a list of services a test.
const client = "  c: {command: c, x-sim: {role: client}}\n"

// tree is files by name. A name that ends with / is a folder.
type tree map[string]string

func services(text string) tree {
	return tree{"compose.yaml": "services:\n" + client + text + "\n"}
}

func (files tree) with(name, content string) tree {
	files[name] = content
	return files
}

// write puts the files into a new folder, whose parent is the test's own too.
func (files tree) write(t *testing.T) string {
	t.Helper()
	parent, err := filepath.EvalSymlinks(t.TempDir())
	must(t, err)
	dir := filepath.Join(parent, "shop")
	must(t, os.Mkdir(dir, 0o755))
	for name, content := range files {
		file := filepath.Join(dir, name)
		if strings.HasSuffix(name, "/") {
			must(t, os.MkdirAll(file, 0o755))
			continue
		}
		must(t, os.MkdirAll(filepath.Dir(file), 0o755))
		must(t, os.WriteFile(file, []byte(content), 0o644))
	}
	return dir
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// load reads the files. Tests name their variables so that the real environment does not have them.
func (files tree) load(t *testing.T) *Project {
	t.Helper()
	p, err := Load(Request{Dir: files.write(t)})
	must(t, err)
	return p
}

func (p *Project) service(t *testing.T, name string) Service {
	t.Helper()
	i := slices.IndexFunc(p.Services, func(s Service) bool { return s.Name == name })
	if i < 0 {
		t.Fatalf("no service %s in %+v", name, p.Services)
	}
	return p.Services[i]
}

func (p *Project) names() (names []string) {
	for _, s := range p.Services {
		names = append(names, s.Name)
	}
	return names
}

// portable is the project as text, without the place of its folder.
func (p *Project) portable(t *testing.T) string {
	t.Helper()
	text, err := json.Marshal(p)
	must(t, err)
	dir, err := json.Marshal(p.Dir) // which escapes the separators of Windows
	must(t, err)
	return strings.ReplaceAll(string(text), strings.Trim(string(dir), `"`), "DIR")
}

func equal[T any](t *testing.T, what string, got, want T) {
	t.Helper()
	if !reflect.DeepEqual(got, want) {
		t.Errorf("%s:\n got %#v\nwant %#v", what, got, want)
	}
}

func wantError(t *testing.T, err error, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if err == nil || !strings.Contains(err.Error(), part) {
			t.Errorf("got the error %v, want one with %q", err, part)
		}
	}
}
