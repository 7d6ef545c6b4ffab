package revision_test

import (
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"distsim/cmd/simctl/internal/revision"
	"distsim/internal/child"
	"distsim/internal/dev/testlevel"
)

// files are contents by path.
type files map[string]string

// tree is a folder with a space in its name, whose subfolder repo is a git repository.
type tree struct {
	*testing.T
	root string
}

func newTree(t *testing.T, f files) tree {
	testlevel.Costly(t)
	if _, err := exec.LookPath("git"); err != nil {
		t.Skip("needs git")
	}
	root, err := filepath.EvalSymlinks(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	for name, value := range map[string]string{"GOWORK": "", "GOFLAGS": "", "GOPROXY": "off", "GIT_CONFIG_GLOBAL": os.DevNull, "GIT_CEILING_DIRECTORIES": root} {
		t.Setenv(name, value)
	}
	x := tree{t, filepath.Join(root, "my code")}
	x.write(f)
	x.git("repo", "init", "-q")
	x.commit("repo")
	t.Chdir(x.root)
	return x
}

func (x tree) write(f files) {
	for name, text := range f {
		path := filepath.Join(x.root, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
			x.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o666); err != nil {
			x.Fatal(err)
		}
	}
}

func (x tree) git(dir string, args ...string) {
	x.Helper()
	args = append([]string{"-C", filepath.Join(x.root, dir), "-c", "user.name=t", "-c", "user.email=t@example.com"}, args...)
	if out, err := exec.Command("git", args...).CombinedOutput(); err != nil {
		x.Fatalf("git %s: %v\n%s", args, err, out)
	}
}

func (x tree) commit(dir string) {
	x.git(dir, "add", "-A")
	x.git(dir, "commit", "-q", "-m", "change")
}

// snapshot is every file and folder, those of git too, with the time of its last change.
func (x tree) snapshot() files {
	all := files{}
	err := filepath.WalkDir(x.root, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		info, err := d.Info()
		if data, _ := os.ReadFile(path); err == nil {
			all[path] = info.ModTime().String() + string(data)
		}
		return err
	})
	if err != nil {
		x.Fatal(err)
	}
	return all
}

// docs opens a version of a package, and returns the comments of all packages that go would build it from.
func (x tree) docs(name, pkg string) (string, error) {
	v, err := revision.Find(x.Context(), name, filepath.Join(x.root, pkg))
	if err != nil {
		return "", err
	}
	dir, env, err := v.Open(x.Context(), x.TempDir())
	if err != nil {
		return "", err
	}
	out, err := child.Go(x.Context(), dir, env, "list", "-deps", "-f", "{{.Doc}}", ".")
	return strings.Join(strings.Fields(out), " "), err
}

const (
	appMod  = "module app\ngo 1.22\n"
	libMod  = "module lib\ngo 1.22\n"
	needLib = appMod + "require lib v0.0.0\nreplace lib => "
	store   = "// then\npackage store\nimport _ \"lib\"\n"
	lib     = "// lib-then\npackage lib\n"
)

// The store and its library are both edited after the commit. What git tracks must come from the commit.
func TestLayouts(t *testing.T) {
	const outside, tracked = "lib-now then", "lib-then then"
	for name, c := range map[string]struct {
		module, lib string
		more        files
		want        string
	}{
		"replace outside":  {"repo", "lib", files{"repo/go.mod": needLib + "../lib"}, outside},
		"in a subfolder":   {"repo/a b", "lib", files{"repo/a b/go.mod": needLib + "../../lib"}, outside},
		"replace inside":   {"repo/app", "repo/lib", files{"repo/app/go.mod": needLib + "../lib"}, tracked},
		"out and back in":  {"repo/app", "repo/lib", files{"repo/app/go.mod": needLib + "../../repo/lib"}, tracked},
		"replace ignored":  {"repo", "repo/lib", files{"repo/go.mod": needLib + "./lib", "repo/.gitignore": "lib"}, outside},
		"export-ignore":    {"repo", "lib", files{"repo/go.mod": needLib + "../lib", "repo/.gitattributes": "store export-ignore"}, outside},
		"go.work tracked":  {"repo", "lib", files{"repo/go.work": "go 1.22\nuse .\nuse ../lib"}, outside},
		"go.work ignored":  {"repo/app", "repo/lib", files{"repo/go.work": "go 1.22\nuse ./app\nuse ./lib", "repo/.gitignore": "go.work"}, tracked},
		"go.work outside":  {"repo", "lib", files{"go.work": "go 1.22\nuse ./repo\nuse ./lib"}, outside},
		"go.work, replace": {"repo", "lib", files{"go.work": "go 1.22\nuse ./repo", "repo/go.mod": needLib + "../lib"}, outside},
		"vendor": {"repo", "lib", files{"repo/go.mod": needLib + "../lib", "repo/vendor/lib/lib.go": lib,
			"repo/vendor/modules.txt": "# lib v0.0.0 => ../lib\n## explicit; go 1.22\nlib\n# lib => ../lib\n"}, tracked},
	} {
		t.Run(name, func(t *testing.T) {
			f := files{c.module + "/go.mod": appMod, c.module + "/store/store.go": store, c.lib + "/go.mod": libMod, c.lib + "/lib.go": lib}
			maps.Copy(f, c.more)
			x := newTree(t, f)
			x.write(files{c.module + "/store/store.go": strings.Replace(store, "then", "now", 1), c.lib + "/lib.go": strings.Replace(lib, "then", "now", 1)})
			before := x.snapshot()
			if got, err := x.docs("HEAD", c.module+"/store"); got != c.want || err != nil {
				t.Errorf("got %q, %v; want %q", got, err, c.want)
			}
			if !maps.Equal(before, x.snapshot()) {
				t.Error("files outside the temporary folder have changed")
			}
		})
	}
}

