package cli_test

import (
	"bufio"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"

	"golang.org/x/term"
)

// stepper is replay -i on a terminal.
type stepper struct {
	t         *testing.T
	cmd       *exec.Cmd
	near, far *os.File
	screen    *bufio.Reader
	before    term.State
}

func startStepper(t *testing.T) *stepper {
	in := fixtureIn(t, t.TempDir())
	s := &stepper{t: t, cmd: in.command("replay", "doomed", "--seed", "2", "-i")}
	s.near, s.far = openPTY(t)
	t.Cleanup(func() { s.far.Close() })
	s.screen, s.before = bufio.NewReader(s.near), s.state()
	s.cmd.Stdin, s.cmd.Stdout, s.cmd.Stderr = s.far, s.far, s.far
	in.do(s.cmd.Start())
	s.untilPrompt()
	return s
}

func (s *stepper) state() term.State {
	state, err := term.GetState(int(s.far.Fd()))
	if err != nil {
		s.t.Fatal(err)
	}
	return *state
}

func (s *stepper) press(keys string) {
	if _, err := s.near.WriteString(keys); err != nil {
		s.t.Fatal(err)
	}
}

func (s *stepper) untilPrompt() (seen string) {
	for !strings.HasSuffix(seen, "\n> ") {
		more, err := s.screen.ReadString(' ')
		if seen += more; err != nil {
			s.t.Fatalf("no prompt after %q: %v", seen, err)
		}
	}
	return seen
}

func TestLineEditingAndHistory(t *testing.T) {
	const up, left, home = "\x1b[A", "\x1b[D", "\x1b[1~"
	s := startStepper(t)
	for _, c := range []struct{ keys, want string }{
		{"ac" + left + "b", `"abc"`},
		{"", "nothing to repeat"},
		{up + home + "x", `"xabc"`}, // the empty line is not in the history
		{up + up, `"abc"`},
	} {
		s.press(c.keys + "\r")
		if got := s.untilPrompt(); !strings.Contains(got, c.want) {
			t.Errorf("%q: got %q, want %s", c.keys, got, c.want)
		}
	}
	s.press("quit\r")
	exitCode(t, s.cmd.Wait())
}

func TestLineEditorRestoresTheTerminal(t *testing.T) {
	for _, c := range []struct {
		name, keys string
		code       int
	}{{"quit", "q\r", 0}, {"Ctrl-D", "\x04", 0}, {"Ctrl-C", "sho\x03", 130}, {"SIGTERM", "", 130}} {
		s := startStepper(t)
		if s.state() == s.before {
			t.Errorf("%s: the terminal is not in raw mode at the prompt", c.name)
		}
		if s.press(c.keys); c.keys == "" {
			_ = s.cmd.Process.Signal(syscall.SIGTERM)
		}
		if code := exitCode(t, s.cmd.Wait()); code != c.code || s.state() != s.before {
			t.Errorf("%s: exit %d, want %d; terminal restored: %v", c.name, code, c.code, s.state() == s.before)
		}
	}
}
