//go:build !distsim_guest

package network

import (
	"fmt"

	"distsim/internal/guests"
	"distsim/internal/guests/traffic"
)

// A decoder belongs to both ends of a connection.
type decoder struct {
	traffic.Conn
	reporter traffic.Reporter
}

// decode describes the next segment that this end sends.
func (c *conn) decode(data []byte) (p guests.Payload) {
	defer func() { // a run must be the same with and without records
		if r := recover(); r != nil {
			p = panicked(r)
			c.decoder.Reset()
		}
	}()
	if c.decoder.Mask == nil && c.stack.Secrets != nil {
		c.decoder.Mask = c.stack.Secrets.MaskString
	}
	return c.decoder.Decode(c.side(), data)
}

// refine returns what reports show of the segment that has just been decoded.
func (c *conn) refine(data []byte, decoded guests.Payload) (p guests.Payload) {
	defer func() {
		if r := recover(); r != nil {
			p, c.decoder.reporter = panicked(r), traffic.Reporter{}
		}
	}()
	return c.decoder.reporter.Refine(c.side(), data, decoded)
}

func (c *conn) side() traffic.Side {
	if c.id%2 == 0 {
		return traffic.Server
	}
	return traffic.Client
}

func panicked(value any) guests.Payload {
	return guests.Payload{Title: fmt.Sprintf("(the decoder panicked: %v)", value), Untracked: true}
}

func plainTitle(data []byte) string { return traffic.Undecoded(data) }
