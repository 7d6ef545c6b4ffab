//go:build linux && (amd64 || arm64)

package linux

import (
	"syscall"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/wire"
	"distsim/internal/semantics"
)

// One read of TCP in splitOdds returns only a part of what has arrived. A guest that is alone is exempt: tests
// rely on a small write arriving whole on loopback.
const splitOdds = 16

type streamState int

const (
	streamIdle streamState = iota
	streamListening
	streamConnecting
	streamOpen
	streamBroken // by a reset or a timeout, or the attempt to connect has failed
)

// A stream is a TCP socket or a Unix stream socket. The other end of a connection is its twin within the
// machine, or else lies behind the simulator.
type stream struct {
	endpoint
	state      streamState
	unreported bool // connect has yet to return the outcome of its attempt
	backlog         // of a listener
	unixKey    string

	in                  byteQueue
	eof                 bool // the peer has finished writing
	readShut, writeShut bool
	closed              bool
	queued              bool // by its listener
	accepted            bool // a listener has made it
	timeWait            bool // it has closed before its twin

	twin   *stream
	rights []rights // under way to this end

	id       int64 // in the protocol; 0: the simulator does not know it
	unacked  int   // written, and not credited by the simulator
	consumed int   // read, and not credited to the simulator
	timeouts wire.Timeouts
	buffers  [2]wire.Buffer // for sending and receiving, as the simulator knows them

	taken  int64 // bytes that the program has read
	resets bool  // as the simulator knows it: closing resets the connection, even if all is read
	seen   int32 // unread bytes that a native program knows to have arrived, so no read may stop short of them

	lastReader uint64 // the goroutine or thread

	undelivered int64  // its id, from a close under SO_LINGER until the peer has acknowledged everything
	closer      waiter // waits for that
}

// rights are descriptions that travel with some bytes of a Unix socket; see SCM_RIGHTS in unix(7).
type rights struct {
	from, to     int64 // in the stream
	descriptions []*description
}

func (r rights) drop() {
	for _, d := range r.descriptions {
		d.drop()
	}
}

func (t *stream) bind(a sockaddr) errno {
	if t.family == syscall.AF_UNIX {
		return t.bindUnix(a.path)
	}
	if e := t.checkTimeWait(a.inet); e != 0 {
		return e
	}
	return t.s.bindInet(&t.s.net.tcp, t, a.inet)
}

func (t *stream) connect(to sockaddr) errno {
	switch {
	case t.state == streamConnecting:
		return syscall.EALREADY
	case t.unreported && t.state == streamBroken:
		t.unreported, t.state = false, streamIdle
		if e := t.takeError(); e != 0 {
			return e
		}
		return syscall.ECONNABORTED
	case t.unreported:
		t.unreported = false
		return 0
	case t.state != streamIdle:
		return syscall.EISCONN
	case t.family == syscall.AF_UNIX:
		return t.connectUnix(to.path)
	}
	return t.connectTCP(to.inet)
}

func (t *stream) connectTCP(to wire.Addr) errno {
	n := &t.s.net
	switch e := t.checkVersion(to); {
	case e != 0:
		return e
	case isGroup(to.IP()):
		return syscall.ENETUNREACH
	case isLoopback(t.local.inet.IP()) && !n.isLocal(to.IP()):
		return syscall.EINVAL
	}
	if e := n.tcp.autobind(t); e != 0 {
		return e
	}
	t.local.inet, t.peer.inet = n.route(t.local.inet, to)
	t.state, t.unreported = streamConnecting, true
	to = t.forwarded(to)
	if n.tcp.diverts(t.peer.inet) && n.tcp.lookup(t.local.inet, t.peer.inet, isListening) == nil {
		to = t.peer.inet
	} else if n.isLocal(to.IP()) {
		t.connectLocal()
		return syscall.EINPROGRESS
	}
	n.lastID += 2
	t.s.emit(t.s.stamped(&wire.Message{
		Kind: wire.Connect, ID: n.lastID, Local: t.local.inet, Peer: to, N: int64(t.options.reuse()),
	}))
	t.s.alone.track(t)
	t.attach(n.lastID)
	return syscall.EINPROGRESS
}

// attach makes t the guest's end of a connection of the simulator.
func (t *stream) attach(id int64) {
	t.id = id
	t.s.net.remote[id] = t
	t.timeouts = wire.Timeouts{}
	t.taken = 0
	t.resets = false
	t.buffers = [2]wire.Buffer{}
	t.configure()
}

func (t *stream) detach() {
	delete(t.s.net.remote, t.id)
	t.id = 0
}

