package maelstrom_test

import (
	"cmp"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
)

// compileNative builds a file of testdata/maelstrom/native as a program for challenge 1.
func compileNative(t *testing.T, compiler, file string, flags ...string) solution {
	t.Helper()
	needs(t, "cc", compiler)
	bin := filepath.Join(t.TempDir(), "node")
	cmd := exec.Command(compiler, append(flags, "-pthread", "-o", bin, filepath.Join(root, "testdata/maelstrom/native", file))...)
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return solution{challenge: "1", bin: bin, flags: "--time-limit 2"}
}

// buildRust builds the crate of solutions outside the repository, and returns the folder of its executables.
func buildRust(t *testing.T) string {
	t.Helper()
	needs(t, "cc", "cargo")
	cache, err := os.UserCacheDir()
	if err != nil {
		t.Fatal(err)
	}
	target := cmp.Or(os.Getenv("CARGO_TARGET_DIR"), filepath.Join(cache, "distsim", "cargo"))
	cmd := exec.Command("cargo", "build", "--locked", "--quiet", "--target-dir", target)
	cmd.Dir = filepath.Join(root, "testdata/maelstrom/rust")
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return filepath.Join(target, "debug")
}

// nativeSourcesFollowTheSeed requires each value that a program logs to be equal in two runs, and to differ between two seeds.
func nativeSourcesFollowTheSeed(t *testing.T, s solution, atLeast int) {
	t.Helper()
	values := func(seed string) [][]string {
		out, status := simctl(t, s.command(t, "--strict", "--seed", seed, "--no-explain", "--log-stderr")...)
		found := regexp.MustCompile(`n0: saw (\S+) (.*)`).FindAllStringSubmatch(out, -1)
		if status != 0 || len(found) < atLeast {
			t.Fatalf("exit status %d with %d values, want 0 and at least %d:\n%s", status, len(found), atLeast, out)
		}
		return found
	}
	first := values("1")
	t.Setenv("PADDING", strings.Repeat("x", 1000)) // moves the main thread's stack, as another shell would
	again, other := values("1"), values("2")
	for i := range first {
		if name, value := first[i][1], first[i][2]; again[i][2] != value || other[i][2] == value {
			t.Errorf("%s: seed 1 saw %s and then %s; seed 2 saw %s", name, value, again[i][2], other[i][2])
		}
	}
}

func TestCPrograms(t *testing.T) {
	s := compileNative(t, "cc", "sources.c")
	t.Run("sources", func(t *testing.T) { nativeSourcesFollowTheSeed(t, s, 14) })
	for _, c := range []struct{ mode, want string }{
		{"fork", "called fork, but the simulator cannot control child processes"},
		{"socket", "called socket, but the simulator cannot control sockets"},
		{"deadlock", "did not answer init"},
	} {
		t.Run(c.mode, func(t *testing.T) {
			s.args = []string{c.mode}
			s.fails(t, false, c.want)
		})
	}
}

func TestSweepCPlusPlus(t *testing.T) {
	sweep.Only(t)
	s := compileNative(t, "c++", "sources.cc", "-std=c++23")
	nativeSourcesFollowTheSeed(t, s, 4)
	s.args = []string{"without-stdio"}
	s.passes(t, 1, 2)
}

func TestSweepRust(t *testing.T) {
	sweep.Only(t)
	folder := buildRust(t)
	rust := func(name string, args ...string) solution {
		challenge := map[string]string{"sources": "1", "echo": "1", "broadcast": "3c", "counter": "4"}[name]
		return solution{challenge: challenge, bin: filepath.Join(folder, name), args: args}
	}
	t.Run("sources", func(t *testing.T) { nativeSourcesFollowTheSeed(t, rust("sources"), 14) })
	for _, name := range []string{"echo", "broadcast", "counter"} {
		t.Run("passes/"+name, func(t *testing.T) {
			from, to := seeds(t, 200, 1)
			rust(name).passes(t, from, to)
		})
	}
	t.Run("explained", rust("broadcast", "--mistake", "no-retry").isExplained)
	t.Run("repeats", func(t *testing.T) {
		from, to := seeds(t, 100, 1)
		rust("broadcast").repeats(t, from, to)
		rust("counter").repeats(t, from, from+1)
	})
	for _, c := range []struct{ name, mistake, want string }{
		{"echo", "no-flush", "print and flush"},
		{"echo", "wrong-field", "exit status 101"},
		{"broadcast", "no-retry", "lost"},
		{"broadcast", "any-ack", "lost"},
		{"counter", "sum-gossip", "wrong total"},
		{"counter", "gossip-on-change", "wrong total"},
	} {
		if c.name != "echo" && !testlevel.Further(t) {
			continue
		}
		t.Run("mistakes/"+c.mistake, func(t *testing.T) {
			rust(c.name, "--mistake", c.mistake).fails(t, explainsAll(t), c.want)
		})
	}
}
