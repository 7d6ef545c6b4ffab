package sim

import "runtime" //simlint:allow os only hands control to a debugger

// A Breakpoint stops a run in a debugger, just before a node's code handles a step. It does not change the
// run. Without a debugger it crashes the process, as [runtime.Breakpoint] does.
//
// If the step only adds a message to the mailbox of a Proc, the run stops when that Proc next continues.
type Breakpoint struct {
	Record uint64 // the trace record that begins the step: a boot, a timer or a delivery
	Hit    bool   // set when the run stops
}

// stepMessage is the message of a Breakpoint's step, where Delve finds it from any frame.
var stepMessage Message

// internal/delve/init steps twice from each runtime.Breakpoint below, and must then be in the node's code.
// TestSweepDelve fails if a change of these lines adds a step.

// step is the step at which the run stops.
func (b *Breakpoint) step(n Node, env *Env, from NodeID, m Message) {
	stepMessage = m //simlint:allow global only a debugger reads it after this step
	p, isProc := n.(*Proc)
	switch {
	case !isProc:
		b.Hit = true
		func() { runtime.Breakpoint(); n.Step(env, from, stepMessage) }() // step into your handler
		return
	case p.next == nil:
		fn := p.fn
		b.Hit = true
		p.fn = func(p *Proc) { runtime.Breakpoint(); fn(p) } // step into your Proc
	default:
		p.breaks = true
	}
	p.Step(env, from, m)
}

// resumed wraps a result of each blocking call, so that a Proc can stop just before it returns to its code.
func resumed[T any](p *Proc, result T) T {
	if p.breaks {
		p.breaks, p.w.cfg.Break.Hit = false, true
		runtime.Breakpoint()
		return result // step twice to return to your Proc
	}
	return result
}
