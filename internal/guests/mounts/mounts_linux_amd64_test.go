package mounts

import (
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// machine makes files with a shell script in a new folder, whose subfolder test is that of a test.
func machine(t *testing.T, script string) (root string) {
	t.Helper()
	root, _ = filepath.EvalSymlinks(t.TempDir())
	shell(t, root, "mkdir test; "+script)
	return root
}

func shell(t *testing.T, dir, script string) {
	t.Helper()
	cmd := exec.Command("sh", "-ec", script)
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
}

// resolved is the command and the mounts from below root, which is spelled ~; or the error.
func resolved(root, program string, mounts ...string) string {
	words := strings.Fields(strings.ReplaceAll(program+" "+strings.Join(mounts, " "), "~", root))
	tree, err := Resolve(Request{Dir: root + "/test", Program: words[0], Mounts: words[1:]})
	if err != nil {
		return strings.ReplaceAll(err.Error(), root, "~")
	}
	text := strings.Join(tree.Command, " ") + " |"
	for _, m := range tree.Mounts {
		if within(root, m.Real) {
			text += " " + strings.Join(slices.Compact([]string{m.Path, m.Real}), "=")
		}
	}
	return strings.ReplaceAll(text, root, "~")
}

func TestProgramsBringTheirInstallations(t *testing.T) {
	root := machine(t, `mkdir -p py/bin py/lib shims conda/conda-meta conda/libexec/x test/.venv/bin test/app out other
		for f in py/bin/python3.11 conda/libexec/x/db out/server; do cp /bin/true $f; done
		ln -s python3.11 py/bin/snake; ln -s py current; ln -s $PWD/py/bin/snake test/.venv/bin/python
		echo "home = $PWD/py/bin" > test/.venv/pyvenv.cfg
		printf '#!/bin/sh\necho %s/py/bin/$2\n' $PWD > manager; printf '#!/bin/sh\nexec "%s/manager" exec "$0"\n' $PWD > shims/snake
		chmod +x manager shims/snake
		echo '#!/usr/bin/env -S snake -u' > test/app/a.py; echo "#!$PWD/test/.venv/bin/python" > test/.venv/bin/tool; echo '#!/bin/sh -e' > other/b.sh`)
	t.Setenv("PATH", root+"/shims")
	for program, want := range map[string]string{
		"snake":                             "~/py/bin/snake | ~/py",
		"~/current/bin/snake":               "~/current/bin/snake | ~/current ~/py",
		"~/conda/libexec/x/db":              "~/conda/libexec/x/db | ~/conda",
		"~/out/server":                      "/opt/guest/server | /opt/guest/server=~/out/server",
		"app/a.py":                          "~/py/bin/snake -u /opt/guest/app/a.py | /opt/guest/app=~/test/app ~/py",
		".venv/bin/tool":                    "/opt/guest/.venv/bin/python /opt/guest/.venv/bin/tool | /opt/guest/.venv=~/test/.venv ~/py",
		"../other/b.sh":                     "/bin/sh -e /opt/guest/b.sh | /opt/guest=~/other",
		"/bin/sh ../out ~/current/lib /lib": "/bin/sh | /opt/guest/out=~/out ~/current ~/py/lib",
	} {
		got := resolved(root, program)
		if !slices.Equal(slices.Sorted(strings.FieldsSeq(got)), slices.Sorted(strings.FieldsSeq(want))) || !strings.HasPrefix(got, want[:strings.Index(want, "|")]) {
			t.Errorf("%s: got %q, want %q", program, got, want)
		}
	}
}

func TestLibrariesAreFoundThroughRpath(t *testing.T) {
	if _, err := exec.LookPath("cc"); err != nil {
		t.Skip("it needs a C compiler")
	}
	root := machine(t, `mkdir -p far out/deps
		echo 'int a() { return 0; }' | cc -shared -xc - -o far/liba.so
		echo 'int a(); int b() { return a(); }' | cc -shared -fPIC -xc - -o out/deps/libb.so -Lfar -la -Wl,-rpath,$PWD/far
		echo 'int b(); int main() { return b(); }' | cc -xc - -o out/app -Lout/deps -lb '-Wl,-rpath,$ORIGIN/deps'`)
	got := resolved(root, "~/out/app")
	if !strings.Contains(got, " /opt/guest/deps/libb.so=~/out/deps/libb.so") || !strings.Contains(got, " ~/far/liba.so") {
		t.Errorf("got %q, want both libraries", got)
	}
}

func TestSavedPlansDoNotChangeTheTestsFolder(t *testing.T) {
	root := machine(t, `cd test; echo '#!/bin/sh' > a.sh; echo 'port: 1' > conf.yaml`)
	shell(t, root+"/test", `mkdir -p testdata/sim failures __pycache__; printf 'version: 1\nscenario: x\nseed: 1\n' > plan.yaml`)
	if got, want := resolved(root, "./a.sh"), "/bin/sh /opt/guest/a.sh | /opt/guest/a.sh=~/test/a.sh /opt/guest/conf.yaml=~/test/conf.yaml"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestMistakesAreNamed(t *testing.T) {
	root := machine(t, `mkdir x test/x; cd test; echo text > plain; echo '#!/no/python' > lost; printf '#!/bin/sh\r\n' > dos; echo '#!./self' > self
		head -c 100 /bin/true > cut; cp cut data; chmod +x cut; mkfifo pipe; printf '\357\273\277#!/bin/sh\n' > bom`)
	for program, want := range map[string]string{
		"no-such-program": "is not in PATH; install it",
		"plain":           "write ./plain",
		"./plain":         "neither a Linux executable nor a script",
		"./lost":          "/no/python does not exist",
		"./dos":           "no carriage return",
		"./bom":           "byte order mark",
		"./self":          "to a depth that Linux refuses",
		"./cut":           "is truncated",
		"./data":          "chmod +x",
		"./x":             "is not a regular file",
		"sh nothing":      `cannot mount "nothing": it does not exist`,
		"sh /":            "a node has its own",
		"sh pipe":         "neither a regular file nor a folder",
		"sh x ../x":       "both ~/test/x and ~/x would appear as /opt/guest/x",
	} {
		if got := resolved(root, program); !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", program, got, want)
		}
	}
}

func TestAJavaScriptFileBringsItsPackage(t *testing.T) {
	root := machine(t, `mkdir -p test/src test/node_modules; touch package.json test/package.json test/other; echo '#!/bin/sh' > test/src/a.js`)
	want := "/bin/sh /opt/guest/src/a.js | /opt/guest/node_modules=~/test/node_modules /opt/guest/package.json=~/test/package.json /opt/guest/src=~/test/src"
	if got := resolved(root, "src/a.js"); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
