package conformance

import (
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strings"
	"syscall"
	"testing"

	"golang.org/x/sys/unix"

	"distsim/sim/guest"
)

var ipv6Cases = []testing.InternalTest{
	{Name: "IPv6Stream", F: ipv6Stream},
	{Name: "IPv6DualStack", F: ipv6DualStack},
	{Name: "IPv6Only", F: ipv6Only},
	{Name: "IPv6SharedPorts", F: ipv6SharedPorts},
	{Name: "IPv6TimeWait", F: ipv6TimeWait},
	{Name: "IPv6Datagrams", F: ipv6Datagrams},
	{Name: "IPv6ControlMessages", F: ipv6ControlMessages},
	{Name: "IPv6Interface", F: ipv6Interface},
}

// forCase gives the node IPv6 if a case is about that.
func forCase(p guest.Program, name string) guest.Program {
	p.IPv6 = strings.HasPrefix(name, "IPv6")
	return p
}

func portOf(a net.Addr) int { return int(netip.MustParseAddrPort(a.String()).Port()) }

func atPortOf(host string, a net.Addr) string { return net.JoinHostPort(host, fmt.Sprint(portOf(a))) }

func listenAt(t *testing.T, network, address string) net.Listener {
	l := value(net.Listen(network, address))
	t.Cleanup(func() { l.Close() })
	return l
}

func listenUDPAt(t *testing.T, network, address string) *net.UDPConn {
	c := value(net.ListenPacket(network, address))
	t.Cleanup(func() { c.Close() })
	return c.(*net.UDPConn)
}

// socketAt returns a new socket for an address such as 127.0.0.1, ::1 or ::ffff:127.0.0.1, and that address.
func socketAt(t *testing.T, kind int, ip string, port int) (int, unix.Sockaddr) {
	a := netip.MustParseAddr(ip)
	if a.Is4() {
		return closing(t, value(unix.Socket(unix.AF_INET, kind, 0))), &unix.SockaddrInet4{Addr: a.As4(), Port: port}
	}
	return closing(t, value(unix.Socket(unix.AF_INET6, kind, 0))), &unix.SockaddrInet6{Addr: a.As16(), Port: port}
}

// portFreeInBothFamilies returns a port that no socket of that kind has. For an address of one family, Linux may choose
// a port that another process has in the other.
func portFreeInBothFamilies(kind int) int {
	fd := value(unix.Socket(unix.AF_INET6, kind, 0))
	defer unix.Close(fd)
	succeed(unix.Bind(fd, &unix.SockaddrInet6{}))
	return value(unix.Getsockname(fd)).(*unix.SockaddrInet6).Port
}

// listenAtIPv6 listens at a port that is also free for IPv4.
func listenAtIPv6(t *testing.T, network, ip string) net.Listener {
	return listenAt(t, network, fmt.Sprintf("[%s]:%d", ip, portFreeInBothFamilies(unix.SOCK_STREAM)))
}

func ipOf(a unix.Sockaddr) string { return netip.AddrFrom16(a.(*unix.SockaddrInet6).Addr).String() }

func ipv6Stream(t *testing.T) {
	l := listenAtIPv6(t, "tcp", "::1")
	client, server := dialSocket(t, "tcp", l.Addr().String()), acceptConn(t, l)
	sendText(t, client, "ping")
	expectText(t, server, "ping")
	wantSame(t, "the server's peer", server.RemoteAddr().String(), atPortOf("::1", client.LocalAddr()))
	wantErr(t, "127.0.0.1", errorOf(net.Dial("tcp", atPortOf("127.0.0.1", l.Addr()))), syscall.ECONNREFUSED)
	wantErr(t, "a foreign address", errorOf(net.Listen("tcp", "[2001:db8::1]:0")), syscall.EADDRNOTAVAIL)

	fd, wildcard := socketAt(t, unix.SOCK_STREAM, "::", portOf(l.Addr()))
	wantSame(t, "the name before bind", ipOf(value(unix.Getsockname(fd))), "::")
	wantSame(t, "SO_PROTOCOL", value(unix.GetsockoptInt(fd, unix.SOL_SOCKET, unix.SO_PROTOCOL)), unix.IPPROTO_TCP)
	succeed(uninterrupted(func() error { return unix.Connect(fd, wildcard) }))
	wantSame(t, "the peer for ::", ipOf(value(unix.Getpeername(fd))), "::1")
}

