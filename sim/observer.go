package sim

// An Observer is called during the steps of a run. It can inspect each message as a Go value, and the node before and
// after the step. It must not change the world.
type Observer interface {
	// Record is called for every trace record. The Core is valid only during the call.
	Record(seq uint64, c *Core)

	// BeginStep is called before a node handles a message, timer or boot; seq is the record that begins
	// the step. If the node has parts, n is the part that gets the message.
	// If BeginStep returns false, the node is not called.
	BeginStep(seq uint64, n Node, m Message) bool

	// Send is called when the running step sends a message. Held is true if it waits for a sync.
	Send(to NodeID, m Message, held bool)

	// EndStep is called after a step that was not skipped and did not panic, before the invariants are
	// checked. Completed is false if the process ended during the step.
	EndStep(completed bool)
}

// observedStep is a step that an Observer sees, and may skip.
func (m *machine) observedStep(o Observer, e *Env, from NodeID, msg Message, seq uint64) {
	if o.BeginStep(seq, e.handler(), msg) {
		m.struckStep(e, from, msg)
		o.EndStep(!m.dying && m.fatal == "")
	}
}

// observeSend shows a message to those who look at payloads.
func (w *World) observeSend(o *outgoing, held bool) {
	if w.trace.keep {
		o.text = w.summary(o.msg)
	}
	if w.cfg.FreezeCheck {
		w.frozen.freeze(w, o.msg)
	}
	if w.cfg.Observer != nil {
		w.cfg.Observer.Send(o.to, o.msg, held)
	}
}

// observeRecord shows the latest record to the Observer.
func (w *World) observeRecord() {
	t := &w.trace
	t.page[(t.Len-1)%pageSize].unpack(&w.observedCore)
	w.cfg.Observer.Record(t.Len, &w.observedCore)
}
