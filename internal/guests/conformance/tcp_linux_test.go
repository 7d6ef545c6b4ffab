package conformance

import (
	"context"
	"io"
	"net"
	"os"
	"syscall"
	"testing"
	"time"

	"golang.org/x/net/nettest"
	"golang.org/x/sys/unix"
)

var tcpCases = []testing.InternalTest{
	{Name: "TCPConn", F: tcpConn},
	{Name: "TCPAddresses", F: tcpAddresses},
	{Name: "TCPInfo", F: tcpInfo},
	{Name: "TCPRefused", F: tcpRefused},
	{Name: "TCPHalfClose", F: tcpHalfClose},
	{Name: "TCPCloseRead", F: tcpCloseRead},
	{Name: "TCPWriteToClosedPeer", F: tcpWriteToClosedPeer},
	{Name: "TCPCloseWithUnreadData", F: tcpCloseWithUnreadData},
	{Name: "TCPLingerZero", F: tcpLingerZero},
	{Name: "TCPListenerCloseResetsQueue", F: tcpListenerCloseResetsQueue},
	{Name: "TCPBacklog", F: tcpBacklog},
	{Name: "TCPAcceptMakesRoom", F: tcpAcceptMakesRoom},
	{Name: "TCPWriteBlocks", F: tcpWriteBlocks},
	{Name: "TCPCloseWakesAccept", F: tcpCloseWakesAccept},
	{Name: "TCPAddressInUse", F: tcpAddressInUse},
	{Name: "TCPReusePort", F: tcpReusePort},
	{Name: "TCPTimeWait", F: tcpTimeWait},
	{Name: "TCPSmallBuffers", F: tcpSmallBuffers},
	{Name: "TCPBuffersChange", F: tcpBuffersChange},
	{Name: "TCPOptions", F: tcpOptions},
	{Name: "TCPUnconnected", F: tcpUnconnected},
	{Name: "TCPBlocking", F: tcpBlocking},
	{Name: "TCPDuplicate", F: tcpDuplicate},
}

func tcpConn(t *testing.T) {
	nettest.TestConn(t, func() (a, b net.Conn, stop func(), err error) {
		a, b = tcpPair(t)
		return a, b, func() { a.Close(); b.Close() }, nil
	})
}

func tcpAddresses(t *testing.T) {
	client, server := tcpPair(t)
	if got, want := server.RemoteAddr().String(), reach(client.LocalAddr()); got != want {
		t.Errorf("the server's peer is %s, want %s", got, want)
	}
	if got, want := client.RemoteAddr().String(), reach(server.LocalAddr()); got != want {
		t.Errorf("the client's peer is %s, want %s", got, want)
	}
	if a, b := client.LocalAddr().(*net.TCPAddr).IP, server.LocalAddr().(*net.TCPAddr).IP; a.IsUnspecified() || !a.Equal(b) {
		t.Errorf("the local addresses are %v and %v, want the same of an interface", a, b)
	}
}

func tcpInfo(t *testing.T) {
	client, server := tcpPair(t)
	wantSame(t, "the first state", tcpState(client), unix.BPF_TCP_ESTABLISHED)
	succeeds(t, client.CloseWrite())
	failsWith(t, "the server's read", readError(server), io.EOF)
	wantSame(t, "the state after the peer's FIN", tcpState(server), unix.BPF_TCP_CLOSE_WAIT)
	sendText(t, server, "acknowledges the FIN")
	expectText(t, client, "acknowledges the FIN")
	wantSame(t, "the state after its own FIN", tcpState(client), unix.BPF_TCP_FIN_WAIT2)
	succeeds(t, server.CloseWrite())
	failsWith(t, "the client's read", readError(client), io.EOF)
	wantSame(t, "the state after both", tcpState(client), unix.BPF_TCP_CLOSE)
}

func tcpState(c net.Conn) (state uint8) {
	succeed(value(c.(syscall.Conn).SyscallConn()).Control(func(fd uintptr) {
		state = value(unix.GetsockoptTCPInfo(int(fd), unix.SOL_TCP, unix.TCP_INFO)).State
	}))
	return state
}

func tcpRefused(t *testing.T) {
	_, err := net.Dial("tcp", bindAnyPort(t, blockingSocket(t, syscall.SOCK_STREAM)))
	failsWith(t, "dial", err, syscall.ECONNREFUSED)
}

func tcpHalfClose(t *testing.T) {
	client, server := tcpPair(t)
	sendText(t, client, "request")
	succeeds(t, client.CloseWrite())
	failsWith(t, "write after shutdown", writeError(client), syscall.EPIPE)
	expectText(t, server, "request")
	failsWith(t, "the server's read", readError(server), io.EOF)
	sendText(t, server, "response")
	server.Close()
	expectText(t, client, "response")
	failsWith(t, "the client's read", readError(client), io.EOF)
}

