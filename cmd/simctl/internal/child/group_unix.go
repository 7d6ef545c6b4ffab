//go:build unix

package child

import (
	"os/exec"
	"syscall"
)

// inGroup keeps the terminal's Ctrl-C from a command, and kills its children too when its context ends.
func inGroup(cmd *exec.Cmd) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
}
