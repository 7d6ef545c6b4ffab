package host

import (
	"errors"
	"fmt"

	"distsim/internal/guests"
	"distsim/internal/guests/note"
	"distsim/internal/guests/system/wire"
	"distsim/internal/kernel/hosted"
	"distsim/sim"
	"distsim/sim/history"
)

// operations enters the calls of guest.Do, and the lines of $SIM_HISTORY, into the history.
type operations struct {
	notes     note.Decoder
	parts     []byte // of a note that is larger than a message
	open      map[uint64]operation
	processes map[int64]int // of the history, by caller; none while it has an open operation
	invoked   map[int64]int // operations, by goroutine
	retired   bool          // the client is done, and its process only lingers
}

// An operation is one that is open.
type operation struct {
	*sim.Operation
	number    int // in its name
	goroutine int64
	process   int
	input     any
}

// maxNote limits the input or output of an operation, as the history keeps them all in memory.
const maxNote = 64 << 20

// note takes a part of what guest.Do has sent.
func (n *node) note(m *wire.Message) {
	o := &n.ops
	o.parts = append(o.parts, m.Data...)
	switch size := int64(len(o.parts)) + m.N; {
	case size > maxNote:
		n.abort(fmt.Sprintf("has passed guest.Do a value of %d bytes, and the limit is %d MiB; record less in one operation", size, maxNote>>20))
	case m.N == 0:
		if err := o.note(n.proc.Env, n.kernel, m.ID, o.parts, n.remember); err != nil {
			n.fail("panic", err.Error(), "")
		}
		o.parts = o.parts[:0]
	}
}

func (o *operations) note(env *sim.Env, kernel hosted.Kernel, goroutine int64, data []byte, remember func(guests.Recorded)) error {
	n, err := o.notes.Decode(data)
	switch {
	case err != nil:
		return err
	case !env.ID().IsClient():
		return fmt.Errorf("guest.Do is called on the server %v, but only clients have operations: add the node with AddClient", env.ID())
	case n.Op == note.Retires:
		o.retired = true
		kernel.Retire()
		return nil
	case n.Ends == (o.open[n.Op].Operation == nil):
		return errors.New("the guest has ended an operation that is not open, or has begun one twice")
	case n.Ends:
		op := o.open[n.Op]
		remember(guests.Recorded{Process: op.process, Type: completions[n.Outcome], Input: op.input, Output: n.Value, Error: n.Why})
		o.end(goroutine, &n)
		return nil
	}
	o.begin(env, kernel, goroutine, goroutine, &n)
	remember(guests.Recorded{Process: o.open[n.Op].process, Type: "invoke", Input: n.Value})
	return nil
}

// begin invokes an operation of a caller, which runs on a goroutine or a thread.
func (o *operations) begin(env *sim.Env, kernel hosted.Kernel, caller, goroutine int64, n *note.Note) {
	if o.open == nil {
		o.open, o.processes, o.invoked = map[uint64]operation{}, map[int64]int{}, map[int64]int{}
	}
	id := env.NextOp()
	op := env.Invoke(id, n.Value)
	o.open[n.Op] = operation{op, id.N, goroutine, kernel.InvokedBy(o.processes[caller]), n.Value}
	delete(o.processes, caller)
	o.invoked[goroutine]++
}

// end lets the caller go on as the same process, unless the outcome is unknown.
func (o *operations) end(caller int64, n *note.Note) {
	op := o.open[n.Op]
	delete(o.open, n.Op)
	switch n.Outcome {
	case history.OK:
		op.OK(n.Value)
	case history.Failed:
		op.Failed(n.Why)
	default:
		op.Unknown(n.Why)
		return
	}
	o.processes[caller] = op.process
}
