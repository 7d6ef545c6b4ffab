// Package child runs programs that leave no process behind when their context ends.
package child

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os/exec"
	"strings"
)

// Go runs the go command in a folder, with more environment variables, and returns what it printed. When
// the context ends, so do the compilers that go has started.
func Go(ctx context.Context, dir string, env []string, args ...string) (string, error) {
	cmd := Command(ctx, dir, "go", args)
	cmd.Env = append(cmd.Environ(), env...)
	return Output(cmd, "go "+args[0])
}

// Command is a program to run in a folder. The end of the context kills it and its children.
func Command(ctx context.Context, dir, program string, args []string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Dir = dir
	inGroup(cmd)
	return cmd
}

// Output runs a command. If that fails, the error has its messages.
func Output(cmd *exec.Cmd, name string) (string, error) {
	var problems bytes.Buffer
	cmd.Stderr = &problems
	out, err := cmd.Output()
	if errors.As(err, new(*exec.ExitError)) {
		err = fmt.Errorf("%s failed:\n  %s", name, strings.ReplaceAll(strings.TrimSpace(problems.String()), "\n", "\n  "))
	}
	return strings.TrimRight(string(out), "\r\n"), err
}
