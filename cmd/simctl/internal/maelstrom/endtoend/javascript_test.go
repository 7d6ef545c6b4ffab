package maelstrom_test

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"distsim/internal/dev/testlevel"
)

func javaScript(challenge, file string, args ...string) solution {
	return solution{challenge: challenge, bin: "testdata/maelstrom/javascript/" + file, args: args}
}

func TestJavaScriptSourcesFollowTheSeed(t *testing.T) {
	needs(t, "node")
	s := javaScript("1", "sources.mjs", filepath.Join(t.TempDir(), "log"))
	s.flags = "--time-limit 2"
	sample := func(seed string) [][]string {
		out, status := simctl(t, s.command(t, "--seed", seed, "--no-explain", "--log-stderr")...)
		if status != 0 || !strings.Contains(out, "all sampled") {
			t.Fatalf("exit status %d:\n%s", status, out)
		}
		return regexp.MustCompile(`sample (\S+) = (.*)`).FindAllStringSubmatch(out, -1)
	}
	first, again, other := sample("1"), sample("1"), sample("2")
	if len(first) == 0 || len(again) != len(first) || len(other) != len(first) {
		t.Fatalf("the runs have %d, %d and %d samples", len(first), len(again), len(other))
	}
	for i := range first {
		if name, value := first[i][1], first[i][2]; again[i][2] != value || other[i][2] == value {
			t.Errorf("%s: seed 1 saw %s and then %s; seed 2 saw %s", name, value, again[i][2], other[i][2])
		}
	}
}

func TestSweepJavaScriptStyles(t *testing.T) {
	needs(t, "node")
	type style struct {
		name    string
		failure []string // texts of its report
	}
	for _, c := range testlevel.Cases(t, 1, []style{
		{"read-sync", nil},
		{"throw", []string{"exit status 1", "Error: thrown by a timer"}},
		{"child", []string{"uses a child process, which the simulator cannot control"}},
		{"read-stream", nil},
		{"catch-all", nil},
		{"read-all", []string{"did not answer init"}},
		{"return", []string{"exit status 0"}},
		{"child-sync", []string{"uses a child process"}},
		{"worker", []string{"uses a worker thread"}},
		{"socket", []string{"uses a socket"}},
	}) {
		t.Run(c.name, func(t *testing.T) {
			if s := javaScript("1", "styles.cjs", c.name); c.failure == nil {
				s.passes(t, 1, 1)
			} else {
				s.fails(t, false, c.failure...)
			}
		})
	}
}
