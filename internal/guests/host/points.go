package host

import (
	"fmt"
	"time"

	"distsim/internal/guests/suite"
	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/wire"
)

// actions say what a goroutine does.
var actions = [hooks.Ops]string{
	hooks.OpStore: "atomic store", hooks.OpUpdate: "atomic update", hooks.OpLoad: "atomic load", hooks.OpSwap: "atomic swap",
	hooks.OpCompareAndSwap: "atomic compare-and-swap", hooks.OpContextErr: "checks a context",
	hooks.OpMapRead: "reads a sync.Map", hooks.OpMapWrite: "writes a sync.Map",
	hooks.OpGroupAdd: "calls WaitGroup.Add", hooks.OpGroupDone: "calls WaitGroup.Done", hooks.OpGroupWait: "calls WaitGroup.Wait",
	hooks.OpCondWait: "calls Cond.Wait", hooks.OpCondSignal: "signals a Cond",
	hooks.OpLock: "calls Lock", hooks.OpRLock: "calls RLock", hooks.OpUnlock: "unlocks",
	hooks.OpSend: "begins to send", hooks.OpReceive: "begins to receive", hooks.OpClose: "closes a channel", hooks.OpPoll: "polls a channel",
	hooks.OpSelect: "enters select", hooks.OpSelectDefault: "select takes the default", hooks.OpSelectSend: "select sends",
	hooks.OpSelectReceive: "select receives", hooks.OpSelectClosed: "select takes a closed channel", hooks.OpSelectTimer: "select takes a timer",
	hooks.OpGo: "starts goroutine", hooks.OpSleep: "sleeps", hooks.OpWake: "wakes up",
	hooks.OpStall: "stalls", hooks.OpHold: "is kept from starting", hooks.OpError: suite.FailsTheTest, hooks.OpEnd: "the test has passed",
}

// point handles wire.Point.
func (n *node) point(m *wire.Message) {
	if n.spec.Alone == nil || n.spec.Alone.Step == nil || m.Op() >= uint64(len(actions)) {
		n.malformed("a step that it was not asked for")
		return
	}
	op := hooks.Op(m.Op())
	s := suite.Step{At: time.Duration(m.Time - fixedOrigin), Goroutine: m.ID, Line: m.Name, From: string(m.Data), Action: actions[op], Stall: op == hooks.OpStall || op == hooks.OpHold}
	switch {
	case op == hooks.OpGo:
		s.Action += fmt.Sprint(" ", m.N)
	case s.Stall && m.N == 0:
		s.Action += " until the others are blocked"
	case s.Stall:
		s.Action += fmt.Sprint(" for ", time.Duration(m.N))
	}
	n.spec.Alone.Step(s)
}
