package cli_test

import (
	"archive/zip"
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"distsim/internal/dev/testlevel"
	"distsim/internal/self"
)

func TestSiteWithoutSources(t *testing.T) {
	refuses(t, on(t, "site", "out"), "site compiles this program to WebAssembly, but it cannot find the sources")
}

func TestSweepSourcesWhereTheProgramWasBuilt(t *testing.T) {
	in := fixtureIn(t, t.TempDir()).installed()
	checkout, err := filepath.Abs("../../..")
	in.do(err)
	r := in.run("exercise", "new", "echo")
	if mod, _ := os.ReadFile(filepath.Join(in.dir, "echo", "go.mod")); r.code != 0 || !strings.Contains(string(mod), checkout) {
		t.Errorf("exit %d, want a module that uses %s\n%s%s", r.code, checkout, mod, r.stderr)
	}
	refuses(t, in.run("zoo", "24", "--build", "buggy", "--main", "./nowhere"), filepath.Join(checkout, "nowhere"))
}

// dependentModule is a module whose distsim is the aviary, downloaded into a module cache of its own.
func dependentModule(t *testing.T) *invocation {
	testlevel.Costly(t)
	proxy, in := fixtureIn(t, t.TempDir()), fixtureIn(t, t.TempDir())
	const mod = "module distsim\n\ngo 1.27\n"
	var archive bytes.Buffer
	z := zip.NewWriter(&archive)
	for name, text := range map[string]string{
		"go.mod": mod, "main.go": aviary, "sim/sim.go": "package sim\n", "testdata/zoo/9-forgets.patch": bird("5", "durable", "false"),
	} {
		w, err := z.Create("example.org/distsim@v1.0.0/" + name)
		in.do(err)
		_, err = w.Write([]byte(text))
		in.do(err)
	}
	in.do(z.Close())
	const version = "example.org/distsim/@v/v1.0.0"
	in.do(os.MkdirAll(filepath.Join(proxy.dir, filepath.Dir(version)), 0o777))
	proxy.write(version+".zip", archive.String())
	proxy.write(version+".mod", mod)
	proxy.write(version+".info", `{"Version":"v1.0.0"}`)
	in.write("go.mod", "module example.org/app\n\ngo 1.27\n\nrequire distsim v0.0.0\n\nreplace distsim => example.org/distsim v1.0.0\n")
	in.env = []string{"GOPROXY=file:///" + strings.TrimPrefix(filepath.ToSlash(proxy.dir), "/"), "GOSUMDB=off", "GOPRIVATE=", "GONOPROXY=",
		"GOMODCACHE=" + t.TempDir(), "GOFLAGS=-modcacherw"}
	download := exec.Command("go", "mod", "download", self.Module)
	download.Dir, download.Env = in.dir, append(os.Environ(), in.env...)
	if out, err := download.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return in
}

// The go command refuses an overlay of files in the module cache.
func TestZooOfADependency(t *testing.T) {
	in, tmp := dependentModule(t), t.TempDir()
	in.env = append(in.env, "TMPDIR="+tmp)
	if r := in.run("zoo", "forgets", "--main", ".", "--bases", "1"); r.code != 0 || !strings.Contains(r.stdout, "5 seeds") {
		t.Errorf("exit %d, want the bug after 5 seeds\n%s%s", r.code, r.stdout, r.stderr)
	}
	if left, err := os.ReadDir(tmp); err != nil || len(left) > 0 {
		t.Errorf("temporary files are left: %v, %v", left, err)
	}
}
