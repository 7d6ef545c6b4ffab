package conformance

import (
	"encoding/binary"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"

	"distsim/faults"
	"distsim/internal/run"
	"distsim/internal/semantics"
	"distsim/sim"
)

// control encodes a control message.
func control(level, kind int32, data any) []byte {
	header := unix.Cmsghdr{Len: uint64(unix.CmsgLen(binary.Size(data))), Level: level, Type: kind}
	b := value(binary.Append(value(binary.Append(nil, binary.NativeEndian, header)), binary.NativeEndian, data))
	return append(b, make([]byte, -len(b)&7)...)
}

func tos(n byte) []byte { return control(unix.SOL_IP, unix.IP_TOS, n) }

func packetInfo(ip string) []byte {
	a := netip.MustParseAddr(ip).As4()
	return unix.PktInfo4(&unix.Inet4Pktinfo{Ifindex: 1, Spec_dst: a, Addr: a})
}

func setOptions(t *testing.T, c syscall.Conn, level, to int, names ...int) {
	t.Helper()
	for _, name := range names {
		onSocket(t, c, func(fd int) {
			succeeds(t, unix.SetsockoptInt(fd, level, name, to))
			wantSame(t, fmt.Sprint("option ", name), value(unix.GetsockoptInt(fd, level, name)), to)
		})
	}
}

func sendControl(c *net.UDPConn, text string, messages ...[]byte) error {
	_, _, err := c.WriteMsgUDP([]byte(text), slices.Concat(messages...), nil)
	return err
}

func expectControl(t *testing.T, c *net.UDPConn, text string, want ...[]byte) {
	t.Helper()
	b, got := make([]byte, 100), make([]byte, 200)
	n, size, flags, _, err := c.ReadMsgUDP(b, got)
	if err != nil || string(b[:n]) != text || flags&unix.MSG_CTRUNC != 0 || !slices.Equal(got[:size], slices.Concat(want...)) {
		t.Fatalf("received %q with %x and flags %#x, %v; want %q with %x", b[:n], got[:size], flags, err, text, want)
	}
}

func udpTypeOfService(t *testing.T) {
	client, server := udpPair(t)
	setOptions(t, client, unix.SOL_IP, 0x12, unix.IP_TOS)
	sendText(t, client, "unwanted")
	expectControl(t, server, "unwanted")
	setOptions(t, server, unix.SOL_IP, 1, unix.IP_RECVTOS)
	succeed(sendControl(client, "byte", tos(3)))
	expectControl(t, server, "byte", tos(3))
	succeed(sendControl(client, "int", control(unix.SOL_IP, unix.IP_TOS, int32(1))))
	expectControl(t, server, "int", tos(1))
	sendText(t, client, "option")
	expectControl(t, server, "option", tos(0x12))
	wantErr(t, "256", sendControl(client, "x", control(unix.SOL_IP, unix.IP_TOS, int32(256))), unix.EINVAL)
	wantErr(t, "a message that is cut short", sendControl(client, "x", tos(1)[:unix.SizeofCmsghdr]), unix.EINVAL)

	for room, want := range map[int]int{0: 0, 15: 0, 16: 16} {
		sendText(t, client, "x")
		if _, size, flags, _, err := server.ReadMsgUDP(make([]byte, 1), make([]byte, room)); size != want || flags&unix.MSG_CTRUNC == 0 {
			t.Errorf("room for %d bytes: got %d with flags %#x, %v; want %d with MSG_CTRUNC", room, size, flags, err, want)
		}
	}
}

func udpPacketInfo(t *testing.T) {
	server := listenUDPAt(t, "udp4", ":0")
	setOptions(t, server, unix.SOL_IP, 1, unix.IP_PKTINFO)
	client := dialSocket(t, "udp", atPortOf("127.0.0.2", server.LocalAddr())).(*net.UDPConn)
	sendText(t, client, "ping")
	expectControl(t, server, "ping", packetInfo("127.0.0.2"))
	for _, source := range []string{"127.0.0.3", "127.0.0.2"} { // the client takes only its peer's
		_, _, err := server.WriteMsgUDP([]byte(source), packetInfo(source), client.LocalAddr().(*net.UDPAddr))
		succeeds(t, err)
	}
	expectDatagram(t, client, "127.0.0.2")
}

