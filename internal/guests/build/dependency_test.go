package build

import (
	"archive/zip"
	"bytes"
	"debug/buildinfo"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// publish adds a module of one package to a proxy in a folder.
func publish(t *testing.T, proxy, path, version, requires string) {
	mod := "module " + path + "\n" + requires
	var archive bytes.Buffer
	w := zip.NewWriter(&archive)
	for name, text := range map[string]string{"go.mod": mod, "a.go": "package " + filepath.Base(path)} {
		f, err := w.Create(path + "@" + version + "/" + name)
		if err != nil {
			t.Fatal(err)
		}
		f.Write([]byte(text))
	}
	file := filepath.Join(proxy, path, "@v", version)
	err := errors.Join(w.Close(), os.MkdirAll(filepath.Dir(file), 0o777),
		os.WriteFile(file+".info", []byte(`{"Version":"`+version+`"}`), 0o666),
		os.WriteFile(file+".mod", []byte(mod), 0o666), os.WriteFile(file+".zip", archive.Bytes(), 0o666))
	if err != nil {
		t.Fatal(err)
	}
}

func TestAnotherVersionOfADependency(t *testing.T) {
	const mod = "module example.com/m\n\ngo 1.27\n\nrequire (\n\texample.com/lib v1.2.0\n\texample.com/other v1.0.0\n)\n"
	dir := module(t, map[string]string{"a.go": "package main\nimport (_ \"example.com/lib\"; _ \"example.com/other\")\nfunc main() {}\n"})
	if err := os.WriteFile(filepath.Join(dir, "go.mod"), []byte(mod), 0o666); err != nil {
		t.Fatal(err)
	}
	proxy := t.TempDir()
	for _, version := range []string{"v1.0.0", "v1.1.0", "v1.2.0"} {
		publish(t, proxy, "example.com/lib", version, "")
	}
	publish(t, proxy, "example.com/other", "v1.0.0", "require example.com/lib v1.1.0\n")
	t.Setenv("GOPROXY", "file://"+proxy)
	t.Setenv("GONOSUMDB", "example.com")
	cache := t.TempDir()
	t.Setenv("GOMODCACHE", cache)
	t.Cleanup(func() { // the go command makes its folders read-only
		_ = filepath.WalkDir(cache, func(path string, _ os.DirEntry, _ error) error { return os.Chmod(path, 0o700) })
	})

	exe, err := Build(Target{Dir: dir, Package: ".@example.com/lib@v1.1.0"})
	if err != nil {
		t.Fatal(err)
	}
	if info, err := buildinfo.Read(exe.File); err != nil || !strings.Contains(info.String(), "example.com/lib\tv1.1.0") {
		t.Errorf("built with %v, error %v; want example.com/lib v1.1.0", info, err)
	}
	if after, _ := os.ReadFile(filepath.Join(dir, "go.mod")); string(after) != mod {
		t.Errorf("go.mod has changed to\n%s", after)
	}
	for pkg, want := range map[string]string{
		".@example.com/lib@v1.0.0": "would use example.com/lib@v1.1.0 instead of example.com/lib@v1.0.0",
		".@example.com/lib@v1.3.0": "example.com/lib@v1.3.0",
	} {
		if _, err := Build(Target{Dir: dir, Package: pkg}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: error %v, want %q", pkg, err, want)
		}
	}
	publish(t, proxy, "example.com/unused", "v1.0.0", "")
	if _, err := Build(Target{Dir: dir, Package: ".@example.com/unused@v1.0.0"}); err == nil || !strings.Contains(err.Error(), "imports no package of") {
		t.Errorf("an unused module: error %v", err)
	}
}
