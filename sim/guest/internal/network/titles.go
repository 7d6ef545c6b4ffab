//go:build !distsim_guest

package network

import (
	"fmt"

	"distsim/sim/guest/internal/traffic"
)

// A decoder belongs to both ends of a connection.
type decoder = traffic.Conn

// title describes the next segment that this end sends.
func (c *conn) title(data []byte) (text string) {
	defer func() { // a run must be the same with and without records
		if r := recover(); r != nil {
			text, *c.decoder = fmt.Sprintf("(the decoder panicked: %v)", r), decoder{}
		}
	}()
	if c.id%2 == 0 {
		return c.decoder.Title(traffic.Server, data)
	}
	return c.decoder.Title(traffic.Client, data)
}

func plainTitle(data []byte) string { return traffic.Plain(data) }
