package hosted

import "distsim/internal/guests"

// Stalls is the part of Kernel about stalls.
type Stalls interface {
	// Stalls lists those that are in force on the node. The kernel never changes a slice that it has returned.
	Stalls() []*guests.Stall
}
