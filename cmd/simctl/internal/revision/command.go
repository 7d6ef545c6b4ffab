package revision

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
	cmd := command(ctx, dir, "go", args)
	cmd.Env = append(cmd.Environ(), env...)
	return output(cmd, "go "+args[0])
}

func command(ctx context.Context, dir, program string, args []string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Dir = dir
	inGroup(cmd)
	return cmd
}

// output runs a command. If that fails, the error has its messages.
func output(cmd *exec.Cmd, name string) (string, error) {
	var problems bytes.Buffer
	cmd.Stderr = &problems
	out, err := cmd.Output()
	if errors.As(err, new(*exec.ExitError)) {
		err = fmt.Errorf("%s failed:\n  %s", name, strings.ReplaceAll(strings.TrimSpace(problems.String()), "\n", "\n  "))
	}
	return strings.TrimRight(string(out), "\r\n"), err
}