func udpSegments(t *testing.T) {
	client, server := udpPair(t)
	expect := func(want ...string) {
		t.Helper()
		var got []string
		for b := make([]byte, 100); len(got) < len(want); {
			got = append(got, string(b[:value(server.Read(b))]))
		}
		slices.Sort(got) // the network may reorder them
		wantSame(t, "datagrams", fmt.Sprint(got), fmt.Sprint(want))
	}
	setOptions(t, client, unix.SOL_UDP, 2, unix.UDP_SEGMENT)
	sendText(t, client, "aabbc")
	expect("aa", "bb", "c")
	succeed(sendControl(client, "aaabbb", control(unix.SOL_UDP, unix.UDP_SEGMENT, uint16(3))))
	expect("aaa", "bbb")
	wantErr(t, "1,000 segments", errorOf(client.Write(make([]byte, 2000))), unix.EINVAL)
}

// transferBatch calls sendmmsg or recvmmsg, and returns the part of each buffer that it has used.
func transferBatch(c *net.UDPConn, trap uintptr, flags int, timeout *unix.Timespec, texts ...string) (used []string, err error) {
	entries := make([]struct {
		unix.Msghdr
		size uint32
	}, len(texts))
	for i, text := range texts {
		entries[i].Iov, entries[i].Iovlen = &unix.Iovec{Base: &[]byte(text)[0], Len: uint64(len(text))}, 1
	}
	var n uintptr
	var e syscall.Errno
	succeed(value(c.SyscallConn()).Control(func(fd uintptr) {
		n, _, e = unix.Syscall6(trap, fd, uintptr(unsafe.Pointer(&entries[0])), uintptr(len(entries)),
			uintptr(flags), uintptr(unsafe.Pointer(timeout)), 0)
	}))
	if e != 0 {
		return nil, e
	}
	for _, entry := range entries[:n] {
		used = append(used, string(unsafe.Slice(entry.Iov.Base, entry.size)))
	}
	return used, nil
}

func udpBatches(t *testing.T) {
	const room = "....."
	client, server := udpPair(t)
	send := func(texts ...string) string {
		return fmt.Sprint(value(transferBatch(client, unix.SYS_SENDMMSG, 0, nil, texts...)))
	}
	receive := func(flags int, timeout *unix.Timespec, buffers ...string) string {
		var got []string
		succeed(uninterrupted(func() (err error) {
			got, err = transferBatch(server, unix.SYS_RECVMMSG, flags, timeout, buffers...)
			return err
		}))
		slices.Sort(got) // the network may reorder them
		return fmt.Sprint(got)
	}
	wantErr(t, "an empty queue", errorOf(transferBatch(server, unix.SYS_RECVMMSG, 0, nil, room)), unix.EAGAIN)
	onSocket(t, server, func(fd int) { succeed(unix.SetNonblock(fd, false)) })

	wantSame(t, "sent", send("a", "bb", "truncated"), "[a bb truncated]")
	wantSame(t, "received", receive(0, nil, room, room, room), "[a bb trunc]")
	wantSame(t, "sent before an error", send("first", strings.Repeat("x", 70_000), "third"), "[first]")
	wantSame(t, "with MSG_WAITFORONE", receive(unix.MSG_WAITFORONE, nil, room, room), "[first]")
	send("same", "same")
	wantSame(t, "with a timeout of 0", receive(0, new(unix.Timespec), room, room), "[same]")
}