func tcpCloseRead(t *testing.T) {
	client, server := tcpPair(t)
	go client.CloseRead()
	failsWith(t, "read", readError(client), io.EOF)
	sendText(t, client, "still open")
	expectText(t, server, "still open")
}

func tcpWriteToClosedPeer(t *testing.T) {
	client, server := tcpPair(t)
	server.Close()
	failsWith(t, "read", readError(client), io.EOF)
	sendText(t, client, "the first write succeeds")
	failsWith(t, "write", writeError(client), syscall.EPIPE)
	failsWith(t, "read after the reset", readError(client), io.EOF)
}

func tcpCloseWithUnreadData(t *testing.T) {
	client, server := tcpPair(t)
	sendText(t, client, "x")
	if got := peek(t, server); got != "x" {
		t.Fatalf("peeked %q, want x", got)
	}
	server.Close()
	failsWith(t, "read", readError(client), syscall.ECONNRESET)
	failsWith(t, "second read", readError(client), io.EOF)
	failsWith(t, "write", writeError(client), syscall.EPIPE)
	failsWith(t, "shutdown", client.CloseWrite(), syscall.ENOTCONN)
}

func tcpLingerZero(t *testing.T) {
	client, server := tcpPair(t)
	sendText(t, server, "last words")
	peek(t, client)
	succeeds(t, server.SetLinger(0))
	server.Close()
	expectText(t, client, "last words")
	failsWith(t, "read", readError(client), syscall.ECONNRESET)
}

func tcpListenerCloseResetsQueue(t *testing.T) {
	l := listenTCP(t)
	client := dialSocket(t, "tcp", reach(l.Addr()))
	l.Close()
	client.Write([]byte("x"))                    // for a handshake that the listener had not finished
	if err := readError(client); err != io.EOF { // which follows if the write got the error
		failsWith(t, "read", err, syscall.ECONNRESET)
	}
	failsWith(t, "write", writeError(client), syscall.EPIPE)
}

func tcpBacklog(t *testing.T) {
	fd, address, _ := fullListener(t)
	succeeds(t, syscall.Listen(fd, 200))
	dialSocket(t, "tcp", address)
}

func tcpAcceptMakesRoom(t *testing.T) {
	fd, address, queued := fullListener(t)
	for range min(queued, 2) { // further ones may be half open
		succeeds(t, uninterrupted(func() error {
			conn, _, err := syscall.Accept(fd)
			if err != nil {
				return err
			}
			return syscall.Close(conn)
		}))
	}
	dialSocket(t, "tcp", address)
}

// fullListener has a backlog of 1, and takes no more connections.
func fullListener(t *testing.T) (fd int, address string, queued int) {
	fd = blockingSocket(t, syscall.SOCK_STREAM)
	address = bindAnyPort(t, fd)
	succeeds(t, syscall.Listen(fd, 1))
	for ; ; queued++ { // a connection is queued a moment after its dial returns
		c, err := net.DialTimeout("tcp", address, 100*time.Millisecond)
		if os.IsTimeout(err) {
			return fd, address, queued
		}
		succeeds(t, err)
		t.Cleanup(func() { c.Close() })
		if queued == 100 {
			t.Fatal("a backlog of 1 has taken 100 connections")
		}
	}
}

func tcpWriteBlocks(t *testing.T) {
	client, server := tcpPair(t)
	succeeds(t, client.SetWriteBuffer(64<<10))
	chunk, written := make([]byte, 1<<20), 0
	for err := error(nil); !os.IsTimeout(err); {
		if succeeds(t, err); written > 100<<20 {
			t.Fatal("100 MB are written, and none is read")
		}
		client.SetWriteDeadline(time.Now().Add(100 * time.Millisecond))
		var n int
		n, err = client.Write(chunk)
		written += n
	}
	client.SetWriteDeadline(time.Time{})
	go func() {
		client.Write(chunk)
		client.Close()
	}()
	if n, err := io.Copy(io.Discard, server); err != nil || int(n) != written+len(chunk) {
		t.Errorf("read %d bytes, %v; want %d", n, err, written+len(chunk))
	}
}

func tcpCloseWakesAccept(t *testing.T) {
	l := listenTCP(t)
	time.AfterFunc(time.Millisecond, func() { l.Close() })
	_, err := l.Accept()
	failsWith(t, "accept", err, net.ErrClosed)
}

func tcpAddressInUse(t *testing.T) {
	l := listenTCP(t)
	_, err := net.Listen("tcp", l.Addr().String())
	failsWith(t, "second listen", err, syscall.EADDRINUSE)

	client, server := dialSocket(t, "tcp", reach(l.Addr())), acceptConn(t, l)
	l.Close()
	again, err := net.Listen("tcp", l.Addr().String())
	succeeds(t, err)
	again.Close()
	sendText(t, client, "outlives its listener")
	expectText(t, server, "outlives its listener")
}

