package cli_test

import (
	"bytes"
	"strings"
	"testing"
)

// typed runs a command of the fixtures that reads its standard input.
func typed(t *testing.T, input string, args ...string) result {
	t.Helper()
	cmd := fixtureIn(t, t.TempDir()).command(args...)
	var stdout, stderr bytes.Buffer
	cmd.Stdin, cmd.Stdout, cmd.Stderr = strings.NewReader(input), &stdout, &stderr
	return result{code: exitCode(t, cmd.Run()), stdout: stdout.String(), stderr: stderr.String()}
}

// Through a pipe there is no prompt, and the end of the input ends the session well whatever the verdict is.
func TestInteractiveReplay(t *testing.T) {
	r := typed(t, "until ask\ndrop\nsave branch.yaml\nshaw\n", "replay", "doomed", "--seed", "2", "-i", "--from", "1ms")
	for _, want := range []string{"doomed, seed 2: violated", "\n✗ ", "The plan has no faults.", "c1 invokes c1#2", "dropped c1's ask to n1", "still violated", "simctl replay branch.yaml", `did you mean "show"?`} {
		if r.code != 0 || !strings.Contains(r.stdout, want) {
			t.Errorf("exit %d, and want %q in\n%s%s", r.code, want, r.stdout, r.stderr)
		}
	}
	if strings.Contains(r.stdout, "\n> ") || strings.Contains(r.stdout, "\x1b") {
		t.Errorf("a prompt or colour in a pipe:\n%q", r.stdout)
	}
	if r := typed(t, "next\n", "replay", "garish", "-i"); strings.ContainsAny(r.stdout, "\x1b\x07") {
		t.Errorf("a text of the system reaches the terminal as it is:\n%q", r.stdout)
	}
	for _, flags := range []string{"--json", "--html=x", "--events", "--to=1s"} {
		if r := typed(t, "", "replay", "calm", "-i", flags); r.code != 2 || !strings.Contains(r.stderr, "cannot be combined with --interactive") {
			t.Errorf("%s: exit %d, %s", flags, r.code, r.stderr)
		}
	}
}
