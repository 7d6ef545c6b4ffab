package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"distsim/internal/self"
)

func TestAPackageOfDistsimMayNotSetAVariableOfAnother(t *testing.T) {
	const head = "package b\n\nimport a \"MODULE/cmd/hooks\"\n\nvar _ = a.Open\n\n"
	for _, c := range []struct {
		module, code string
		want         int
	}{
		{self.Module, "func init() { a.Open = func() {} }", 1},
		{self.Module, "func f() (n int) { n, a.Open = 1, nil; return n }", 1},
		{self.Module, "func f(a *struct{ Open func() }) { a.Open = nil }", 0},
		{self.Module, "func f() { a.Open() }", 0},
		{"example.com/own", "func init() { a.Open = nil }", 0},
	} {
		dir := t.TempDir()
		for name, text := range map[string]string{
			"go.mod":         "module " + c.module + "\n",
			"sim/sim.go":     "package sim\n",
			"cmd/hooks/a.go": "package hooks\n\nvar Open func()\n",
			"cmd/b/b.go":     strings.Replace(head, "MODULE", c.module, 1) + c.code,
		} {
			file := filepath.Join(dir, name)
			if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		r, err := lint(dir, nil)
		if err != nil {
			t.Fatal(err)
		}
		got := 0
		for _, f := range r.findings {
			if strings.HasPrefix(f.message, "injected: it sets hooks.Open") {
				got++
			}
		}
		if got != c.want {
			t.Errorf("%s in %s: got %v, want %d injected variables", c.code, c.module, r.findings, c.want)
		}
	}
}
