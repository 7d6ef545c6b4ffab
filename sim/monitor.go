package sim

import "distsim/internal/kernel"

func (s internals) Monitor(m kernel.Monitor[Node]) { s.w.monitor = m }

func (s internals) Observe(observer any) {
	if w := s.w; w.cfg.Observer == nil {
		w.cfg.Observer, w.observed = observer.(Observer), true
	}
}

// announce shows the monitor the handler of an Env, before its first step.
func (e *Env) announce(build func() Node) {
	if e.w.monitor == nil {
		return
	}
	var code any = e.node
	if p, ok := e.node.(*Proc); ok {
		code = p.fn
		if e.m.running() != nil {
			e.w.monitor.Nest()
		}
	}
	if e.w.monitor.Boot(uint32(e.m.id), code, build) {
		e.monitored, e.detour = e.w.monitor, true
	}
}

// enter precedes a change to the world, which another goroutine must not make while the run goes on.
func (e *Env) enter() {
	if e.monitored != nil {
		e.monitored.Enter()
	}
}

// largeWrite is from how many bytes a single write counts as much work.
const largeWrite = 16 << 10

// noteWork tells the monitor that the running step may have done much.
func (w *World) noteWork(amount int) {
	if w.monitor != nil && w.current != 0 {
		w.monitor.Worked(amount)
	}
}
