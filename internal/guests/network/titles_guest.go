//go:build distsim_guest

//simlint:allow unseen no simulation runs in a guest
package network

import "distsim/internal/guests"

// A guest links this package, but never runs it. The decoders stay out: their libraries make maps as they start,
// which would shift the guest's random stream.
type decoder struct{}

func (*conn) decode([]byte) guests.Payload { return guests.Payload{} }

func (*conn) refine([]byte, guests.Payload) guests.Payload { return guests.Payload{} }

func plainTitle([]byte) string { return "" }
