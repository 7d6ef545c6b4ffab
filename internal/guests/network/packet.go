package network

import (
	"fmt"
	"hash/crc32"
	"slices"
	"time"

	"distsim/internal/guests"
	"distsim/internal/kernel/hosted"
	"distsim/sim"
)

// The names of the packets without a payload. The others are named after the port of their service, as in
// tcp:7000 and udp:53.
const (
	syn         = "tcp.Syn"
	synAck      = "tcp.SynAck"
	ack         = "tcp.Ack"
	fin         = "tcp.Fin"
	rst         = "tcp.Rst"
	probe       = "tcp.Probe" // asks for an ack: keep-alive, or a window probe
	unreachable = "udp.Unreachable"
)

// A packet is a message of the kernel: a TCP segment or a UDP datagram.
type packet struct {
	name     string
	from, to uint16 // ports
	data     []byte

	udp  bool
	asks bool // for an answer. UDP: if no socket takes it. TCP: without delay, as the sender has a small buffer

	// The two ends of the connection, by numbers that their nodes never use again. This keeps the segments
	// of earlier connections out, which TCP does with initial sequence numbers and TIME-WAIT.
	source, target uint64

	// Segments are numbered, not bytes. Syn and SynAck have the number 0. A datagram has its TOS byte in seq:
	// another field would change the fingerprint of every packet.
	seq    int64
	last   bool // it carries the FIN
	resent bool
	stamp  time.Duration // when it left; 0 if it has no number

	ack    int64         // the first segment that has not arrived
	sack   uint64        // bit i: segment ack+1+i has
	window int64         // the offset in the stream up to which there is room
	echo   time.Duration // the latest stamp that has arrived
	held   time.Duration // how long ago

	aside hosted.Aside // in a recorded run: the *description of a segment with data, or the *decoder of a Syn; in any run: byFault

	blanked hosted.Aside // the data without its secrets; nil if it has none
}

// A description is what the decoder has read in a segment.
type description struct {
	guests.Payload                 // for faults and checks
	reported       *guests.Payload // nil unless the run is recorded
}

func (c *conn) describe(data []byte) *description {
	d := &description{Payload: c.decode(data)}
	if c.stack.kernel.Recorded() {
		d.reported = new(c.refine(data, d.Payload))
	}
	return d
}

// blank returns the field blanked for some data.
func (s *Stack) blank(data []byte) hosted.Aside {
	if blanked := s.Secrets.Blank(data); blanked != nil {
		return asideOf(blanked)
	}
	return nil
}

// shown is the data as plans and reports may quote it.
func shown(data []byte, blanked hosted.Aside) []byte {
	if blanked == nil {
		return data
	}
	return blanked().([]byte)[:len(data)]
}

func (p *packet) TypeName() string { return p.name }

// NewData implements guests.Segment.
func (p *packet) NewData() []byte {
	if p.udp || p.resent {
		return nil
	}
	return shown(p.data, p.blanked)
}

// Unmasked is the real data if NewData hides secrets, and otherwise nil.
func (p *packet) Unmasked() []byte {
	if p.blanked == nil {
		return nil
	}
	return p.data
}

// Size includes the headers that the payload would have on Ethernet.
func (p *packet) Size() int {
	const header, payload = 40, 1460
	return len(p.data) + header*(1+len(p.data)/payload)
}

// Corrupt flips a bit of the payload. Headers are never altered.
func (p *packet) Corrupt(draw uint64) sim.Message {
	altered := *p
	if len(p.data) > 0 {
		altered.data, altered.aside = slices.Clone(p.data), p.corruptedAside()
		altered.data[draw>>3%uint64(len(p.data))] ^= 1 << (draw & 7)
	}
	return &altered
}

// corruptedAside keeps the bytes of a decoded payload from being shown as they are, with their passwords.
func (p *packet) corruptedAside() hosted.Aside {
	if p.aside == nil || p.Title() == plainTitle(p.data) {
		return nil
	}
	return asideOf(&description{Payload: guests.Payload{Protocol: p.Payload().Protocol, Title: "(corrupted) " + p.Title()}})
}

// titles are for the packets that have no payload. A report may show a summary without the name.
var titles = map[string]string{
	syn: "SYN", synAck: "SYN-ACK", ack: "ACK", fin: "FIN", rst: "RST", probe: "probe", unreachable: "port unreachable",
}

// Summary begins with what the payload says; see package traffic.
func (p *packet) Summary() string {
	text := fmt.Sprintf("port %d→%d", p.from, p.to)
	if len(p.data) > 0 {
		text += fmt.Sprintf(", %d B, crc %08x", len(p.data), crc32.ChecksumIEEE(p.data))
		if p.last {
			text += ", fin"
		}
	}
	if p.resent {
		text += ", resent"
	}
	if p.injected() {
		text += ", " + guests.ByFault
	}
	if title := p.Title(); title != "" {
		return title + " (" + text + ")"
	}
	return text
}

// Title implements guests.Segment.
func (p *packet) Title() string { return p.reported().Title }

// reported is the payload as reports show it.
func (p *packet) reported() guests.Payload {
	if p.aside != nil {
		if d, ok := p.aside().(*description); ok && d.reported != nil {
			return *d.reported
		}
	}
	return p.Payload()
}

// Payload implements guests.Segment.
func (p *packet) Payload() guests.Payload {
	switch {
	case len(p.data) == 0:
		return guests.Payload{Title: titles[p.name]}
	case p.aside == nil:
		return guests.Payload{Title: plainTitle(shown(p.data, p.blanked))}
	case p.injected():
		return guests.Payload{Title: "(cut short)", Fragment: true}
	}
	return p.aside().(*description).Payload
}

// Packet implements guests.Described.
func (p *packet) Packet() guests.Packet {
	return guests.Packet{
		From: p.from, To: p.to, Size: len(p.data), Checksum: crc32.ChecksumIEEE(p.data), Number: p.seq,
		Fin: p.last && len(p.data) > 0, Resent: p.resent, ByFault: p.injected(), Payload: p.reported(),
	}
}

func asideOf(value any) hosted.Aside { return func() any { return value } }
