package network

import (
	"fmt"
	"slices"
	"strings"

	"distsim/internal/guests/system/wire"
	"distsim/internal/kernel/hosted"
	"distsim/sim"
)

// maxOrdinal is the number of servers, and of clients, that have an address.
const maxOrdinal = 1<<16 - 1

// Address is that of a node: servers are 10.0.0.1 and so on, clients 10.0.1.1 and so on. The second byte
// counts the multiples of 256, so n256 is 10.1.0.0.
func Address(id sim.NodeID) wire.Addr {
	k := uint32(id.Ordinal())
	if k > maxOrdinal {
		panic(fmt.Sprintf("guest: %v has no IP address: a world with guests can have at most %d servers and as many clients", id, maxOrdinal))
	}
	ip := 10<<24 | k>>8<<16 | k&255
	if id.IsClient() {
		ip |= 1 << 8
	}
	return wire.At(ip, 0)
}

// IP spells the address of a node.
func IP(id sim.NodeID) string { return FormatIP(Address(id).IP()) }

// FormatIP spells an address.
func FormatIP(ip uint32) string {
	return fmt.Sprintf("%d.%d.%d.%d", ip>>24, byte(ip>>16), byte(ip>>8), byte(ip))
}

// IsClient reports whether the address of a node is that of a client.
func IsClient(a wire.Addr) bool { return byte(a.IP()>>8) == 1 }

// nodeAt is the inverse of Address. It returns 0 unless the world has such a node.
func (s *Stack) nodeAt(a wire.Addr) sim.NodeID {
	ip := a.IP()
	k, class := int(ip>>16&255<<8|ip&255), byte(ip>>8)
	if ip>>24 != 10 || k == 0 || class > 1 {
		return 0
	}
	id := sim.Server(k)
	if class == 1 {
		id = sim.Client(k)
	}
	if !s.kernel.Exists(uint32(id)) {
		return 0
	}
	return id
}

// Files are those that package net reads, by path. The known names are localhost, the servers and the node itself.
func Files(env *sim.Env, kernel hosted.Network) map[string]string {
	var hosts strings.Builder
	hosts.WriteString("127.0.0.1 localhost\n")
	for _, id := range env.Servers() {
		names := slices.Compact([]string{kernel.Name(uint32(id)), id.String()})
		fmt.Fprintln(&hosts, IP(id), strings.Join(names, " "))
	}
	if id := env.ID(); id.IsClient() {
		fmt.Fprintln(&hosts, IP(id), id)
	}
	return map[string]string{
		"/etc/hosts":                   hosts.String(),
		"/etc/nsswitch.conf":           "hosts: files\n",
		"/proc/sys/net/core/somaxconn": "4096\n",
	}
}