func TestSubmoduleHasItsRecordedCommit(t *testing.T) {
	x := newTree(t, files{"repo/go.mod": needLib + "./lib", "repo/store/store.go": store})
	x.write(files{"repo/lib/go.mod": libMod, "repo/lib/lib.go": lib})
	x.git("repo/lib", "init", "-q")
	x.commit("repo/lib")
	x.commit("repo")
	x.write(files{"repo/lib/lib.go": "// lib-now\npackage lib\n"})
	x.commit("repo/lib")
	if got, err := x.docs("HEAD", "repo/store"); got != "lib-then then" || err != nil {
		t.Errorf("got %q, %v", got, err)
	}
}

// Neither the work tree nor .git changes, with staged, stashed and untracked changes, and with the variables of a hook.
func TestRepositoryIsOnlyRead(t *testing.T) {
	version := func(name string) files { return files{"repo/p/p.go": "// " + name + "\npackage p\n"} }
	x := newTree(t, files{"repo/go.mod": appMod, "repo/p/p.go": "// first\npackage p\n"})
	x.git("repo", "config", "core.splitIndex", "true")
	x.write(version("second"))
	x.commit("repo")
	x.write(version("stashed"))
	x.git("repo", "stash", "-q")
	x.write(version("staged"))
	x.git("repo", "add", "-A")
	x.write(version("edited"))
	x.write(files{"repo/p/untracked.go": "package wrong\n"})
	t.Setenv("GIT_DIR", ".git")
	t.Setenv("GIT_INDEX_FILE", filepath.Join(x.root, "repo", ".git", "index"))
	before := x.snapshot()
	for name, want := range map[string]string{"HEAD": "second", "HEAD~1": "first", "stash@{0}": "stashed"} {
		if got, err := x.docs(name, "repo/p"); got != want || err != nil {
			t.Errorf("%s: got %q, %v; want %q", name, got, err, want)
		}
	}
	if !maps.Equal(before, x.snapshot()) {
		t.Error("the repository has changed")
	}
}

func TestNames(t *testing.T) {
	x := newTree(t, files{"repo/README": "", "plain/p/p.go": "package p\n", "empty/README": "",
		"both/app/go.mod": appMod, "both/app/p/p.go": "// folder\npackage p\n"})
	x.write(files{"repo/app/go.mod": appMod, "repo/app/p/p.go": "// commit\npackage p\n"})
	x.commit("repo")
	x.git("repo", "branch", "both")
	x.git("repo", "branch", "team/topic")
	x.git("repo", "update-ref", "refs/tags/-x", "HEAD")
	for name, want := range map[string]string{
		"./both": "folder", "both/app": "folder", "both/app/p": "folder", "both~0": "commit", "team/topic": "commit", "refs/tags/-x": "commit",
		"both":         "both a folder and a git revision; write ./both for the folder, or both~0",
		"-x":           "looks like a flag",
		"--output=x":   "looks like a flag",
		"nothing":      "no such folder or git revision in " + filepath.Join(x.root, "repo"),
		"HEAD^{tree}":  "no such folder or git revision",
		"HEAD~1..HEAD": "no such folder or git revision",
		"^HEAD":        "no such folder or git revision",
		"./nothing":    "there is no such folder",
		"empty":        "has no package p",
		"repo":         "has the current sources",
		"HEAD~1":       "has no Go files in " + filepath.Join("app", "p"),
	} {
		got, err := x.docs(name, "repo/app/p")
		if err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, want) || err != nil && !strings.Contains(want, " ") {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
	if _, err := x.docs("HEAD", "plain/p"); err == nil || !strings.Contains(err.Error(), "is not in a git repository") {
		t.Errorf("outside a repository: %v", err)
	}
	t.Setenv("PATH", "")
	if _, err := x.docs("HEAD", "repo/app/p"); err == nil || !strings.Contains(err.Error(), "no git command in PATH") {
		t.Errorf("without git: %v", err)
	}
	if _, err := revision.Find(t.Context(), "both", filepath.Join(x.root, "repo/app/p")); err != nil {
		t.Errorf("a folder without git: %v", err)
	}
}
