package simtest

import (
	"os"
	"path/filepath"
	"testing"
)

func TestSimctlCommandFitsTheModule(t *testing.T) {
	const (
		module   = "example.com/kit"
		pkg      = module + "/cmd/simctl"
		required = "module example.com/app\nrequire (\n\t" + module + " v1.2.3 // indirect\n)\n"
		replaced = required + "replace " + module + " => ../kit\n"
	)
	vendored := []string{"vendor/" + module + "/sim/simtest/doc.go"}
	for _, c := range []struct {
		name, goMod string
		files       []string
		want        string
	}{
		{"replaced", replaced, nil, "go run -mod=mod " + pkg},
		{"replaced in a block", required + "replace (\r\n\t" + module + " v1.2.3 => ../kit\r\n)\r\n", nil, "go run -mod=mod " + pkg},
		{"a tool", replaced + "tool " + pkg + "\n", nil, "go run " + pkg},
		{"a tool in a comment", replaced + "// tool " + pkg + "\n", nil, "go run -mod=mod " + pkg},
		{"itself", "module " + module + "\n", nil, "go run " + pkg},
		{"published", required, nil, "go run " + pkg + "@v1.2.3"},
		{"another version excluded", required + "exclude " + module + " v1.3.0\n", nil, "go run " + pkg + "@v1.2.3"},
		{"published and vendored", required, vendored, "go run " + pkg + "@v1.2.3"},
		{"vendored", replaced, vendored, "go get -tool " + pkg + " && go mod vendor && go run " + pkg},
		{"a vendored tool", replaced + "tool " + pkg + "\n", append(vendored, "vendor/"+pkg+"/main.go"), "go run " + pkg},
		{"workspace", replaced, []string{"go.work"}, "go run " + pkg},
		{"member of a vendored workspace", replaced, []string{"go.work", "vendor/modules.txt"}, "go run " + pkg},
		{"vendored workspace", replaced, append(vendored, "go.work"), "go get -tool " + pkg + " && go work vendor && go run " + pkg},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Setenv("GOWORK", "")
			root := t.TempDir()
			write(t, filepath.Join(root, "go.mod"), c.goMod)
			for _, name := range c.files {
				file := filepath.Join(root, name)
				if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
					t.Fatal(err)
				}
				write(t, file, "")
			}
			if got := simctlCommand(module, root, workspaceOf(root)); got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

func TestWorkspaceFollowsTheVariable(t *testing.T) {
	above := t.TempDir()
	write(t, filepath.Join(above, "go.work"), "")
	other := filepath.Join(above, "other")
	for variable, want := range map[string]string{"": above, "auto": above, "off": "", filepath.Join(other, "x.work"): other} {
		t.Setenv("GOWORK", variable)
		if got := workspaceOf(filepath.Join(above, "app")); got != want {
			t.Errorf("GOWORK=%s: got %q, want %q", variable, got, want)
		}
	}
}
