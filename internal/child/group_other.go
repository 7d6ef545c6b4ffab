//go:build !unix

package child

func (c *Cmd) start() error { return c.Cmd.Start() }

// Kill kills a started command.
func (c *Cmd) Kill() error { return c.Process.Kill() }

// Interrupt kills a started command: Windows cannot send it an interrupt.
func (c *Cmd) Interrupt() error { return c.Kill() }

func untie() {}
