//go:build !unix

package zoo

import "os/exec"

func apart(*exec.Cmd) {}

// stop kills a child: Windows cannot send it an interrupt.
func stop(cmd *exec.Cmd) error { return cmd.Process.Kill() }
