package wire

// Kinds about stalls.
const (
	Stalls  Kind = iota + 48 // event: no stall is in force but those that follow; N: seeds the delays
	Stall                    // event; ID; Time: the longest delay; Data: its lines, each ended by NUL; or N: one line in so many, by the key Peer; Local: 1 for every visit
	Stalled                  // effect; ID: the stall; Name: the line; Time: the delay; N: the goroutine
)
