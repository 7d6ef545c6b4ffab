package hosted

import "distsim/internal/guests"

// Accounts is the part of Kernel that keeps track of what a program does and costs.
type Accounts interface {
	// Account is that of the run; never nil.
	Account() *guests.Account

	// Output keeps bytes that the program has put out, if the trace keeps its records, so that sim.Diverge can
	// show them. The verb completes "n1 … different bytes". The trace hash does not change.
	Output(verb string, data []byte)
}
