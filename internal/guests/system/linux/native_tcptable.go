//go:build linux && amd64

package linux

import (
	"encoding/binary"
	"fmt"
	"maps"
	"slices"
	"strings"
	"syscall"

	"distsim/internal/guests/system/wire"
)

// TCPTable is /proc/net/tcp, or tcp6 for AF_INET6. It has the addresses and the states of sockets, and zeros for their statistics.
func (k *Kernel) TCPTable(family int) string {
	var table strings.Builder
	table.WriteString("  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode\n")
	isLeftOut := func(t *stream) bool {
		return t.family != family || t.closed || t.state == streamIdle || t.state == streamBroken
	}
	for i, t := range slices.DeleteFunc(k.s.net.streams(), isLeftOut) {
		fmt.Fprintf(&table, "%4d: %s %s %02X 00000000:00000000 00:00000000 00000000 %5d        0 %d 1 0000000000000000 100 0 0 10 0\n",
			i, inTable(family, t.local.inet), inTable(family, t.peer.inet), t.tcpState(), t.process.Uid, t.inode)
	}
	return table.String()
}

// streams lists each TCP socket that has an address once.
func (n *network) streams() (all []*stream) {
	listed := map[*stream]bool{nil: true}
	add := func(t *stream) {
		if !listed[t] {
			listed[t] = true
			all = append(all, t)
		}
	}
	for _, port := range slices.Sorted(maps.Keys(n.tcp.bound)) {
		for _, k := range n.tcp.bound[port] {
			add(k.(*stream))
			add(k.(*stream).twin)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(n.remote)) {
		add(n.remote[id])
	}
	return all
}

// inTable spells an address as words in the machine's byte order, and a port.
func inTable(family int, a wire.Addr) (text string) {
	ip := appendIP(nil, a.IP())
	if family == syscall.AF_INET6 {
		var full [16]byte
		if a != 0 {
			full = encodeIPv6(a)
		}
		ip = full[:]
	}
	for word := range slices.Chunk(ip, 4) {
		text += fmt.Sprintf("%08X", binary.LittleEndian.Uint32(word))
	}
	return fmt.Sprintf("%s:%04X", text, a.Port())
}
