//go:build unix && !linux

package program

import (
	"os"
	"os/exec"
	"syscall"
	"time"
)

// startChild starts a process in a group of its own. Its preamble ends it when this process closes its pipes.
func startChild(cmd *exec.Cmd) (held *os.File, err error) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	return nil, cmd.Start()
}

// cpuTime is an estimate that leaves room for a loaded machine.
func cpuTime(_ int, elapsed time.Duration) time.Duration { return elapsed / 2 }

func memoryFile() *os.File { return nil }
