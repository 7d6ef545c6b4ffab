//go:build linux && (amd64 || arm64)

package linux

import (
	"slices"
	"syscall"
	"unsafe"

	"distsim/internal/guests/system/wire"
)

// A controlMessage is an element of the ancillary data of sendmsg or recvmsg; see cmsg(3).
type controlMessage struct {
	level, kind int32
	data        []byte
}

// controlSpace is the room that a control message of some length takes, with its padding.
func controlSpace(length int) int { return (length + 7) &^ 7 }

func parseControl(control []byte) (all []controlMessage, e errno) {
	control = slices.Clone(control) // it may lie on a goroutine's stack, to which the heap must not point
	for h, ok := load[syscall.Cmsghdr](control); ok; h, ok = load[syscall.Cmsghdr](control) {
		if h.Len < syscall.SizeofCmsghdr || h.Len > uint64(len(control)) {
			return nil, syscall.EINVAL
		}
		all = append(all, controlMessage{h.Level, h.Type, control[syscall.SizeofCmsghdr:h.Len]})
		control = control[min(controlSpace(int(h.Len)), len(control)):]
	}
	return all, 0
}

// storeControl fills the control buffer of recvmsg. A message that does not fit is cut.
func storeControl(h *syscall.Msghdr, all []controlMessage) {
	if h.Control == nil {
		h.Controllen = 0
	}
	room := unsafe.Slice(h.Control, h.Controllen)
	for _, m := range all {
		length := syscall.SizeofCmsghdr + len(m.data)
		if length > len(room) {
			length = len(room)
			h.Flags |= syscall.MSG_CTRUNC
		}
		if length >= syscall.SizeofCmsghdr {
			copy(room, bytesOf(&syscall.Cmsghdr{Len: uint64(length), Level: m.level, Type: m.kind}))
			copy(room[syscall.SizeofCmsghdr:], m.data)
			room = room[min(controlSpace(length), len(room)):]
		}
	}
	h.Controllen -= uint64(len(room))
}

// describe returns the control messages that the socket wants with a datagram, in the order of Linux.
func (u *udpSocket) describe(h ipHeader) (all []controlMessage) {
	add := func(wanted option, level, kind int32, data []byte) {
		if u.options[wanted] != 0 {
			all = append(all, controlMessage{level, kind, data})
		}
	}
	index := interfaceIndex(h.to.IP())
	info6 := syscall.Inet6Pktinfo{Addr: encodeIPv6(h.to), Ifindex: uint32(index)}
	add(optPacketInfo6, syscall.SOL_IPV6, syscall.IPV6_PKTINFO, bytesOf(&info6))
	if isIPv6(h.to) {
		class := int32(h.tos)
		add(optReceiveClass, syscall.SOL_IPV6, syscall.IPV6_TCLASS, bytesOf(&class))
		return all
	}
	ip := [4]byte(appendIP(nil, h.to.IP()))
	info := syscall.Inet4Pktinfo{Ifindex: int32(index), Spec_dst: ip, Addr: ip}
	add(optPacketInfo, syscall.SOL_IP, syscall.IP_PKTINFO, bytesOf(&info))
	add(optReceiveTOS, syscall.SOL_IP, syscall.IP_TOS, []byte{h.tos})
	return all
}

// A transmission is how a UDP socket sends one buffer.
type transmission struct {
	ipHeader
	segment int // if it is not 0, the buffer is cut into datagrams of this size; see UDP_SEGMENT in udp(7)
}

// apply carries out a control message of sendmsg. Like Linux, it ignores those of other protocols.
func (u *udpSocket) apply(m controlMessage, t *transmission) errno {
	is := func(level, kind int32) bool { return m.level == level && m.kind == kind }
	level := int32(syscall.SOL_IP)
	if isIPv6(t.to) {
		level = syscall.SOL_IPV6
	}
	switch {
	case is(syscall.IPPROTO_UDP, udpSegment):
		size, ok := loadExactly[uint16](m.data)
		t.segment = int(size)
		return invalidUnless(ok)
	case is(syscall.SOL_IPV6, syscall.IPV6_PKTINFO) && u.family == syscall.AF_INET6:
		info, ok := load[syscall.Inet6Pktinfo](m.data)
		source := decodeIPv6(info.Addr)
		if !ok || isIPv6(source) != isIPv6(t.to) {
			return syscall.EINVAL
		}
		return u.chooseSource(source, int(info.Ifindex), t)
	case m.level != level && m.level != syscall.SOL_SOCKET:
		return 0
	case is(syscall.SOL_IP, syscall.IP_PKTINFO):
		info, ok := loadExactly[syscall.Inet4Pktinfo](m.data)
		if !ok {
			return syscall.EINVAL
		}
		return u.chooseSource(wire.At(decodeIP(info.Spec_dst), 0), int(info.Ifindex), t)
	case is(syscall.SOL_IP, syscall.IP_TOS) && len(m.data) == 1:
		t.tos = m.data[0]
		return 0
	case is(syscall.SOL_IP, syscall.IP_TOS):
		tos, ok := loadExactly[uint32](m.data)
		t.tos = byte(tos)
		return invalidUnless(ok && tos <= 255)
	case is(syscall.SOL_IPV6, syscall.IPV6_TCLASS):
		class, ok := loadExactly[int32](m.data)
		if class >= 0 {
			t.tos = byte(class)
		}
		return invalidUnless(ok && class >= -1 && class <= 255)
	}
	what := "control message " + itoa(int(uint32(m.kind))) + " of level " + itoa(int(m.level))
	_, e := u.s.refuse(what, syscall.EINVAL)
	return e
}

// chooseSource takes the content of IP_PKTINFO or IPV6_PKTINFO. The interface does not change the route.
func (u *udpSocket) chooseSource(source wire.Addr, index int, t *transmission) errno {
	n := &u.s.net
	switch {
	case index < 0 || index > ethernetIndex:
		return syscall.ENODEV
	case source.IP() == anyIP:
		return 0
	case !n.isLocal(source.IP()) && !isIPv6(source):
		return syscall.ENETUNREACH
	case !n.isLocal(source.IP()), isLoopback(source.IP()) && !n.isLocal(t.to.IP()):
		return syscall.EINVAL
	}
	t.from = withPort(source, t.from.Port())
	return 0
}

func loadExactly[T any](b []byte) (T, bool) {
	v, _ := load[T](b)
	return v, len(b) == int(unsafe.Sizeof(v))
}

func invalidUnless(ok bool) errno {
	if ok {
		return 0
	}
	return syscall.EINVAL
}
