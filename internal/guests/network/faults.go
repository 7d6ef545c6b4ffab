package network

import (
	"bytes"
	"maps"
	"math"
	"slices"

	"distsim/internal/guests"
)

// Ends implements guests.Segment.
func (p *packet) Ends() (source, target uint64) {
	if p.udp || p.injected() {
		return 0, 0
	}
	return p.source, p.target
}

// Opens implements guests.Segment.
func (p *packet) Opens() bool { return p.name == syn }

// Closes implements guests.Segment.
func (p *packet) Closes() bool { return p.name == rst || p.last }

// Resets implements guests.Segment. They wait for no data that is under way.
func (p *packet) Resets() (onward, back guests.Segment) {
	if p.name == rst {
		return nil, nil
	}
	return &packet{name: rst, from: p.from, to: p.to, source: p.source, target: p.target, aside: asideOf(byFault{})}, p.answer(rst)
}

// Truncated implements guests.Segment. It keeps the header of an HTTP/1 response, without which a client would not even read the body.
// It cuts a header that announces no body.
func (p *packet) Truncated() guests.Segment {
	const headerEnd = "\r\n\r\n"
	whole := 0
	if i := bytes.Index(p.data, []byte(headerEnd)); i >= 0 && bytes.HasPrefix(p.data, []byte("HTTP/1")) && announcesBody(p.data[:i+len(headerEnd)]) {
		whole = i + len(headerEnd)
	}
	short := *p
	short.data, short.last, short.aside = p.data[:(whole+len(p.data))/2], true, asideOf(byFault{})
	return &short
}

// announcesBody reports whether the header of an HTTP/1 response lets a body follow.
func announcesBody(header []byte) bool {
	status, fields, _ := bytes.Cut(bytes.ToLower(header), []byte("\r"))
	empty := bytes.Contains(status, []byte(" 204")) || bytes.Contains(status, []byte(" 304"))
	return !empty && !bytes.Contains(fields, []byte("\ncontent-length: 0\r"))
}

// Acknowledgement implements guests.Segment. It covers all earlier segments, and the window never closes.
func (p *packet) Acknowledgement() guests.Segment {
	if p.name != probe && p.stamp == 0 {
		return nil
	}
	a := p.answer(ack)
	a.window, a.echo = math.MaxInt64, p.stamp
	if p.name != probe {
		a.ack = p.seq + 1
	}
	return a
}

// answer is a segment that a fault sends back.
func (p *packet) answer(name string) *packet {
	return &packet{name: name, from: p.to, to: p.from, source: p.target, target: p.source, aside: asideOf(byFault{})}
}

// Connections lists those that are established, the lowest number first.
func (s *Stack) Connections() (all []guests.Connection) {
	for _, id := range slices.Sorted(maps.Keys(s.conns)) {
		if c := s.conns[id]; c.state == established {
			p := &packet{name: ack, from: c.port, to: c.peerPort, source: c.end, target: c.peerEnd}
			all = append(all, guests.Connection{Peer: uint32(c.peer), Type: c.name, Segment: p})
		}
	}
	return all
}

// byFault marks a segment that a fault has made in the name of a peer. It is an aside, so that the fingerprints of
// all other segments stay as they are.
type byFault struct{}

func (p *packet) injected() bool { return p.aside != nil && p.aside() == byFault{} }
