//go:build linux && (amd64 || arm64)

package linux

import (
	"runtime"
	"syscall"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/wire"
	"distsim/internal/semantics"
)

// IPv6 exists only on loopback, so each of its addresses is kept as the IPv4 address with the same role, and a bit
// above that. An IPv4-mapped address is kept as the IPv4 address itself. All addresses here have the port 0.
const (
	ipv6Bit wire.Addr = 1 << 48

	anyIPv6       = ipv6Bit | anyIP<<16
	loopbackIPv6  = ipv6Bit | loopbackIP<<16
	multicastIPv6 = ipv6Bit | 224<<24<<16 // stands for all of ff00::/8
	foreignIPv6   = ipv6Bit | 1<<16       // stands for every other address
)

const mappedPrefix = "\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\xff\xff"

func isIPv6(a wire.Addr) bool { return a&ipv6Bit != 0 }

// withPort replaces the port of an address of either version.
func withPort(a wire.Addr, port uint16) wire.Addr { return a&^0xffff | wire.Addr(port) }

// withIP replaces the IP of an address by one of the same version.
func withIP(a wire.Addr, ip uint32) wire.Addr { return a&ipv6Bit | wire.At(ip, a.Port()) }

func decodeIPv6(b [16]byte) wire.Addr {
	switch {
	case b == [16]byte{}:
		return anyIPv6
	case b == [16]byte{15: 1}:
		return loopbackIPv6
	case string(b[:len(mappedPrefix)]) == mappedPrefix:
		return wire.At(decodeIP([4]byte(b[len(mappedPrefix):])), 0)
	case b[0] == 0xff:
		return multicastIPv6
	}
	return foreignIPv6
}

// encodeIPv6 takes an address that a socket can have.
func encodeIPv6(a wire.Addr) (b [16]byte) {
	switch {
	case !isIPv6(a):
		copy(b[:], appendIP([]byte(mappedPrefix), a.IP()))
	case a.IP() == loopbackIP:
		b[15] = 1
	}
	return b
}

// allowsIPv6 reports whether the running program can make a socket of that family.
//
// Most runtimes try one at their start, and use dual-stack sockets from then on, so the mere presence of IPv6 gives
// each seed another run. Unless the node has it, only a Go program that names an IPv6 address itself gets one.
func (s *system) allowsIPv6() bool {
	return s.net.hasIPv6 || s.rules.Has(semantics.IPv6) && s.native == nil && !netIsProbing()
}

// netIsProbing reports whether the call comes from package net's test of what the machine supports.
func netIsProbing() bool {
	var pcs [32]uintptr
	for _, pc := range pcs[:hooks.Runtime.Callers(pcs[:])] {
		if runtime.FuncForPC(pc-1).Name() == "net.(*ipStackCapabilities).probe" {
			return true
		}
	}
	return false
}

// covers reports whether the socket, if it is bound to one address, gets the traffic for another.
func (p *endpoint) covers(bound, to wire.Addr) bool {
	dualStack := isIPv6(bound) && p.options[optIPv6Only] == 0
	return bound == to || bound == withIP(to, anyIP) || dualStack && bound == withPort(anyIPv6, to.Port())
}

// checkVersion fails unless the socket can use the IP version of a destination.
func (p *endpoint) checkVersion(to wire.Addr) errno {
	switch {
	case isIPv6(to) && !isIPv6(p.local.inet):
		return syscall.EAFNOSUPPORT
	case isIPv6(to) && !isLoopback(to.IP()) && to.IP() != anyIP:
		return syscall.ENETUNREACH
	case !isIPv6(to) && (p.options[optIPv6Only] != 0 || withPort(p.local.inet, 0) == loopbackIPv6):
		return syscall.ENETUNREACH
	}
	return 0
}
