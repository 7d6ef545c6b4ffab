//go:build !unix

package child

import "os/exec"

func inGroup(*exec.Cmd) {}
