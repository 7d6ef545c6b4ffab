package cli_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"distsim/internal/dev/testlevel"
)

func TestRunsSayWhatTheyShow(t *testing.T) {
	testlevel.Costly(t)
	redAndBlue, err := os.ReadFile("../../../docs/split-brain.yaml")
	if err != nil {
		t.Fatal(err)
	}
	in := &invocation{t: t, dir: t.TempDir(), real: true}
	for name, plan := range map[string]string{
		"colors.yaml": string(redAndBlue),
		"remedy.yaml": strings.Replace(string(redAndBlue), "for: 1s", "for: 100ms", 1),
		"offset.yaml": "version: 1\nscenario: raft\nseed: 1\nfaults:\n  - clock_offset: {target: n2, by: 1s}\n    at: 0s\n",
	} {
		in.do(os.WriteFile(filepath.Join(in.dir, name), []byte(plan), 0o600))
	}
	for _, c := range []struct{ command, want, unwanted string }{
		{"run kv-tombstone", "such as: simctl run kv-tombstone --seed 4\n", ""},
		{"run split-brain --seed 2 --set keys=1000", `discarded acknowledged writes to 24 keys, such as k427 = "c4#33"`, ""},
		{"run even-cluster", "Expected panic: raft: a leader overwrites a committed entry (-v prints the stack)\n", "goroutine"},
		{"run even-cluster -v", "goroutine", "Expected panic"},
		{"run lock-skew --set ppm=300000 --seed 1", "The clock of c1 runs slow", "clock of c3"},
		{"run remedy.yaml", "split-brain, seed 1: PASS", ""},
		{"run offset.yaml", "no effect: 1 clock_offset (no node read the wrong wall clock)\n", ""},
		{"replay livelock --seed 1 --set nodes=2 --trace", "Reply{refused, no leader known}", "(0 steps"},
	} {
		r := in.run(strings.Fields(c.command)...)
		out := r.stdout + r.stderr
		if r.code != 0 || !strings.Contains(out, c.want) || c.unwanted != "" && strings.Contains(out, c.unwanted) {
			t.Errorf("%s: exit %d, want 0 and %q without %q:\n%s", c.command, r.code, c.want, c.unwanted, out)
		}
	}
	stepper := in.command("replay", "colors.yaml", "-i")
	stepper.Stdin = strings.NewReader("to 1.2s\nshow n1 n3\n")
	out, err := stepper.Output()
	n1, n3, _ := strings.Cut(string(out), "n3 at 1.200s")
	if err != nil || !strings.Contains(n1, "x=red") || !strings.Contains(n3, "x=blue") {
		t.Errorf("show: %v; want x=red on n1 and x=blue on n3:\n%s", err, out)
	}
}
