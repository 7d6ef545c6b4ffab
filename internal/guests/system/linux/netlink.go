//go:build linux && (amd64 || arm64)

package linux

import "syscall"

// A netlinkSocket answers requests for the lists of interfaces, addresses and routes; see rtnetlink(7).
type netlinkSocket struct {
	endpoint
	replies [][]byte
}

type netInterface struct {
	name     string
	ip       uint32 // in a network with a prefix of 8 bits
	hardware uint16
	mac      []byte
	flags    uint32
	mtu      uint32
	scope    uint8
}

// The numbers of the interfaces.
const loopbackIndex, ethernetIndex = 1, 2

// interfaceIndex is the number of the one that has a local address.
func interfaceIndex(ip uint32) int {
	if isLoopback(ip) {
		return loopbackIndex
	}
	return ethernetIndex
}

func (n *network) interfaces() []netInterface {
	const up = syscall.IFF_UP | syscall.IFF_RUNNING
	return []netInterface{
		{
			name: "lo", ip: loopbackIP, hardware: syscall.ARPHRD_LOOPBACK, mac: make([]byte, 6),
			flags: up | syscall.IFF_LOOPBACK, mtu: 65536, scope: syscall.RT_SCOPE_HOST,
		},
		{
			name: "eth0", ip: n.ip, hardware: syscall.ARPHRD_ETHER, mac: appendIP([]byte{2, 0}, n.ip),
			flags: up | syscall.IFF_BROADCAST, mtu: 1500, scope: syscall.RT_SCOPE_UNIVERSE,
		},
	}
}

func (i *netInterface) link(index int) []byte {
	b := bytesOf(&syscall.IfInfomsg{Type: i.hardware, Index: int32(index), Flags: i.flags})
	b = appendAttribute(b, syscall.IFLA_IFNAME, []byte(i.name+"\x00"))
	b = appendAttribute(b, syscall.IFLA_MTU, bytesOf(&i.mtu))
	return appendAttribute(b, syscall.IFLA_ADDRESS, i.mac)
}

func (i *netInterface) address(index int) []byte {
	b := bytesOf(&syscall.IfAddrmsg{Family: syscall.AF_INET, Prefixlen: 8, Scope: i.scope, Index: uint32(index)})
	b = appendAttribute(b, syscall.IFA_ADDRESS, appendIP(nil, i.ip))
	return appendAttribute(b, syscall.IFA_LOCAL, appendIP(nil, i.ip))
}

// ipv6Address describes ::1.
func ipv6Address() []byte {
	b := bytesOf(&syscall.IfAddrmsg{Family: syscall.AF_INET6, Prefixlen: 128, Flags: syscall.IFA_F_PERMANENT,
		Scope: syscall.RT_SCOPE_HOST, Index: loopbackIndex})
	ip := encodeIPv6(loopbackIPv6)
	return appendAttribute(b, syscall.IFA_ADDRESS, ip[:])
}

// route is that to the interface's own network. There is no default route.
func (i *netInterface) route(index int) []byte {
	b := bytesOf(&syscall.RtMsg{Family: syscall.AF_INET, Dst_len: 8, Table: syscall.RT_TABLE_MAIN,
		Protocol: syscall.RTPROT_KERNEL, Scope: syscall.RT_SCOPE_LINK, Type: syscall.RTN_UNICAST})
	device := uint32(index)
	b = appendAttribute(b, syscall.RTA_DST, appendIP(nil, i.ip>>24<<24))
	b = appendAttribute(b, syscall.RTA_PREFSRC, appendIP(nil, i.ip))
	return appendAttribute(b, syscall.RTA_OIF, bytesOf(&device))
}

func appendAttribute(b []byte, kind uint16, value []byte) []byte {
	b = append(b, bytesOf(&syscall.RtAttr{Len: uint16(syscall.SizeofRtAttr + len(value)), Type: kind})...)
	return append(append(b, value...), make([]byte, -len(value)&(syscall.RTA_ALIGNTO-1))...)
}

func (k *netlinkSocket) send(b []byte, _ *sockaddr) (int, errno) {
	request, ok := load[syscall.NlMsghdr](b)
	known := request.Type == syscall.RTM_GETLINK ||
		request.Type == syscall.RTM_GETADDR ||
		request.Type == syscall.RTM_GETROUTE
	if !ok || len(b) == syscall.SizeofNlMsghdr || request.Flags&syscall.NLM_F_DUMP == 0 || !known {
		const what = "a netlink request other than for the list of interfaces, addresses or routes"
		return k.s.refuse(what, syscall.EOPNOTSUPP)
	}
	var reply []byte
	add := func(kind uint16, body []byte) {
		h := syscall.NlMsghdr{
			Len: uint32(syscall.SizeofNlMsghdr + len(body)), Type: kind, Flags: syscall.NLM_F_MULTI, Seq: request.Seq,
		}
		reply = append(append(reply, bytesOf(&h)...), body...)
	}
	family := b[syscall.SizeofNlMsghdr]
	for i, face := range k.s.net.interfaces() {
		switch {
		case request.Type == syscall.RTM_GETLINK:
			add(syscall.RTM_NEWLINK, face.link(i+1))
		case family == syscall.AF_INET6:
		case request.Type == syscall.RTM_GETADDR:
			add(syscall.RTM_NEWADDR, face.address(i+1))
		default:
			add(syscall.RTM_NEWROUTE, face.route(i+1))
		}
	}
	if request.Type == syscall.RTM_GETADDR && family != syscall.AF_INET && k.s.net.hasIPv6 {
		add(syscall.RTM_NEWADDR, ipv6Address())
	}
	add(syscall.NLMSG_DONE, make([]byte, 4))
	k.replies = append(k.replies, reply)
	k.readable.signal()
	return len(b), 0
}

func (k *netlinkSocket) receive(b []byte, peek bool) (int, sockaddr, errno) {
	if len(k.replies) == 0 {
		return 0, sockaddr{}, syscall.EAGAIN
	}
	reply := k.replies[0]
	if !peek {
		k.replies = k.replies[1:]
	}
	copy(b, reply)
	return len(reply), sockaddr{}, 0
}

func (*netlinkSocket) bind(sockaddr) errno      { return 0 }
func (*netlinkSocket) connect(sockaddr) errno   { return 0 }
func (*netlinkSocket) shutdown(_, _ bool) errno { return syscall.EOPNOTSUPP }
func (*netlinkSocket) close(*description)       {}
