package host

import (
	"errors"
	"fmt"

	"distsim/sim"
	"distsim/sim/guest/internal/note"
	"distsim/sim/history"
	"distsim/sim/internal/hosted"
)

// operations enters the calls of guest.Do into the history.
type operations struct {
	notes     note.Decoder
	open      map[uint64]*sim.Operation
	processes map[int64]int // of the history, by goroutine; none while it has an open operation
	owners    map[uint64]int
}

func (o *operations) note(env *sim.Env, kernel hosted.Kernel, goroutine int64, data []byte) error {
	n, err := o.notes.Decode(data)
	switch {
	case err != nil:
		return err
	case !env.ID().IsClient():
		return fmt.Errorf("guest.Do is called on the server %v, but only clients have operations: add the node with AddClient", env.ID())
	case n.Ends == (o.open[n.Op] == nil):
		return errors.New("the guest has ended an operation that is not open, or has begun one twice")
	case n.Ends:
		o.end(goroutine, &n)
		return nil
	}
	if o.open == nil {
		o.open, o.processes, o.owners = map[uint64]*sim.Operation{}, map[int64]int{}, map[uint64]int{}
	}
	o.open[n.Op] = env.Invoke(env.NextOp(), n.Value)
	o.owners[n.Op] = kernel.InvokedBy(o.processes[goroutine])
	delete(o.processes, goroutine)
	return nil
}

// end lets the goroutine go on as the same process, unless the outcome is unknown.
func (o *operations) end(goroutine int64, n *note.Note) {
	op, process := o.open[n.Op], o.owners[n.Op]
	delete(o.open, n.Op)
	delete(o.owners, n.Op)
	switch n.Outcome {
	case history.OK:
		op.OK(n.Value)
	case history.Failed:
		op.Failed(n.Why)
	default:
		op.Unknown(n.Why)
		return
	}
	o.processes[goroutine] = process
}
