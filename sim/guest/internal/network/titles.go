//go:build !distsim_guest

package network

import "distsim/sim/guest/internal/traffic"

// A decoder belongs to both ends of a connection.
type decoder = traffic.Conn

// title describes the next segment that this end sends.
func (c *conn) title(data []byte) string {
	if c.id%2 == 0 {
		return c.decoder.Title(traffic.Server, data)
	}
	return c.decoder.Title(traffic.Client, data)
}

func plainTitle(data []byte) string { return traffic.Plain(data) }
