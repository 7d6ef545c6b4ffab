package host

import (
	"bytes"
	"strings"

	"distsim/internal/evidence"
	"distsim/internal/guests/container"
	"distsim/internal/guests/system/wire"
	"distsim/sim/history"
)

// inputDue is the timer that delivers the input of a shell.
type inputDue struct{}

func (inputDue) TypeName() string { return "guest.input" }

// shell implements container.Shell.
type shell struct {
	n        *node
	listener container.Listener
	input    []string // that has not been delivered
}

// SetListener implements container.Node.
func (n *node) SetListener(l container.Listener) { n.shell = &shell{n: n, listener: l} }

// openShell connects standard input, if the node is a shell.
func (n *node) openShell() {
	if n.shell != nil {
		n.tell(&wire.Message{Kind: wire.Input})
		n.shell.listener.Booted(n.shell)
	}
}

func (s *shell) Input(line string) {
	s.input = append(s.input, line)
	s.n.kernel.Interrupt(inputDue{})
}

func (s *shell) deliver() {
	for _, line := range s.input {
		terminal{s.n}.Input([]byte(line + "\n"))
	}
	s.input = nil
}

func (s *shell) Invoke(input any) func(succeeded bool, how string) {
	op := s.n.proc.Invoke(s.n.proc.NextOp(), input)
	s.n.kernel.InvokedBy(0)
	return func(succeeded bool, how string) {
		if succeeded {
			op.OK(history.OK.String())
		} else {
			op.Unknown(how)
		}
	}
}

func (s *shell) Log(line string) { s.n.proc.Logf("%s", line) }

func (s *shell) Reached(probe string) { s.n.proc.Reached(probe) }

// startsCommands reports whether a thread belongs to the shell's own script. That of a command has the name of its file.
func startsCommands(thread string) bool {
	return strings.HasSuffix(thread, " (sh)") || strings.HasSuffix(thread, " (tee)")
}

// sdkGreeting begins what the Python SDK prints when it is loaded.
const sdkGreeting = "Assertion output will be sent to: "

func (s *shell) LastWords(output []byte) (string, evidence.Quote) {
	l := logs{now: s.n.kernel.Now}
	for line := range bytes.Lines(output) {
		line = bytes.TrimRight(line, "\r\n")
		if len(line) > 0 && !bytes.HasPrefix(line, []byte(sdkGreeting)) && (l.recent.count == 0 || !followsError(line)) {
			l.recent.add(line, l.now())
		}
	}
	w := l.lastWords()
	return w.text, w.quote
}
