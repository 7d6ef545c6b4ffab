package projection

import (
	"time"

	"distsim/nodes/wal"
	"distsim/nodes/wal/record"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// Part is one of the two things that a read model must store.
type Part uint8

const (
	Checkpoint Part = iota // the position to go on from
	Effect                 // the changes of the totals
)

var partNames = [...]string{"checkpoint", "effect"}

// String names the part in lower case.
func (p Part) String() string { return partNames[p] }

// Apart is a Totals that stores its checkpoint apart from the effect, and one of them only now and
// then, as consumers with automatic commits do. If a crash comes first, events count twice
// (if Checkpoint is late), or never (if Effect is).
type Apart struct {
	late  Part
	every time.Duration // how often the late part is stored

	sums
	env         *sim.Env
	effects     wal.Log
	checkpoints wal.Log
	unsaved     []ops.Event   // count in memory only
	saved       int64         // the latest checkpoint on disk
	due         time.Duration // when the late part is stored next
}

// NewApart is the build function of an Apart; for Process.Model.
func NewApart(c Change, late Part, every time.Duration) func() Model {
	return func() Model { return &Apart{late: late, every: every, sums: newSums(c)} }
}

// Open reads the model from two files, whose names begin with the one given.
func (a *Apart) Open(env *sim.Env, name string) (ok bool) {
	a.env = env
	if _, ok = a.effects.Open(env, name+".effects", func(payload []byte) error {
		d := record.Decode(payload)
		return a.replayChanges(&d)
	}); !ok {
		return false
	}
	_, ok = a.checkpoints.Open(env, name+".checkpoints", func(payload []byte) error {
		d := record.Decode(payload)
		a.replayCheckpoint(&d)
		return complete(&d)
	})
	a.saved = a.next
	return ok
}

// Apply counts events from the checkpoint on, and stores what is due.
func (a *Apart) Apply(events []ops.Event) {
	a.unsaved = append(a.unsaved, a.add(events)...)
	now := a.env.Elapsed()
	both := now >= a.due
	if both {
		a.due = now + a.every
	}
	if both || a.late != Effect {
		a.saveEffect()
	}
	if both || a.late != Checkpoint {
		a.saveCheckpoint()
	}
}

func (a *Apart) saveEffect() {
	if len(a.unsaved) > 0 {
		a.effects.Append(a.appendChanges(a.effects.Begin(), a.unsaved))
		a.effects.Sync()
		a.unsaved = nil
	}
}

func (a *Apart) saveCheckpoint() {
	if a.saved != a.next {
		a.checkpoints.Append(record.AppendUint(a.checkpoints.Begin(), uint64(a.next)))
		a.checkpoints.Sync()
		a.saved = a.next
	}
}

func (a *Apart) written() (durable func()) {
	effects, checkpoints := a.effects.End(), a.checkpoints.End()
	return func() { a.effects.Marked(effects); a.checkpoints.Marked(checkpoints) }
}
