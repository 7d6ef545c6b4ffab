// Package operations sends the operations of a client from its process to the simulator. It is the part of guest.Do
// that package protocoltest can import without adding dependencies to tests of handlers. Its functions have
// internal types, and are not part of the API.
package operations

import (
	"sync"
	"sync/atomic"

	"distsim/internal/guests"
	"distsim/internal/guests/note"
	"distsim/sim/history"
)

var count atomic.Uint64

// Begin records an invocation.
func Begin(input any) note.Note {
	begun := note.Note{Op: count.Add(1), Value: input}
	record(&begun)
	return begun
}

// End records its outcome.
func End(begun note.Note, output any, err error) {
	end := note.Note{Op: begun.Op, Ends: true}
	switch {
	case err == nil:
		end.Outcome, end.Value = history.OK, note.Output(begun.Value, output)
	case guests.IsRefused(err):
		end.Outcome, end.Why = history.Failed, err.Error()
	default:
		end.Outcome, end.Why = history.Unknown, err.Error()
	}
	record(&end)
}

// Retire tells the simulator that the client is done, so that the run does not wait for its process to exit.
// It returns the note that it has sent.
func Retire() note.Note {
	last := note.Note{Op: note.Retires}
	record(&last)
	return last
}

// notes is the stream to the simulator.
var notes struct {
	sync.Mutex
	note.Encoder
}

func record(n *note.Note) {
	notes.Lock()
	defer notes.Unlock()
	data, err := notes.Encode(n)
	if err == nil {
		err = sendNote(data)
	}
	if err != nil {
		panic(err)
	}
}
