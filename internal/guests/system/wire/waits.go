package wire

// Kinds about what threads wait for. Times are on the monotonic clock.
const (
	// Waits stands in place of a batch, like Stacks. Its Data has an OfSocket for each connection of interest. The guest
	// answers with Waits, whose Data has messages of the other kinds.
	Waits Kind = iota + 40

	OfSocket // ID: the connection; N: its unread bytes; Time: the thread that has read from it last; Errno: 1 if it is not accepted
	Reads    // ID: a thread that waits for the connection N; Time: its deadline, or 0
	Writes   // likewise, for room to write
	Locks    // ID: a thread that waits for a mutex; N: the holder, or 0; Time: since when, or 0; Name and Data: the function and line that locked it
	Parked   // ID: a thread of a native program; N: since when it waits; Time: its deadline, or 0
)
