package wire

// Kinds about a guest that is the only node of its world.
const (
	// Alone is an event, before Boot. Name: the working directory; Time: when it must have ended; N: the most that a goroutine
	// switch costs; ID: the most by which a sleep ends late; Local: 1 to linger; Peer: 1 for Point; Data: the mark of errors.
	Alone   Kind = iota + 56
	Overdue      // effect: it has not ended; Data: the stacks
	Lingers      // effect: it would exit with status 0, and lets its other goroutines go on first
	Left         // effect: a goroutine has not ended even then; Data: its stack; N: 1 if none can ever run again
	Point        // effect; ID: a goroutine; Local: a hooks.Op; Name: the line; Time; N: the new goroutine, or the delay
)
