//go:build !unix

package revision

import "os/exec"

func inGroup(*exec.Cmd) {}
