//go:build linux && amd64

package servers

// The tests that need the servers are in adapters/postgres and adapters/redis.

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// tree returns a folder with these empty, executable files.
func tree(t *testing.T, files ...string) string {
	root := t.TempDir()
	for _, file := range files {
		path := filepath.Join(root, file)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, nil, 0o755); err != nil {
			t.Fatal(err)
		}
	}
	return root
}

func TestPostgresInPathPrecedesLatestPackage(t *testing.T) {
	root := tree(t, "debian/9.6/bin/postgres", "debian/15/bin/postgres", "debian/16/bin/psql", "conda/bin/postgres", "links/other")
	if err := os.Symlink(root+"/conda/bin/postgres", root+"/links/postgres"); err != nil {
		t.Fatal(err)
	}
	for path, want := range map[string]string{"/none": "/debian/15", "/conda/bin": "/conda", "/links": "/conda"} {
		t.Setenv("PATH", root+path)
		if got := findPostgres(root + "/debian"); !strings.HasSuffix(got.path, want+"/bin/postgres") {
			t.Errorf("PATH=%s: found %v, want the one in %s", path, got, want)
		}
	}
}

func TestOnlyFoldersOfPrefixAreMounted(t *testing.T) {
	root := tree(t, "bin/postgres", "lib/libpq.so", "private/notes")
	for path, want := range map[string][]string{root + "/bin/postgres": {root + "/bin", root + "/lib"}, "/usr/bin/redis-server": nil, "/bin/redis-server": nil} {
		if got := (installation{path: path}).mounts(); !slices.Equal(got, want) {
			t.Errorf("%s: mounts %q, want %q", path, got, want)
		}
	}
}

func TestMissingServerNamesItsPackage(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	for name, s := range map[string]Server{"redis-server": Redis(), "postgresql": postgres(findPostgres(t.TempDir()), noLocale, "")} {
		t.Run(name, func(t *testing.T) {
			defer func() {
				if got := fmt.Sprint(recover()); !strings.Contains(got, "apt-get install "+name) {
					t.Errorf("Node panics with %q, want the package", got)
				}
			}()
			s.Node()
		})
	}
}

func TestScriptsKeepTextAsItIs(t *testing.T) {
	const text = "SELECT '{n}', '1', E'\\n\\c', $$ 100%s $HOME `x` $$;\n\n\\echo \"é\""
	script := appendTo("file", text)
	if strings.Contains(script, "{n}") {
		t.Errorf("the script has a placeholder: %s", script)
	}
	sh := exec.Command("/bin/sh", "-ec", script+"cat file")
	sh.Dir = t.TempDir()
	if got, err := sh.Output(); err != nil || string(got) != text+"\n" {
		t.Errorf("the script wrote %q (%v), want %q", got, err, text)
	}
}
