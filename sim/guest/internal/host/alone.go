package host

import (
	"fmt"
	"time"

	"distsim/sim/guest/internal/system/wire"
)

// Alone describes a guest that is the only node of its world. A goroutine that waits for a connection or a signal
// then counts as blocked for ever.
type Alone struct {
	Dir        string        // the working directory
	Timeout    time.Duration // of virtual time since the machine's boot
	SwitchCost time.Duration // the most virtual time that a switch between goroutines takes
	ErrorMark  string        // is put before each line that t.Error, t.Fatal and the like print
}

func (a *Alone) event() *wire.Message {
	return &wire.Message{Kind: wire.Alone, Name: a.Dir, Time: uptime + int64(a.Timeout), N: int64(a.SwitchCost), Data: []byte(a.ErrorMark)}
}

func (n *node) overdue(stacks string) {
	n.logs.flush()
	n.fail("timeout", fmt.Sprintf("%s has not ended after %v of virtual time", n.spec.Name, n.spec.Alone.Timeout), tidyStacks(stacks))
}
