package conformance

import (
	"net"
	"os"
	"syscall"
	"testing"
	"time"
)

var udpCases = []testing.InternalTest{
	{Name: "UDPExchange", F: udpExchange},
	{Name: "UDPBoundaries", F: udpBoundaries},
	{Name: "UDPSizeLimit", F: udpSizeLimit},
	{Name: "UDPConnectedFilters", F: udpConnectedFilters},
	{Name: "UDPRefused", F: udpRefused},
	{Name: "UDPQueueIsBounded", F: udpQueueIsBounded},
	{Name: "UDPReadMakesRoom", F: udpReadMakesRoom},
	{Name: "UDPTypeOfService", F: udpTypeOfService},
	{Name: "UDPPacketInfo", F: udpPacketInfo},
	{Name: "UDPSegments", F: udpSegments},
	{Name: "UDPBatches", F: udpBatches},
	{Name: "UDPForcedBuffers", F: forcedBuffers},
}

func listenUDP(t *testing.T) *net.UDPConn {
	t.Helper()
	c, err := net.ListenPacket("udp", anyPort())
	succeeds(t, err)
	t.Cleanup(func() { c.Close() })
	return c.(*net.UDPConn)
}

func udpPair(t *testing.T) (connected, server *net.UDPConn) {
	t.Helper()
	server = listenUDP(t)
	return dialSocket(t, "udp", reach(server.LocalAddr())).(*net.UDPConn), server
}

func expectDatagram(t *testing.T, c *net.UDPConn, want string) net.Addr {
	t.Helper()
	b := make([]byte, 1<<16)
	n, from, err := c.ReadFrom(b)
	if err != nil || string(b[:n]) != want {
		t.Fatalf("received %.20q (%d bytes), %v; want %.20q", b[:n], n, err, want)
	}
	return from
}

func udpExchange(t *testing.T) {
	client, server := udpPair(t)
	sendText(t, client, "ping")
	if got := peek(t, server); got != "ping" {
		t.Errorf("peeked %q, want ping", got)
	}
	from := expectDatagram(t, server, "ping")
	if want := reach(client.LocalAddr()); from.String() != want {
		t.Errorf("it came from %v, want %s", from, want)
	}
	_, _, err := server.WriteMsgUDP([]byte("pong"), nil, from.(*net.UDPAddr))
	succeeds(t, err)
	expectDatagram(t, client, "pong")
	failsWith(t, "write without a peer", writeError(server), syscall.EDESTADDRREQ)
}

func udpBoundaries(t *testing.T) {
	client, server := udpPair(t)
	sendText(t, client, "truncated")
	b := make([]byte, 5)
	if n, _, flags, _, err := server.ReadMsgUDP(b, nil); err != nil || string(b[:n]) != "trunc" || flags&syscall.MSG_TRUNC == 0 {
		t.Fatalf("received %q with flags %#x, %v; want trunc with MSG_TRUNC", b[:n], flags, err)
	}
	sendText(t, client, "")
	expectDatagram(t, server, "")
	_, err := (&net.Buffers{[]byte("two "), []byte("parts")}).WriteTo(client)
	succeeds(t, err)
	expectDatagram(t, server, "two parts")
}

func udpSizeLimit(t *testing.T) {
	client, server := udpPair(t)
	_, err := client.Write(make([]byte, 65508))
	failsWith(t, "65,508 bytes", err, syscall.EMSGSIZE)
	largest := string(make([]byte, 65507))
	sendText(t, client, largest)
	expectDatagram(t, server, largest)
}

func udpConnectedFilters(t *testing.T) {
	client, server := udpPair(t)
	to, err := net.ResolveUDPAddr("udp", reach(client.LocalAddr()))
	succeeds(t, err)
	for range 5 {
		_, err = listenUDP(t).WriteTo([]byte("stranger"), to)
		succeeds(t, err)
	}
	_, err = server.WriteTo([]byte("peer"), to)
	succeeds(t, err)
	expectDatagram(t, client, "peer")
}

// udpRefused sends to a socket that is connected elsewhere: no other program can take its port meanwhile.
func udpRefused(t *testing.T) {
	taken, _ := udpPair(t)
	client := dialSocket(t, "udp", reach(taken.LocalAddr()))
	sendText(t, client, "x")
	failsWith(t, "read", readError(client), syscall.ECONNREFUSED)
}

func udpQueueIsBounded(t *testing.T) {
	const sent = 100
	client, server := udpPair(t)
	succeeds(t, server.SetReadBuffer(4096))
	for range sent {
		sendText(t, client, string(make([]byte, 1000)))
	}
	client.SetReadDeadline(time.Now().Add(20 * time.Millisecond))
	failsWith(t, "the wait for their arrival", readError(client), os.ErrDeadlineExceeded)
	succeeds(t, readError(server))
	server.SetReadDeadline(time.Now().Add(20 * time.Millisecond))
	received := 1
	for readError(server) == nil {
		received++
	}
	if received > sent/2 {
		t.Errorf("a buffer of 4 KB has held %d datagrams of 1 KB", received)
	}
}

func udpReadMakesRoom(t *testing.T) {
	client, server := udpPair(t)
	succeeds(t, server.SetReadBuffer(4096))
	server.SetReadDeadline(time.Now().Add(time.Minute))
	for range 100 {
		sendText(t, client, "x")
		expectDatagram(t, server, "x")
	}
}