// configure tells the simulator the options that concern it.
func (t *stream) configure() {
	if now := t.options.timeouts(); t.id != 0 && now != t.timeouts {
		t.timeouts = now
		t.s.emit(now.Message(t.id))
	}
	if t.resets != (t.options[optLinger] == 0) {
		t.announceClose()
	}
	if now := [...]wire.Buffer{t.buffer(optSendBuffer), t.buffer(optReceiveBuffer)}; now != t.buffers {
		t.buffers = now
		t.resize()
	}
}

// buffer is the size that the program has given one, if that is below the usual.
func (t *stream) buffer(o option) wire.Buffer {
	if size := t.options[o]; size != defaultBuffer && size < wire.SocketBuffer && t.s.rules.Has(semantics.SmallBuffers) {
		return wire.Buffer(size)
	}
	return 0
}

// resize follows a change of the buffers.
func (t *stream) resize() {
	switch {
	case t.state == streamListening:
		t.announce()
	case t.id != 0:
		t.s.emit(&wire.Message{Kind: wire.Buffers, ID: t.id, N: int64(t.buffers[0]), Time: int64(t.buffers[1])})
	case t.twin != nil:
		t.twin.credit()
	}
	t.credit()
	t.writable.signal()
}

// capacity is how many bytes can be under way to the twin. A Unix socket has only the sender's buffer.
func (t *stream) capacity() wire.Buffer {
	send := t.buffer(optSendBuffer)
	if !t.isTCP() && send != 0 {
		return send
	}
	if !t.isTCP() {
		return 2 * wire.SocketBuffer
	}
	return wire.Buffer(send.Size() + t.twin.buffer(optReceiveBuffer).Size())
}

// announceClose tells the simulator what it must know to close the socket in place of a process that has ended.
func (t *stream) announceClose() {
	if t.id == 0 || t.queued {
		return
	}
	m := wire.Message{Kind: wire.Taken, ID: t.id, N: t.taken}
	t.resets = t.options[optLinger] == 0
	if t.resets {
		m.Time = 1
	}
	t.s.emit(&m)
}

func (t *stream) establish() {
	t.state, t.connected = streamOpen, true
	t.writable.signal()
}

// join connects two ends within the machine.
func (t *stream) join(twin *stream) {
	t.twin, twin.twin = twin, t
	t.private, twin.private = true, true
	t.establish()
	twin.establish()
}

// fail breaks the connection. What has arrived can still be read.
func (t *stream) fail(e errno) {
	if e == syscall.ECONNRESET && t.eof && t.isTCP() {
		e = syscall.EPIPE
	}
	t.leaveTimeWait()
	t.twin.leaveTimeWait()
	t.state = streamBroken
	t.connected = false
	t.pending = e
	t.twin = nil
	t.detach()
	t.signal()
}

func (t *stream) onEvent(m *wire.Message) {
	switch m.Kind {
	case wire.Connected:
		t.establish()
	case wire.Data:
		t.arrive(m.Data)
	case wire.Fin:
		t.finish()
	case wire.Credit:
		t.unacked -= int(m.N)
		t.writable.signal()
	case wire.Reset:
		if errno(m.Errno) == syscall.ECONNREFUSED {
			t.s.schedule.noteRefusal()
		}
		t.fail(errno(m.Errno))
	}
}

func (t *stream) arrive(b []byte) {
	t.in.push(b)
	t.readable.signal()
}

func (t *stream) finish() {
	t.eof = true
	t.readable.signal()
}

func (t *stream) receive(b []byte, peek bool) (int, sockaddr, errno) {
	if t.in.len() == 0 {
		return 0, sockaddr{}, t.whyEmpty()
	}
	n := min(len(b), t.in.len())
	if n > 1 && !peek && t.maySplit() && t.s.net.draw(splitOdds) == 0 {
		n = max(1+t.s.net.draw(n-1), min(n, int(t.seen)))
		if len(t.readable.epolls) > 0 { // a short read means that no more had arrived, so the rest is a new edge
			t.readable.signal()
		}
	}
	copy(b, t.in.bytes()[:n])
	if !peek {
		_, t.lastReader = hooks.Runtime.Current()
		t.consume(n)
	} else if t.s.native != nil {
		t.seen = max(t.seen, int32(n))
	}
	return n, sockaddr{}, 0
}

// maySplit spares small messages within a native node, which Linux delivers whole. Erlang's runtime relies on that.
func (t *stream) maySplit() bool {
	return t.isTCP() && t.s.alone.deadline == 0 && (t.s.native == nil || t.twin == nil || t.in.len() > filePage)
}

// keepError leaves the error that has cut a transfer short to the next call, as that one returns only its count.
func keepError(d *description, e errno) {
	t, ok := d.resource.(*stream)
	if ok && t.isTCP() && t.s.rules.Has(semantics.PendingErrors) && (e == syscall.ETIMEDOUT || e == syscall.ECONNRESET) {
		t.pending = e
	}
}

