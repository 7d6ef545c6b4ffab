//go:build unix && !linux

package child

import "os"

// startTied only starts the command: these systems cannot kill it when this process is killed.
func (c *Cmd) startTied(*os.File) error { return c.Cmd.Start() }

func untie() {}
