package wire

// Kinds about a guest that is the only node of its world.
const (
	Alone   Kind = iota + 56 // event, before Boot; Name: the working directory; Time: when it must have ended; N: the most that a goroutine switch costs; Data: the mark of errors
	Overdue                  // effect: it has not; Data: the stacks
)
