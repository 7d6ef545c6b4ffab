package maelstrom_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
)

// The tests run on the first python3 of PATH.

func python(challenge, file string, args ...string) solution {
	return solution{challenge: challenge, bin: "testdata/maelstrom/python/" + file, args: args}
}

// pythonScript is a program for challenge 1 with some text.
func pythonScript(t *testing.T, text string) solution {
	t.Helper()
	path := filepath.Join(t.TempDir(), "main.py")
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return solution{challenge: "1", bin: path}
}

// pythonLog is the report of one seed with the nodes' logs. The seed must pass, and the program must get to its last line.
func pythonLog(t *testing.T, file, seed, last string) string {
	t.Helper()
	out, status := simctl(t, python("1", file).command(t, "--seed", seed, "--no-explain", "--log-stderr")...)
	if status != 0 || !strings.Contains(out, last) {
		t.Fatalf("exit status %d, want 0 and %q:\n%s", status, last, out)
	}
	return out
}

func TestPythonSourcesFollowTheSeed(t *testing.T) {
	needs(t, "python3")
	t.Setenv("PYTHONHASHSEED", "")
	sample := func(seed string) [][]string {
		return regexp.MustCompile(`sample (\S+) = (.*)`).FindAllStringSubmatch(pythonLog(t, "sources.py", seed, "all sampled"), -1)
	}
	first := sample("1")
	t.Setenv("PYTHONMALLOC", "malloc") // moves all objects, in case their addresses matter
	again, other := sample("1"), sample("2")
	if len(first) == 0 || len(again) != len(first) || len(other) != len(first) {
		t.Fatalf("the runs have %d, %d and %d samples", len(first), len(again), len(other))
	}
	for i := range first {
		if name, value := first[i][1], first[i][2]; again[i][2] != value || other[i][2] == value {
			t.Errorf("%s: seed 1 saw %s and then %s; seed 2 saw %s", name, value, again[i][2], other[i][2])
		}
	}
}

func TestPythonReadsInputInEveryWay(t *testing.T) {
	needs(t, "python3")
	pythonLog(t, "readers.py", "1", "all read")
}

func TestSweepPythonFailuresAreReported(t *testing.T) {
	needs(t, "python3")
	type failure struct {
		name, script string
		want         []string
	}
	for _, c := range testlevel.Cases(t, 1, []failure{
		{"exception", "{}['key']", []string{"exit status 1", `main.py", line 1`, "KeyError: 'key'"}},
		{"child", "import os; os.system('true')", []string{"distsim cannot simulate child processes"}},
		{"syntax", "def", []string{"exit status 1", "SyntaxError"}},
		{"exit", "exit(3)", []string{"exit status 3"}},
		{"deadlock", "import threading; threading.Event().wait()", []string{"did not answer init"}},
		{"read-all", "import sys; sys.stdin.read()", []string{"did not answer init"}},
		{"daemon", "import threading as t; t.Thread(target=t.Event().wait, daemon=True).start()", []string{"exit status 0"}},
		{"multiprocessing", "import multiprocessing as m; m.Process().start()", []string{"distsim cannot simulate child processes"}},
		{"socket", "import socket; socket.socket().bind(('127.0.0.1', 0))", []string{"distsim cannot simulate sockets"}},
		{"signal", "import signal; signal.alarm(1)", []string{"distsim cannot simulate signals"}},
	}) {
		t.Run(c.name, func(t *testing.T) {
			pythonScript(t, c.script).fails(t, false, c.want...)
		})
	}
}

// The first line selects the environment, and its -u stands in for the missing flush.
func TestSweepPythonUsesTheVirtualEnvironmentAndOptionsOfTheFirstLine(t *testing.T) {
	sweep.Only(t)
	needs(t, "python3")
	t.Setenv("PYTHONUNBUFFERED", "")
	venv := t.TempDir()
	if out, err := exec.Command("python3", "-m", "venv", "--without-pip", venv).CombinedOutput(); err != nil {
		t.Fatalf("%v:\n%s", err, out)
	}
	packages, _ := filepath.Glob(filepath.Join(venv, "lib/python*/site-packages")) // the pattern is valid
	echo, err := os.ReadFile(filepath.Join(root, python("1", "echo.py").bin))
	if err != nil || len(packages) == 0 {
		t.Fatal(err, packages)
	}
	if err := os.WriteFile(filepath.Join(packages[0], "installed.py"), echo, 0o600); err != nil {
		t.Fatal(err)
	}
	s := pythonScript(t, "#!"+venv+"/bin/python -u\nimport installed")
	s.args = []string{"--mistake", "no-flush"}
	s.passes(t, 1, 1)
}
