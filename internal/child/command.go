package child

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"time"
)

// Cmd is a command that ends with this process. It runs in a process group of its own, which the terminal's Ctrl-C does not reach.
type Cmd struct {
	*exec.Cmd
	OwnTemp        bool // it gets a TMPDIR that is removed when it ends, since a killed program leaves its files behind
	Foreground     bool // it stays in our process group, to use the terminal
	FixedAddresses bool // on Linux its addresses are not randomized, unless a container forbids that

	ctx      context.Context
	temp     string
	lifeline *os.File // the read end of a pipe whose write end all descendants inherit; may be nil
}

// Command is a program to run in a folder. The end of the context kills it and its descendants.
func Command(ctx context.Context, dir, program string, args ...string) *Cmd {
	c := &Cmd{Cmd: exec.CommandContext(ctx, program, args...), ctx: ctx}
	c.Dir, c.Cancel = dir, c.Kill
	return c
}

// GoCommand is the go command, with more environment variables.
func GoCommand(ctx context.Context, dir string, env []string, args ...string) *Cmd {
	c := Command(ctx, dir, "go", args...)
	c.Env, c.OwnTemp = WithoutJSON(append(c.Environ(), env...)), true
	if errors.Is(c.Err, exec.ErrNotFound) {
		c.Err = fmt.Errorf("there is no go command in PATH; install Go (https://go.dev/dl) or set PATH: %w", exec.ErrNotFound)
	}
	return c
}

// Go runs the go command, and returns what it printed; see [Cmd.Text].
func Go(ctx context.Context, dir string, env []string, args ...string) (string, error) {
	return GoCommand(ctx, dir, env, args...).Text("go " + args[0])
}

// Detached runs a program that may outlive this process, such as the user's browser.
func Detached(program string, args ...string) error { return exec.Command(program, args...).Run() }

// Start starts the command. The caller must call Wait.
func (c *Cmd) Start() (err error) {
	if c.OwnTemp {
		if c.temp, err = TempDir(); err == nil { // otherwise the program complains, if it needs one
			c.Env = append(c.Environ(), "TMPDIR="+c.temp, "GOTMPDIR="+c.temp)
		}
	}
	owned.Lock()
	if err = c.start(); err == nil {
		owned.running[c] = true
	}
	owned.Unlock()
	if err != nil {
		c.release()
	}
	return err
}

// Wait waits for the command. On Linux it then kills what is left of its group.
func (c *Cmd) Wait() error {
	err := c.wait()
	if c.ctx.Err() != nil || c.OwnTemp && c.ProcessState.ExitCode() < 0 {
		c.awaitDescendants() // of a killed command, before their files are removed
	}
	c.release()
	return err
}

// wait watches the context for as long as a descendant holds the output. Package exec stops when the command itself exits.
func (c *Cmd) wait() error {
	if c.Process == nil || c.WaitDelay > 0 {
		return c.Cmd.Wait()
	}
	stop := context.AfterFunc(c.ctx, func() { _ = c.Kill() }) // the group may be gone
	err := c.Cmd.Wait()
	if !stop() && err == nil {
		return c.ctx.Err()
	}
	return err
}

func (c *Cmd) release() {
	owned.Lock()
	delete(owned.running, c)
	if len(owned.running) == 0 {
		untie()
	}
	owned.Unlock()
	c.lifeline.Close()
	Remove(c.temp)
}

// awaitDescendants waits until a killed group has ended. The deadline is for a daemon that has left the group.
func (c *Cmd) awaitDescendants() {
	if c.lifeline.SetReadDeadline(time.Now().Add(2*time.Second)) == nil {
		_, _ = io.Copy(io.Discard, c.lifeline)
	}
}

// Run starts the command and waits for it.
func (c *Cmd) Run() error {
	if err := c.Start(); err != nil {
		return err
	}
	return c.Wait()
}

// Output runs the command, and returns its standard output.
func (c *Cmd) Output() ([]byte, error) {
	var out bytes.Buffer
	c.Stdout = &out
	err := c.Run()
	return out.Bytes(), err
}

// CombinedOutput runs the command, and returns its standard output and error.
func (c *Cmd) CombinedOutput() ([]byte, error) {
	var out bytes.Buffer
	c.Stdout, c.Stderr = &out, &out
	err := c.Run()
	return out.Bytes(), err
}

// Text is Output without the last line break. If the command fails, the error is an [*Error] with that name.
func (c *Cmd) Text(name string) (string, error) {
	var problems bytes.Buffer
	c.Stderr = &problems
	out, err := c.Output()
	if errors.As(err, new(*exec.ExitError)) {
		err = &Error{name, cmp.Or(strings.TrimSpace(problems.String()), err.Error())}
	}
	return strings.TrimRight(string(out), "\r\n"), err
}

// Error is a command that ran and failed.
type Error struct {
	Name    string
	Message string // its standard error, or else its exit status
}

func (e *Error) Error() string {
	return e.Name + " failed:\n  " + strings.ReplaceAll(e.Message, "\n", "\n  ")
}
