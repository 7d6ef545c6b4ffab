package tracetest

import (
	"fmt"
	"hash/crc32"
	"regexp"
	"strings"
	"time"

	"distsim/internal/guests"
	"distsim/internal/text/words"
	"distsim/sim"
)

// A Socket is one end of a connection.
type Socket struct {
	script     *Script
	node, peer sim.NodeID
	from, to   uint16
	decoder    *decoder
}

const serverPort = 80

// Sockets are the ends of a new connection, before its handshake.
func (s *Script) Sockets(from, to sim.NodeID) (client, server Socket) {
	s.ports++
	port, d := uint16(9000+s.ports), new(decoder)
	return Socket{s, from, to, port, serverPort, d}, Socket{s, to, from, serverPort, port, d}
}

// Dial opens a connection.
func (s *Script) Dial(from, to sim.NodeID) (client, server Socket) {
	client, server = s.Sockets(from, to)
	s.Deliver(client.Control("tcp.Syn"))
	s.Deliver(server.Control("tcp.SynAck"))
	return client, server
}

// State is a socket as the snapshot of its node has it.
func (k Socket) State() guests.Socket {
	return guests.Socket{Peer: uint32(k.peer), Port: k.from, PeerPort: k.to}
}

// Deliver lets a packet arrive, which begins a step of its receiver.
func (s *Script) Deliver(sent uint64) {
	r := s.records[sent-1]
	s.Now, s.Step = s.Now+sim.Time(time.Millisecond), sent
	s.Step = s.Add(sim.KindDeliver, r.Peer, r.Node, "", r.Text)
}

// Lose drops a packet.
func (s *Script) Lose(sent uint64) { s.records[sent-1].Fate = sim.Lost }

// Exchange is a request and its reply on an open connection.
func (s *Script) Exchange(client, server Socket, request, reply string) {
	s.Deliver(client.Send(request))
	s.Deliver(server.Send(reply))
}

// Call is an undisturbed request on a new connection, on which the server may log.
func (s *Script) Call(from, to sim.NodeID, request, reply string, lines ...string) {
	client, server := s.Dial(from, to)
	s.Deliver(client.Send(request))
	for _, line := range lines {
		s.Log(to, line)
	}
	s.Deliver(server.Send(reply))
}

// Packet sends one with a name such as tcp:80, and returns its record.
func (k Socket) Packet(name string, p guests.Packet) uint64 {
	p.From, p.To = k.from, k.to
	text := ""
	if k.script.Transcribed {
		text = summary(name, p)
	}
	p.Record = k.script.Add(sim.KindSend, k.node, k.peer, name, text)
	k.script.packets = append(k.script.packets, p)
	return p.Record
}

// summary is the text of the record of a packet.
func summary(name string, p guests.Packet) string {
	ports := fmt.Sprintf("port %d→%d", p.From, p.To)
	switch {
	case p.Size == 0:
		title := strings.ToUpper(strings.TrimPrefix(name, "tcp."))
		return fmt.Sprintf("%s (%s)", strings.Replace(title, "SYNACK", "SYN-ACK", 1), ports)
	case p.Resent:
		return fmt.Sprintf("%s (%s, %d B, resent)", p.Title, ports, p.Size)
	}
	return fmt.Sprintf("%s (%s, %d B)", p.Title, ports, p.Size)
}

// Control sends a packet without data, such as tcp.Fin.
func (k Socket) Control(name string) uint64 { return k.Packet(name, guests.Packet{}) }

// Send sends data. A text in brackets is housekeeping.
func (k Socket) Send(text string) uint64 {
	return k.SendPayload(k.decoder.payload(text, k.to == serverPort))
}

// SendPayload sends data of which the test says what the decoder has read.
func (k Socket) SendPayload(payload guests.Payload) uint64 {
	p := segment(payload.Title)
	p.Payload = payload
	return k.Packet("tcp:80", p)
}

// Resend is a retransmission.
func (k Socket) Resend(text string) uint64 {
	p := segment(text)
	p.Title, p.Resent = text, true
	return k.Packet("tcp:80", p)
}

func segment(text string) guests.Packet {
	return guests.Packet{Size: 9, Checksum: crc32.ChecksumIEEE([]byte(text))}
}

// A decoder numbers the commands and replies of a connection that begins as one of Redis does.
type decoder struct {
	protocol        guests.Protocol
	asked, answered int
}

var redisCommand = regexp.MustCompile(`(?i)^\[?(get|set|multi|client|blpop|evalsha|subscribe) [^/]|(?i)^multi`)

func (d *decoder) payload(title string, toServer bool) guests.Payload {
	if d.asked == 0 && toServer && redisCommand.MatchString(title) {
		d.protocol = guests.Redis
	}
	p := guests.Payload{Protocol: d.protocol, Title: title, Housekeeping: strings.HasPrefix(title, "[")}
	count, role := &d.answered, guests.Reply
	if toServer {
		count, role = &d.asked, guests.Request
	}
	for _, text := range words.Split(strings.Trim(title, "[]")) {
		*count++
		if d.protocol != "" {
			p.Parts = append(p.Parts, guests.Part{Role: role, Number: *count, Text: text, Housekeeping: p.Housekeeping})
		}
	}
	return p
}