func tcpReusePort(t *testing.T) {
	config := net.ListenConfig{Control: func(_, _ string, c syscall.RawConn) error {
		return c.Control(func(fd uintptr) { unix.SetsockoptInt(int(fd), unix.SOL_SOCKET, unix.SO_REUSEPORT, 1) })
	}}
	first, err := config.Listen(context.Background(), "tcp", anyPort())
	succeeds(t, err)
	second, err := config.Listen(context.Background(), "tcp", first.Addr().String())
	succeeds(t, err)
	defer second.Close()
	first.Close()
	dialSocket(t, "tcp", reach(second.Addr()))
	acceptConn(t, second)
}

func tcpOptions(t *testing.T) {
	client, _ := tcpPair(t)
	succeeds(t, client.SetKeepAliveConfig(net.KeepAliveConfig{Enable: true, Idle: 7 * time.Second, Interval: 3 * time.Second, Count: 2}))
	succeeds(t, client.SetReadBuffer(10_000))
	onSocket(t, client, func(fd int) {
		succeeds(t, unix.SetsockoptInt(fd, unix.SOL_TCP, unix.TCP_USER_TIMEOUT, 20_000))
		failsWith(t, "idle time 0", unix.SetsockoptInt(fd, unix.SOL_TCP, unix.TCP_KEEPIDLE, 0), syscall.EINVAL)
		for _, o := range []struct{ level, name, want int }{
			{unix.SOL_SOCKET, unix.SO_KEEPALIVE, 1},
			{unix.SOL_SOCKET, unix.SO_RCVBUF, 20_000},
			{unix.SOL_SOCKET, unix.SO_TYPE, unix.SOCK_STREAM},
			{unix.SOL_SOCKET, unix.SO_ERROR, 0},
			{unix.SOL_TCP, unix.TCP_NODELAY, 1},
			{unix.SOL_TCP, unix.TCP_KEEPIDLE, 7},
			{unix.SOL_TCP, unix.TCP_KEEPINTVL, 3},
			{unix.SOL_TCP, unix.TCP_KEEPCNT, 2},
			{unix.SOL_TCP, unix.TCP_USER_TIMEOUT, 20_000},
		} {
			if got, err := unix.GetsockoptInt(fd, o.level, o.name); got != o.want || err != nil {
				t.Errorf("option %d of level %d = %d, %v; want %d", o.name, o.level, got, err, o.want)
			}
		}
	})
}

func tcpUnconnected(t *testing.T) {
	fd := blockingSocket(t, syscall.SOCK_STREAM)
	_, err := syscall.Read(fd, make([]byte, 1))
	failsWith(t, "read", err, syscall.ENOTCONN)
	_, err = syscall.Write(fd, make([]byte, 1))
	failsWith(t, "write", err, syscall.EPIPE)
	_, err = syscall.Getpeername(fd)
	failsWith(t, "getpeername", err, syscall.ENOTCONN)
	_, _, err = syscall.Accept(fd)
	failsWith(t, "accept", err, syscall.EINVAL)
	bindAnyPort(t, fd)
	failsWith(t, "second bind", syscall.Bind(fd, rawAddress(t, anyPort())), syscall.EINVAL)
}

func tcpBlocking(t *testing.T) {
	l, fd := listenTCP(t), blockingSocket(t, syscall.SOCK_STREAM)
	address := rawAddress(t, reach(l.Addr()))
	succeeds(t, uninterrupted(func() error { return syscall.Connect(fd, address) }))
	failsWith(t, "second connect", syscall.Connect(fd, address), syscall.EISCONN)
	server, b := acceptConn(t, l), make([]byte, 1)
	read := func() error {
		_, err := syscall.Read(fd, b)
		return err
	}
	_, _, err := syscall.Recvfrom(fd, b, syscall.MSG_DONTWAIT)
	failsWith(t, "MSG_DONTWAIT", err, syscall.EAGAIN)

	time.AfterFunc(time.Millisecond, func() { server.Write([]byte("x")) })
	if err := uninterrupted(read); err != nil || b[0] != 'x' {
		t.Fatalf("read %q, %v; want x", b, err)
	}
	succeeds(t, syscall.SetsockoptTimeval(fd, syscall.SOL_SOCKET, syscall.SO_RCVTIMEO, &syscall.Timeval{Usec: 1000}))
	failsWith(t, "read with a timeout", uninterrupted(read), syscall.EAGAIN)
}

func tcpDuplicate(t *testing.T) {
	client, server := tcpPair(t)
	f, err := client.File()
	succeeds(t, err)
	twin, err := net.FileConn(f)
	succeeds(t, err)
	f.Close()
	client.Close()
	_, err = (&net.Buffers{[]byte("two "), []byte("parts")}).WriteTo(server)
	succeeds(t, err)
	expectText(t, twin, "two parts")
	twin.Close()
	failsWith(t, "read", readError(server), io.EOF)
}
