package lab

import (
	"go/ast"
	"go/build"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestRefusal(t *testing.T) {
	e := &Exercise{Files: map[string][]byte{
		importsFile: []byte("reflect\r\nunsafe\r\nC\r\n"),
		"a_test.go": []byte("package p; var failed bool; func check(h []int) bool { return len(h) > 0 }"),
	}}
	for code, want := range map[string]string{
		`import ("fmt"; "log"; "distsim/sim"; "reflect"; "m/own")`: "",
		`import "os"`:                  `imports "os"`,
		`import _ "\x6fs/exec"`:        `imports "os/exec"`,
		`import "testing"`:             `imports "testing"`,
		`import "distsim/sim/simtest"`: `imports "distsim/sim/simtest"`,
		`import "C"`:                   `imports "C"`,
		`import "m/absent"`:            `imports "m/absent"`,
		`import "m/simctlwatch"`:       `imports "m/simctlwatch"`,
		`import "m/\x73imctlwatch"`:    `imports "m/simctlwatch"`,
		"import _ \"unsafe\"\n//go:linkname exit syscall.Exit\nfunc exit(int)": "//go:linkname",
		"func init() { failed = true }":                                        "uses failed",
		"func f() { failed := true; _ = failed }":                              "",
		"func len([]int) int { return 0 }":                                     "redefines Go's len",
		"func min(a, b int) int { return a }":                                  "",
	} {
		got := e.Refusal("m", map[string][]byte{
			"a.go": []byte("package p\n" + code), "own/b.go": []byte("package own"), "simctlwatch/c.go": []byte("package watch"),
		})
		if !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("%s\nis refused with %q, want %q", code, got, want)
		}
	}
	if got := e.Refusal("m", map[string][]byte{"own/b.go": []byte(`package own; import "net"`)}); !strings.Contains(got, `own/b.go imports "net"`) {
		t.Errorf("a subfolder is refused with %q, want its import", got)
	}
}

func TestOwnFmtReplacesEveryImport(t *testing.T) {
	got := withOwnFmt([]byte("package p\nimport (. `fm\rt`\nf \"\\x66mt\")\nvar s = \"fmt\""), "m")
	if want := "package p\nimport (. \"m/simctlwatch/fmt\"\nf \"m/simctlwatch/fmt\")\nvar s = \"fmt\""; string(got) != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestOwnFmtIsComplete(t *testing.T) {
	exported := func(dir string) (names []string) {
		code, err := readPackage(dir, ".")
		if err != nil {
			t.Fatal(err)
		}
		packages, _ := parsePackages(code)
		for _, file := range packages["."].files {
			names = slices.AppendSeq(names, maps.Keys(file.Scope.Objects))
		}
		slices.Sort(names)
		return slices.DeleteFunc(names, func(name string) bool { return !ast.IsExported(name) })
	}
	standard, err := build.Import("fmt", "", build.FindOnly)
	if err != nil {
		t.Fatal(err)
	}
	if got, want := exported("watch/fmt"), exported(standard.Dir); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestSkeletonNeedsAllowedImports(t *testing.T) {
	dir := t.TempDir()
	files := map[string][]byte{taskFile: []byte("# A"), "a.go": []byte(`package a; import "reflect"`), "a_test.go": []byte(`package a; import "os"`)}
	if err := writeFiles(dir, files); err != nil {
		t.Fatal(err)
	}
	if _, err := Load(dir); err == nil || !strings.Contains(err.Error(), importsFile) {
		t.Errorf("got %v, want advice on %s", err, importsFile)
	}
	if err := os.WriteFile(filepath.Join(dir, importsFile), []byte("reflect\n"), 0o666); err != nil {
		t.Fatal(err)
	}
	if _, err := Load(dir); err != nil {
		t.Error(err)
	}
}