func ipv6DualStack(t *testing.T) {
	l := listenAt(t, "tcp", ":0")
	wantSame(t, "the listener", l.Addr().String(), atPortOf("::", l.Addr()))
	for host, want := range map[string]string{"::1": "::1", "127.0.0.1": "::ffff:127.0.0.1"} {
		client, server := dialSocket(t, "tcp", atPortOf(host, l.Addr())), acceptConn(t, l)
		sendText(t, server, "hello")
		expectText(t, client, "hello")
		onSocket(t, server.(*net.TCPConn), func(fd int) {
			wantSame(t, "the peer", ipOf(value(unix.Getpeername(fd))), want)
			wantSame(t, "the name", ipOf(value(unix.Getsockname(fd))), want)
		})
	}
	old := listenAt(t, "tcp4", "127.0.0.1:0")
	fd, mapped := socketAt(t, unix.SOCK_STREAM, "::ffff:127.0.0.1", portOf(old.Addr()))
	succeed(uninterrupted(func() error { return unix.Connect(fd, mapped) }))
	wantSame(t, "the client of an IPv4 listener", acceptConn(t, old).RemoteAddr().(*net.TCPAddr).IP.String(), "127.0.0.1")
}

func ipv6Only(t *testing.T) {
	l := listenAtIPv6(t, "tcp6", "::")
	dialSocket(t, "tcp", atPortOf("::1", l.Addr()))
	wantErr(t, "127.0.0.1", errorOf(net.Dial("tcp", atPortOf("127.0.0.1", l.Addr()))), syscall.ECONNREFUSED)
	onSocket(t, l.(*net.TCPListener), func(fd int) {
		wantErr(t, "a change after bind", unix.SetsockoptInt(fd, unix.SOL_IPV6, unix.IPV6_V6ONLY, 0), unix.EINVAL)
	})
	for _, kind := range []int{unix.SOCK_STREAM, unix.SOCK_DGRAM} {
		fd, mapped := socketAt(t, kind, "::ffff:127.0.0.1", portOf(l.Addr()))
		wantSame(t, "the default", value(unix.GetsockoptInt(fd, unix.SOL_IPV6, unix.IPV6_V6ONLY)), 0)
		succeed(unix.SetsockoptInt(fd, unix.SOL_IPV6, unix.IPV6_V6ONLY, 1))
		wantErr(t, "bind to a mapped address", unix.Bind(fd, mapped), unix.EINVAL)
		wantErr(t, "connect to a mapped address", unix.Connect(fd, mapped), unix.ENETUNREACH)
	}
}

func ipv6SharedPorts(t *testing.T) {
	const only = "only " // marks IPV6_V6ONLY
	bind := func(t *testing.T, address string, port int) (fd int, err error) {
		ip, isOnly := strings.CutPrefix(address, only)
		fd, a := socketAt(t, unix.SOCK_DGRAM, ip, port)
		if isOnly {
			succeed(unix.SetsockoptInt(fd, unix.SOL_IPV6, unix.IPV6_V6ONLY, 1))
		}
		return fd, unix.Bind(fd, a)
	}
	for _, c := range []struct {
		first, second string
		want          error
	}{
		{"::", "0.0.0.0", unix.EADDRINUSE},
		{"::", "127.0.0.1", unix.EADDRINUSE},
		{"::", "::1", unix.EADDRINUSE},
		{"::1", only + "::", unix.EADDRINUSE},
		{"::ffff:127.0.0.1", "127.0.0.1", unix.EADDRINUSE},
		{"::ffff:127.0.0.1", "::", unix.EADDRINUSE},
		{"::ffff:127.0.0.1", only + "::", nil},
		{only + "::", "0.0.0.0", nil},
		{"::1", "0.0.0.0", nil},
		{"::1", "127.0.0.1", nil},
	} {
		port := portFreeInBothFamilies(unix.SOCK_DGRAM)
		value(bind(t, c.first, port))
		wantErr(t, c.second+" beside "+c.first, errorOf(bind(t, c.second, port)), c.want)
	}
}