// whyEmpty is the outcome of a read that finds no data; 0 is the end of the stream.
func (t *stream) whyEmpty() errno {
	switch {
	case t.eof && t.isTCP():
		return 0
	case t.pending != 0:
		return t.takeError()
	case t.state == streamIdle || t.state == streamListening:
		return syscall.ENOTCONN
	case t.eof || t.readShut || t.state == streamBroken:
		return 0
	}
	return syscall.EAGAIN
}

// consume frees room for the peer's writes.
func (t *stream) consume(n int) {
	t.in.discard(n)
	t.seen = max(t.seen-int32(n), 0)
	t.taken += int64(n)
	if t.in.len() == 0 {
		t.announceClose()
	}
	t.consumed += n
	window := t.buffer(optReceiveBuffer)
	if t.twin != nil && t.twin.twin == t {
		window = t.twin.capacity()
	}
	if int64(t.consumed) >= window.Step() {
		t.credit()
	}
}

// credit gives the peer the room that reads have freed.
func (t *stream) credit() {
	if t.twin != nil {
		t.twin.writable.signal()
	} else if t.id != 0 {
		t.s.emit(&wire.Message{Kind: wire.Credit, ID: t.id, N: int64(t.consumed)})
	}
	t.consumed = 0
}

// room is how much can be written now.
func (t *stream) room() int {
	switch {
	case t.state == streamConnecting:
		return 0
	case t.twin != nil:
		return max(int(t.capacity())-t.twin.in.len()-t.twin.consumed, 0)
	}
	return max(int(t.buffer(optSendBuffer).Size())-t.unacked, 0)
}

func (t *stream) send(b []byte, _ *sockaddr) (int, errno) {
	n := min(len(b), t.room())
	switch {
	case t.pending != 0 && t.isTCP():
		return 0, t.takeError()
	case t.writeShut || t.state != streamOpen && t.state != streamConnecting:
		return 0, syscall.EPIPE
	case !t.isTCP() && (t.twin.closed || t.twin.readShut):
		return 0, syscall.EPIPE
	case len(b) == 0:
	case n == 0:
		return 0, syscall.EAGAIN
	case t.twin == nil:
		t.unacked += n
		t.s.emit(t.s.stamped(&wire.Message{Kind: wire.Data, ID: t.id, Data: b[:n]}))
	case t.twin.closed: // the write succeeds, and draws a reset
		t.fail(syscall.ECONNRESET)
	default:
		t.twin.arrive(b[:n])
	}
	return n, 0
}

func (t *stream) shutdown(read, write bool) errno {
	switch {
	case t.state == streamListening:
		if read {
			t.stopListening()
		}
		return 0
	case t.state == streamConnecting:
		t.abort()
		t.fail(syscall.ECONNRESET)
		return 0
	case t.state != streamOpen:
		return syscall.ENOTCONN
	}
	if write && !t.writeShut && t.twin == nil {
		t.s.emit(&wire.Message{Kind: wire.Fin, ID: t.id})
	}
	if write && t.twin != nil {
		t.enterTimeWait()
	}
	t.readShut, t.writeShut = t.readShut || read, t.writeShut || write
	if t.twin != nil {
		t.twin.eof = t.writeShut
		t.twin.signal()
	}
	t.signal()
	return 0
}

// abort resets the other end, or gives up the attempt to reach it.
func (t *stream) abort() {
	switch {
	case t.id != 0:
		t.s.emit(&wire.Message{Kind: wire.Reset, ID: t.id})
	case t.twin != nil:
		t.twin.fail(syscall.ECONNRESET)
	case t.awaited != nil:
		t.awaited.forget(t)
	}
}

func (t *stream) close(*description) {
	t.closed = true
	switch {
	case t.state == streamListening:
		t.stopListening()
	case t.state == streamConnecting || t.in.len() > 0 || t.isTCP() && t.options[optLinger] == 0:
		t.abort()
	case t.id != 0 && t.options[optLinger] > 0 && t.s.rules.Has(semantics.Linger):
		t.s.emit(&wire.Message{Kind: wire.Close, ID: t.id, N: 1})
		t.undelivered = t.id
	case t.id != 0:
		t.s.emit(&wire.Message{Kind: wire.Close, ID: t.id})
	case t.twin != nil:
		t.enterTimeWait()
		t.twin.finish()
		t.twin.writable.signal()
	}
	t.detach()
	t.in = byteQueue{}
	for _, r := range t.rights {
		r.drop()
	}
	if t.isTCP() {
		t.s.net.tcp.release(t)
	} else if t.s.net.unix[t.unixKey] == t {
		delete(t.s.net.unix, t.unixKey)
	}
}
