package main

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"time"
)

// workspace runs child processes and keeps the programs it builds in a temporary directory.
type workspace struct {
	ctx context.Context
	dir string
}

// command prepares a program to run in dir.
func (w *workspace) command(dir, program string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(w.ctx, program, args...)
	cmd.Dir = dir
	return cmd
}

// program returns the path of a named program, and calls build to put it there the first time.
func (w *workspace) program(name string, build func(path string) error) (string, error) {
	path := filepath.Join(w.dir, name)
	if _, err := os.Stat(path); err == nil {
		return path, nil
	}
	return path, build(path)
}

// timed runs a command and returns its standard output and CPU time. An error includes all output.
func timed(cmd *exec.Cmd) (string, time.Duration, error) {
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		return "", 0, fmt.Errorf("%v: %w\n%s%s", cmd, err, out, &stderr)
	}
	return string(out), cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime(), nil
}

// runAll runs commands in order until one fails.
func runAll(cmds ...*exec.Cmd) error {
	for _, cmd := range cmds {
		if _, _, err := timed(cmd); err != nil {
			return err
		}
	}
	return nil
}
