package cli

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"golang.org/x/term"
)

// lineEditor is standard input on a terminal, with line editing and history. The terminal is in raw
// mode only while a line is typed, so commands print, fail and are interrupted as usual.
type lineEditor struct {
	app     *app
	editor  *term.Terminal
	keys    *keyboard
	pending bytes.Buffer // the rest of the last line
}

func (a *app) newLineEditor(prompt string) *lineEditor {
	keys := &keyboard{Writer: os.Stdout}
	editor := term.NewTerminal(keys, prompt)
	editor.History = commandHistory{editor.History}
	return &lineEditor{app: a, editor: editor, keys: keys}
}

// Read returns io.EOF after Ctrl-D, and the exit status of an interrupt after Ctrl-C.
func (e *lineEditor) Read(p []byte) (int, error) {
	if e.pending.Len() > 0 {
		return e.pending.Read(p)
	}
	line, err := e.readLine()
	if err == nil {
		e.pending.WriteString(line + "\n")
		return e.pending.Read(p)
	}
	fmt.Fprintln(e.app.out)
	if e.app.out.flush() == nil && errors.Is(err, io.EOF) && e.keys.interrupted {
		fmt.Fprintln(e.app.err, e.app.env.Program+": interrupted")
		err = status(exitInterrupted)
	}
	return 0, err
}

func (e *lineEditor) readLine() (string, error) {
	fd := int(os.Stdin.Fd())
	before, err := term.GetState(fd)
	if err != nil {
		return "", err
	}
	restore := func() { _ = term.Restore(fd, before) } // fails only if the terminal is gone
	e.app.signals.beforeExit.Store(&restore)
	defer restore()
	if _, err := term.MakeRaw(fd); err != nil {
		return "", err
	}
	if width, height, err := term.GetSize(int(os.Stdout.Fd())); err == nil && width > 0 {
		if err := e.editor.SetSize(width, height); err != nil {
			return "", err
		}
	}
	return e.editor.ReadLine()
}

// keyboard notices Ctrl-C, which term.Terminal reports as io.EOF, like Ctrl-D.
type keyboard struct {
	io.Writer
	interrupted bool
}

func (k *keyboard) Read(p []byte) (int, error) {
	const ctrlC = 3
	n, err := os.Stdin.Read(p)
	k.interrupted = k.interrupted || bytes.IndexByte(p[:n], ctrlC) >= 0
	// term.Terminal knows only xterm's Home and End; tmux, screen and the Linux console send these.
	return copy(p, strings.NewReplacer("\x1b[1~", "\x1b[H", "\x1b[4~", "\x1b[F").Replace(string(p[:n]))), err
}

// commandHistory leaves out empty lines and immediate repetitions. It has the last 100 commands, as term's own does.
type commandHistory struct{ term.History }

func (h commandHistory) Add(line string) {
	if strings.TrimSpace(line) != "" && (h.Len() == 0 || h.At(0) != line) {
		h.History.Add(line)
	}
}
