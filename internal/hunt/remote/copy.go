package remote

import (
	"context"
	"flag"
	"os"
	"slices"
	"strconv"

	"distsim/internal/child"
	"distsim/internal/hunt"
)

// WorkersVariable turns off all copies of a test binary, with the value 0.
const WorkersVariable = "SIM_WORKERS"

// callVariable says which of a test's calls of simtest is to answer, from 0.
const callVariable = "SIM_SERVE_CALL"

// A Command starts a further process of a running test binary.
type Command struct {
	Path, Dir string
	Args, Env []string
	Test      string // the one that answers, by its full name
	Call      int    // how many calls of simtest that test makes before the one that answers
}

// These are read before TestMain or a test can change them, since a copy repeats those changes.
var startArgs, startEnv = slices.Clone(os.Args), os.Environ()

// Self returns the command for a copy of this process, or nil if the user allows none.
func Self(test string, call int) *Command {
	path, err := os.Executable()
	if on, invalid := strconv.ParseBool(os.Getenv(WorkersVariable)); err != nil || invalid == nil && !on {
		return nil
	}
	// The last value of a flag counts, but package flag stops at the first other argument.
	end := max(len(startArgs)-flag.NArg(), 1)
	if startArgs[end-1] == "--" {
		end--
	}
	own := []string{"-test.run=" + pattern(test), "-test.count=1", "-test.timeout=0", "-test.failfast=false",
		"-test.cpu=", "-test.bench=", "-test.fuzz=", "-test.testlogfile="}
	return &Command{Path: path, Dir: hunt.StartDir, Args: slices.Concat(startArgs[1:end], own, startArgs[end:]), Env: startEnv, Test: test, Call: call}
}

// IsCopy reports whether a [Command] has started this process.
func IsCopy() bool { return os.Getenv(callVariable) != "" }

// AskedCall is [Command.Call] in the process that it has started, and otherwise 0.
func AskedCall() int {
	call, _ := strconv.Atoi(os.Getenv(callVariable))
	return call
}

// Start starts the process, and waits until its test answers. The context ends the wait, not the host.
func (c *Command) Start(ctx context.Context) (*Host, error) {
	return launch(ctx, c.command(), c.Dir, c.Test)
}

// StartCapturing is Start for a process that reads its own output with [TakeOutput].
func (c *Command) StartCapturing(ctx context.Context) (*Host, error) {
	stdout, err := scratchFile()
	if err != nil {
		return nil, err
	}
	stderr, err := scratchFile()
	if err != nil {
		release(stdout)
		return nil, err
	}
	cmd := c.command()
	cmd.Stdout, cmd.Stderr = stdout, stderr
	return launch(ctx, cmd, c.Dir, c.Test, stdout, stderr)
}

func (c *Command) command() *child.Cmd {
	cmd := child.Command(context.Background(), c.Dir, c.Path, c.Args...)
	cmd.Env = append(slices.Clip(c.Env), callVariable+"="+strconv.Itoa(c.Call))
	return cmd
}