func forcedBuffers(t *testing.T) {
	const size = 32 << 20
	fd := blockingSocket(t, unix.SOCK_DGRAM)
	for force, option := range map[int]int{unix.SO_RCVBUFFORCE: unix.SO_RCVBUF, unix.SO_SNDBUFFORCE: unix.SO_SNDBUF} {
		want := value(unix.GetsockoptInt(fd, unix.SOL_SOCKET, option))
		if err := unix.SetsockoptInt(fd, unix.SOL_SOCKET, force, size); err == nil {
			want = 2 * size
		} else {
			wantErr(t, "without the privilege", err, unix.EPERM)
		}
		wantSame(t, "the size", value(unix.GetsockoptInt(fd, unix.SOL_SOCKET, option)), want)
	}
}

func init() { roles["sockets"] = socketsRole }

// socketsRole prints what depends on the semantics and on Program.IPv6.
func socketsRole() {
	c := must(net.ListenPacket("udp", ":7")).(*net.UDPConn)
	fmt.Println("wildcard", c.LocalAddr(), "in", must(net.InterfaceAddrs()))
	fmt.Println("::1", cause(errorOf(net.Listen("tcp", "[::1]:8"))))
	fmt.Println("recvmmsg", errorOf(transferBatch(c, unix.SYS_RECVMMSG, 0, nil, "x")))
	succeed(must(c.SyscallConn()).Control(func(fd uintptr) {
		fmt.Println("IP_RECVTOS", unix.SetsockoptInt(int(fd), unix.SOL_IP, unix.IP_RECVTOS, 1))
		fmt.Println("SO_RCVBUFFORCE", unix.SetsockoptInt(int(fd), unix.SOL_SOCKET, unix.SO_RCVBUFFORCE, 1<<20))
		succeed(unix.SetsockoptInt(int(fd), unix.SOL_IP, unix.IP_PKTINFO, 1))
	}))
	client := must(net.Dial("udp", "127.0.0.1:7"))
	must(client.Write([]byte("x")))
	_, size, _, _, _ := c.ReadMsgUDP(make([]byte, 1), make([]byte, 100))
	fmt.Println("control bytes", size)
}

func TestSocketsDependOnSemanticsAndOption(t *testing.T) {
	const withoutIPv6 = "wildcard 0.0.0.0:7 in [127.0.0.1/8 10.0.1.1/8]\n"
	const current = "::1 <nil>\nrecvmmsg resource temporarily unavailable\nIP_RECVTOS <nil>\nSO_RCVBUFFORCE <nil>\ncontrol bytes 56\n"
	const old = "::1 address family not supported by protocol\nrecvmmsg function not implemented\n" +
		"IP_RECVTOS protocol not available\nSO_RCVBUFFORCE protocol not available\ncontrol bytes 0\n"
	withNone := min(semantics.IPv6.Before(), semantics.BatchedMessages.Before(), semantics.SocketOptions.Before())
	withAll := max(semantics.IPv6.Since(), semantics.BatchedMessages.Since(), semantics.SocketOptions.Since())
	for _, c := range []struct {
		semantics int
		ipv6      bool
		want      string
	}{
		{withNone, true, withoutIPv6 + old},
		{withAll, false, withoutIPv6 + current},
		{withAll, true, "wildcard [::]:7 in [127.0.0.1/8 10.0.1.1/8 ::1/128]\n" + current},
	} {
		program := actor
		program.IPv6 = c.ipv6
		system := run.System{Chaos: time.Second, Build: func(s *run.Setup) { s.World.AddClient(program.Node("sockets")) }}
		r, err := system.Run(faults.Plan{Version: faults.Version, Seed: 1, Semantics: c.semantics}, run.Options{Records: true})
		succeeds(t, err)
		got := ""
		for _, record := range r.Trace.Records() {
			if record.Kind == sim.KindLog && !strings.Contains(record.Text, "is not supported in a guest") {
				got += record.Text + "\n"
			}
		}
		wantSame(t, fmt.Sprint("semantics ", c.semantics, ", IPv6 ", c.ipv6), got, c.want)
	}
}
