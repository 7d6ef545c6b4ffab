package wire

// Kinds about stalls.
const (
	Stalls  Kind = iota + 48 // event: no stall is in force but those that follow; N: seeds the delays
	Stall                    // event; ID; Time: the longest delay; Data: its lines, each ended by NUL; or N: one line in so many, by the key Peer; Local: the flags below
	Stalled                  // effect; ID: the stall; Name: the line; Time: the delay; N: the goroutine
)

// The flags of a Stall.
const (
	StallAlways  = 1 << iota // at every visit
	StallAtomics             // it may select sites with the suffixes below
)

// These end the sites of a line's atomic operations and of its go statements.
const AtAtomic, AtGo = "@atomic", "@go"