func ipv6TimeWait(t *testing.T) {
	l := listenAtIPv6(t, "tcp", "::1")
	client, server := dialSocket(t, "tcp", l.Addr().String()), acceptConn(t, l)
	server.Close()
	readError(client)
	client.Close()
	l.Close()
	for _, ip := range []string{"::1", "::"} {
		wantErr(t, ip, unix.Bind(socketAt(t, unix.SOCK_STREAM, ip, portOf(l.Addr()))), unix.EADDRINUSE)
	}
	wantErr(t, "0.0.0.0", unix.Bind(socketAt(t, unix.SOCK_STREAM, "0.0.0.0", portOf(l.Addr()))), nil)
}

func ipv6Datagrams(t *testing.T) {
	server := listenUDPAt(t, "udp", ":0")
	for _, host := range []string{"::1", "127.0.0.1"} {
		client := dialSocket(t, "udp", atPortOf(host, server.LocalAddr())).(*net.UDPConn)
		sendText(t, client, "ping")
		from := expectDatagram(t, server, "ping")
		wantSame(t, "the sender", from.String(), atPortOf(host, client.LocalAddr()))
		value(server.WriteTo([]byte("pong"), from))
		expectDatagram(t, client, "pong")
	}
	old := listenUDPAt(t, "udp4", "127.0.0.1:0")
	onSocket(t, server, func(fd int) { succeed(syscall.Sendto(fd, []byte("old"), 0, rawAddress(t, old.LocalAddr().String()))) })
	expectDatagram(t, old, "old")
	wantErr(t, "from ::1 to IPv4", errorOf(listenUDPAt(t, "udp", "[::1]:0").WriteTo(nil, old.LocalAddr())), syscall.ENETUNREACH)

	client := dialSocket(t, "udp", atPortOf("::1", server.LocalAddr()))
	wantErr(t, "65,528 bytes", errorOf(client.Write(make([]byte, 65528))), syscall.EMSGSIZE)
	wantErr(t, "65,527 bytes", errorOf(client.Write(make([]byte, 65527))), nil)
	refused := dialSocket(t, "udp", client.LocalAddr().String())
	sendText(t, refused, "x")
	wantErr(t, "a socket that is connected elsewhere", readError(refused), syscall.ECONNREFUSED)
}

func ipv6ControlMessages(t *testing.T) {
	server := listenUDPAt(t, "udp", ":0")
	setOptions(t, server, unix.SOL_IP, 1, unix.IP_RECVTOS, unix.IP_PKTINFO)
	setOptions(t, server, unix.SOL_IPV6, 1, unix.IPV6_RECVTCLASS, unix.IPV6_RECVPKTINFO, unix.IPV6_DONTFRAG)
	setOptions(t, server, unix.SOL_IPV6, unix.IPV6_PMTUDISC_PROBE, unix.IPV6_MTU_DISCOVER)
	info := func(ip string) []byte {
		return unix.PktInfo6(&unix.Inet6Pktinfo{Addr: netip.MustParseAddr(ip).As16(), Ifindex: 1})
	}
	class := func(n int32) []byte { return control(unix.SOL_IPV6, unix.IPV6_TCLASS, n) }

	client := dialSocket(t, "udp", atPortOf("::1", server.LocalAddr())).(*net.UDPConn)
	setOptions(t, client, unix.SOL_IPV6, 0x21, unix.IPV6_TCLASS)
	sendText(t, client, "option")
	expectControl(t, server, "option", info("::1"), class(0x21))
	succeed(sendControl(client, "message", class(2), tos(3), info("::1")))
	expectControl(t, server, "message", info("::1"), class(2))
	wantErr(t, "the class 256", sendControl(client, "x", class(256)), unix.EINVAL)
	wantErr(t, "a foreign source", sendControl(client, "x", info("2001:db8::1")), unix.EINVAL)

	old := dialSocket(t, "udp", atPortOf("127.0.0.2", server.LocalAddr())).(*net.UDPConn)
	succeed(sendControl(old, "old", class(2), tos(3)))
	expectControl(t, server, "old", info("::ffff:127.0.0.2"), packetInfo("127.0.0.2"), tos(3))
	_, _, err := server.WriteMsgUDP([]byte("reply"), info("::ffff:127.0.0.2"), old.LocalAddr().(*net.UDPAddr))
	succeeds(t, err)
	expectDatagram(t, old, "reply")
}

func ipv6Interface(t *testing.T) {
	all := value(value(net.InterfaceByName("lo")).Addrs())
	if !slices.ContainsFunc(all, func(a net.Addr) bool { return a.String() == "::1/128" }) {
		t.Errorf("lo has the addresses %v, want ::1/128 among them", all)
	}
}
