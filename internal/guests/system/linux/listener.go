//go:build linux && (amd64 || arm64)

package linux

import (
	"slices"
	"syscall"

	"distsim/internal/guests/system/wire"
)

// maxBacklog is net.core.somaxconn.
const maxBacklog = 4096

// A backlog holds the connections of a listener that the program has yet to accept.
type backlog struct {
	limit   int
	queue   []*stream // their ends on this side
	knocks  []*stream // sockets of this machine that wait for room in the queue
	awaited *stream   // of such a socket: the listener
}

// full allows one more than the limit, as Linux does.
func (b *backlog) full() bool { return len(b.queue) > b.limit }

func (b *backlog) forget(client *stream) {
	b.knocks = slices.DeleteFunc(b.knocks, func(t *stream) bool { return t == client })
	client.awaited = nil
}

func isListening(k socket) bool {
	t, ok := k.(*stream)
	return ok && t.state == streamListening
}

func hasRoom(k socket) bool { return isListening(k) && !k.(*stream).full() }

func (t *stream) listen(limit int) errno {
	switch tcp := &t.s.net.tcp; {
	case t.state != streamIdle && t.state != streamListening, !t.isTCP() && t.unixKey == "":
		return syscall.EINVAL
	case t.isTCP() && (tcp.autobind(t) != 0 || tcp.conflicts(t, t.local.inet)):
		return syscall.EADDRINUSE
	}
	t.state, t.limit = streamListening, int(min(uint32(limit), maxBacklog))
	t.announce()
	return 0
}

// announce tells the simulator what other nodes find at the listener's port.
func (t *stream) announce() {
	if !t.isTCP() {
		return
	}
	n := &t.s.net
	m := wire.Message{Kind: wire.Listen, Local: wire.At(n.ip, t.local.inet.Port()), N: wire.PortClosed}
	if l, ok := n.tcp.lookup(0, m.Local, isListening).(*stream); ok {
		m.N = wire.PortFull
		m.ID = int64(l.buffer(optReceiveBuffer))
		m.Time = int64(l.options.reuse())
	}
	if n.tcp.lookup(0, m.Local, hasRoom) != nil {
		m.N = wire.PortOpen
	}
	if m.N == wire.PortClosed && t.state == streamListening && t.local.inet.IsLoopback() {
		m.Peer = t.local.inet
	}
	t.s.emit(&m)
}

// admit queues the listener's end of a new connection, which inherits its options.
func (t *stream) admit(local, peer sockaddr) *stream {
	end := endpoint{
		s: t.s, family: t.family, kind: t.kind, local: local, peer: peer, options: t.options, process: t.process,
	}
	conn := &stream{endpoint: end, queued: true, accepted: true}
	t.queue = append(t.queue, conn)
	if t.full() {
		t.announce()
	}
	t.readable.signal()
	return conn
}

func (s *system) acceptRemote(id int64, from, to wire.Addr) {
	l := s.net.tcp.lookup(from, to, hasRoom)
	if l == nil {
		s.emit(&wire.Message{Kind: wire.Reset, ID: id})
		return
	}
	conn := l.(*stream).admit(sockaddr{inet: to}, sockaddr{inet: from})
	conn.attach(id)
	conn.establish()
}

// connectLocal makes a TCP connection within the machine.
func (t *stream) connectLocal() {
	l, _ := t.s.net.tcp.lookup(t.local.inet, t.peer.inet, isListening).(*stream)
	switch {
	case l == nil:
		t.fail(syscall.ECONNREFUSED)
	case l.full():
		t.awaited, l.knocks = l, append(l.knocks, t)
	default:
		t.join(l.admit(t.peer, t.local))
	}
}

func (t *stream) accept() (*stream, errno) {
	switch {
	case t.state != streamListening:
		return nil, syscall.EINVAL
	case len(t.queue) == 0:
		return nil, syscall.EAGAIN
	}
	conn, wasFull := t.queue[0], t.full()
	t.queue, conn.queued = slices.Delete(t.queue, 0, 1), false
	conn.announceClose()
	if wasFull {
		t.announce()
		t.answerKnocks()
	}
	return conn, 0
}

// answerKnocks lets the sockets that wait for the listener try again.
func (t *stream) answerKnocks() {
	knocks := t.knocks
	t.knocks = nil
	for _, client := range knocks {
		client.awaited = nil
		if client.isTCP() {
			client.connectLocal()
		} else {
			client.writable.signal()
		}
	}
}

func (t *stream) stopListening() {
	for _, conn := range t.queue {
		conn.abort()
		conn.detach()
	}
	t.state, t.queue = streamIdle, nil
	t.announce()
	t.answerKnocks()
	t.signal()
}
