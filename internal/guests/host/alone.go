package host

import (
	"fmt"
	"time"

	"distsim/internal/guests"
	"distsim/internal/guests/suite"
	"distsim/internal/guests/system/wire"
)

// Alone describes a guest that is the only node of its world, apart from its servers. A goroutine that waits for a
// new connection or a signal then counts as blocked for ever.
type Alone struct {
	Dir        string        // the working directory
	Timeout    time.Duration // of virtual time since the program's start
	SwitchCost time.Duration // the most virtual time that a switch between goroutines takes
	ErrorMark  string        // is put before each line that t.Error, t.Fatal and the like print

	// See suite.Process.
	Late  time.Duration
	After *suite.After
	Step  func(suite.Step)
	Meter *guests.Meter

	Sites          func(file string) []string
	Summary        func(suite.Summary)
	Observed       func(at time.Duration, event string)
	ObservedDetail bool

	Servers   []suite.Server
	Statement func(suite.Step)
}

func (a *Alone) event() *wire.Message {
	return wire.AloneOptions{
		Dir: a.Dir, Deadline: fixedOrigin + int64(a.Timeout), SwitchCost: int64(a.SwitchCost), Late: int64(a.Late),
		ErrorMark: a.ErrorMark, Linger: a.After != nil, Points: a.Step != nil,
		FreePrints: a.Sites != nil, Observed: a.Observed != nil, Detail: a.ObservedDetail,
	}.Message()
}

// lingerShare is the part of its limit for which a guest may compute after its tests. A busy loop is then no failure, so
// every seed would wait for it.
const lingerShare = 5

// aloneEffect reports whether it has handled an effect.
func (n *node) aloneEffect(m *wire.Message) bool {
	switch a := n.spec.Alone; {
	case m.Kind == wire.Overdue:
		n.logs.flush()
		n.fail("timeout", fmt.Sprintf("%s has not ended after %v of virtual time", n.spec.Name, a.Timeout), tidyStacks(string(m.Data)))
	case m.Kind == wire.Missed:
		n.missed(m)
	case m.Kind == wire.Lingers && a.After != nil:
		a.After.Began = true
		if p, ok := n.process.(limiter); ok && n.limit > 0 {
			p.SetLimit(n.limit / lingerShare)
		}
	case m.Kind == wire.Left && a.After != nil:
		if stack := tidyStacks(string(m.Data)); stack != "" {
			a.After.Stacks, a.After.Stuck = append(a.After.Stacks, stack), m.N != 0
		}
	default:
		return false
	}
	return true
}

// lastOutput records what a test has printed in the step in which it hung. That says which of its subtests it was.
func (n *node) lastOutput(effects []byte) {
	var m wire.Message
	for rest, ok := wire.Next(effects, &m); ok; rest, ok = wire.Next(rest, &m) {
		if m.Kind == wire.Log && m.ID == stdout {
			n.logs.write(stdout, m.Data)
		} else if m.Kind == wire.Missed {
			n.missed(&m)
		} else if m.Kind == wire.Observed {
			n.observe(&m)
		}
	}
	n.logs.flush()
}
