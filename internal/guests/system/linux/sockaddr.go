//go:build linux && (amd64 || arm64)

package linux

import (
	"slices"
	"syscall"
	"unsafe"

	"distsim/internal/guests/system/wire"
)

// A sockaddr is the address of a socket, whose family says which field counts.
type sockaddr struct {
	inet wire.Addr
	path string // begins with a zero byte if it is abstract
}

// shortSockaddrInet6 is the size of struct sockaddr_in6 without its scope, which a program may leave out.
const shortSockaddrInet6 = syscall.SizeofSockaddrInet6 - 4

// parseSockaddr decodes an address for a socket of a family.
func parseSockaddr(family int, b []byte) (sockaddr, errno) {
	switch {
	case len(b) < 2 || family == syscall.AF_INET && len(b) < syscall.SizeofSockaddrInet4:
		return sockaddr{}, syscall.EINVAL
	case family == syscall.AF_INET6 && len(b) < shortSockaddrInet6:
		return sockaddr{}, syscall.EINVAL
	case int(b[0]) != family:
		return sockaddr{}, syscall.EAFNOSUPPORT
	case family == syscall.AF_INET:
		return sockaddr{inet: wire.At(decodeIP([4]byte(b[4:])), portOf(b))}, 0
	case family == syscall.AF_INET6:
		return sockaddr{inet: withPort(decodeIPv6([16]byte(b[8:])), portOf(b))}, 0
	case family == syscall.AF_UNIX:
		path := b[2:]
		if end := slices.Index(path, 0); end > 0 {
			path = path[:end]
		}
		return sockaddr{path: string(path)}, 0
	}
	return sockaddr{}, 0
}

// parseDestination is parseSockaddr for a peer. A UDP socket of IPv6 also takes addresses of IPv4.
func (p *endpoint) parseDestination(b []byte) (sockaddr, errno) {
	if p.family == syscall.AF_INET6 && p.kind == syscall.SOCK_DGRAM && len(b) > 0 && b[0] == syscall.AF_INET {
		return parseSockaddr(syscall.AF_INET, b)
	}
	a, e := parseSockaddr(p.family, b)
	if withPort(a.inet, 0) == foreignIPv6 {
		p.missedIPv6([16]byte(b[8:]), a.inet.Port())
	}
	return a, e
}

func portOf(sockaddr []byte) uint16 { return uint16(sockaddr[2])<<8 | uint16(sockaddr[3]) }

// store encodes an address into the program's buffer, whose size it replaces by that of the address.
func (a sockaddr) store(family int, to unsafe.Pointer, size *uint32) {
	if to == nil {
		return
	}
	b := append(make([]byte, 0, syscall.SizeofSockaddrAny), byte(family), 0)
	switch family {
	case syscall.AF_INET:
		b = appendIP(append(b, byte(a.inet.Port()>>8), byte(a.inet.Port())), a.inet.IP())[:syscall.SizeofSockaddrInet4]
	case syscall.AF_INET6:
		ip := encodeIPv6(a.inet)
		b = append(b, byte(a.inet.Port()>>8), byte(a.inet.Port()), 0, 0, 0, 0)
		b = append(b, ip[:]...)[:syscall.SizeofSockaddrInet6]
	case syscall.AF_NETLINK:
		b = b[:syscall.SizeofSockaddrNetlink]
	case syscall.AF_UNIX:
		b = append(b, a.path...)
		if a.path != "" && a.path[0] != 0 {
			b = append(b, 0)
		}
	}
	copy(unsafe.Slice((*byte)(to), *size), b)
	*size = uint32(len(b))
}

func decodeIP(b [4]byte) uint32 {
	return uint32(b[0])<<24 | uint32(b[1])<<16 | uint32(b[2])<<8 | uint32(b[3])
}

func appendIP(b []byte, ip uint32) []byte {
	return append(b, byte(ip>>24), byte(ip>>16), byte(ip>>8), byte(ip))
}
