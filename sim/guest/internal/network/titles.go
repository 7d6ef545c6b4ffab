//go:build !distsim_guest

package network

import (
	"fmt"

	"distsim/internal/guests"
	"distsim/sim/guest/internal/traffic"
)

// A decoder belongs to both ends of a connection.
type decoder = traffic.Conn

// decode describes the next segment that this end sends.
func (c *conn) decode(data []byte) (p guests.Payload) {
	defer func() { // a run must be the same with and without records
		if r := recover(); r != nil {
			p = guests.Payload{Title: fmt.Sprintf("(the decoder panicked: %v)", r), Untracked: true}
			c.decoder.Reset()
		}
	}()
	if c.decoder.Mask == nil && c.stack.Secrets != nil {
		c.decoder.Mask = c.stack.Secrets.MaskString
	}
	if c.id%2 == 0 {
		return c.decoder.Decode(traffic.Server, data)
	}
	return c.decoder.Decode(traffic.Client, data)
}

func plainTitle(data []byte) string { return traffic.Plain(data) }
