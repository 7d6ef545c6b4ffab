//go:build linux && (amd64 || arm64)

package linux

import (
	"syscall"
	"unsafe"

	"distsim/internal/guests/system/wire"
	"distsim/internal/semantics"
)

// An option is a socket option that a program can set and get.
type option int

const (
	optReuseAddr option = iota
	optReusePort
	optLinger         // seconds; -1: off
	optReceiveTimeout // nanoseconds
	optSendTimeout
	optReceiveBuffer
	optSendBuffer // of a stream
	optKeepAlive
	optKeepIdle
	optKeepInterval
	optKeepCount
	optUserTimeout
	optTOS // of datagrams
	optPacketInfo

	// These have no effect.
	optBroadcast
	optNoDelay
	optCork
	optQuickAck
	optDeferAccept
	optFastOpen
	optTTL
	optMTUDiscover

	// The options from here on need the rule SocketOptions.
	optReceiveTOS
	optIPv6Only
	optClass // the TOS of IPv6
	optReceiveClass
	optPacketInfo6
	optSegment

	// These have no effect either.
	optMTUDiscover6
	optDontFragment
	optHops
	optMulticastHops
	optCoalesce

	// These need the rule ReceiveErrors, and have no effect.
	optReceiveErrors
	optReceiveErrors6

	optionCount
)

const firstNewOption = optReceiveTOS

type optionValues [optionCount]int64

// The options that package syscall lacks.
const soReusePort, soIncomingNapiID, tcpUserTimeout, tcpFastOpen = 15, 56, 18, 23
const ipv6DontFrag, udpSegment, udpGRO = 62, 103, 104

const (
	defaultBuffer   = 212992
	maxBuffer       = 8 << 20
	maxForcedBuffer = 1<<31 - 2
	maxKeepAlive    = 32767
)

var defaultOptions = optionValues{
	optLinger: -1, optReceiveBuffer: defaultBuffer, optSendBuffer: defaultBuffer,
	optKeepIdle: 7200, optKeepInterval: 75, optKeepCount: 9, optQuickAck: 1, optTTL: 64, optMTUDiscover: 1,
	optMTUDiscover6: 1, optHops: 64, optMulticastHops: 1,
}

// An optionSpec is an option's name in the system calls, and the range of its values; 0 to 0 for a flag.
type optionSpec struct {
	level, name int
	least, most int64
}

var optionSpecs = [optionCount]optionSpec{
	optReuseAddr:      {syscall.SOL_SOCKET, syscall.SO_REUSEADDR, 0, 0},
	optReusePort:      {syscall.SOL_SOCKET, soReusePort, 0, 0},
	optLinger:         {syscall.SOL_SOCKET, syscall.SO_LINGER, -1, 1 << 32},
	optReceiveTimeout: {syscall.SOL_SOCKET, syscall.SO_RCVTIMEO, 0, 1 << 62},
	optSendTimeout:    {syscall.SOL_SOCKET, syscall.SO_SNDTIMEO, 0, 1 << 62},
	optReceiveBuffer:  {syscall.SOL_SOCKET, syscall.SO_RCVBUF, 2304, maxBuffer},
	optSendBuffer:     {syscall.SOL_SOCKET, syscall.SO_SNDBUF, 4608, maxBuffer},
	optKeepAlive:      {syscall.SOL_SOCKET, syscall.SO_KEEPALIVE, 0, 0},
	optBroadcast:      {syscall.SOL_SOCKET, syscall.SO_BROADCAST, 0, 0},
	optKeepIdle:       {syscall.SOL_TCP, syscall.TCP_KEEPIDLE, 1, maxKeepAlive},
	optKeepInterval:   {syscall.SOL_TCP, syscall.TCP_KEEPINTVL, 1, maxKeepAlive},
	optKeepCount:      {syscall.SOL_TCP, syscall.TCP_KEEPCNT, 1, 127},
	optUserTimeout:    {syscall.SOL_TCP, tcpUserTimeout, 0, 1 << 31},
	optNoDelay:        {syscall.SOL_TCP, syscall.TCP_NODELAY, 0, 0},
	optCork:           {syscall.SOL_TCP, syscall.TCP_CORK, 0, 0},
	optQuickAck:       {syscall.SOL_TCP, syscall.TCP_QUICKACK, 0, 0},
	optDeferAccept:    {syscall.SOL_TCP, syscall.TCP_DEFER_ACCEPT, 0, 1 << 31},
	optFastOpen:       {syscall.SOL_TCP, tcpFastOpen, 0, 1 << 31},
	optTOS:            {syscall.SOL_IP, syscall.IP_TOS, 0, 255},
	optTTL:            {syscall.SOL_IP, syscall.IP_TTL, -1, 255},
	optPacketInfo:     {syscall.SOL_IP, syscall.IP_PKTINFO, 0, 0},
	optMTUDiscover:    {syscall.SOL_IP, syscall.IP_MTU_DISCOVER, 0, 5},
	optReceiveTOS:     {syscall.SOL_IP, syscall.IP_RECVTOS, 0, 0},
	optIPv6Only:       {syscall.SOL_IPV6, syscall.IPV6_V6ONLY, 0, 0},
	optClass:          {syscall.SOL_IPV6, syscall.IPV6_TCLASS, -1, 255},
	optReceiveClass:   {syscall.SOL_IPV6, syscall.IPV6_RECVTCLASS, 0, 0},
	optPacketInfo6:    {syscall.SOL_IPV6, syscall.IPV6_RECVPKTINFO, 0, 0},
	optMTUDiscover6:   {syscall.SOL_IPV6, syscall.IPV6_MTU_DISCOVER, 0, 5},
	optDontFragment:   {syscall.SOL_IPV6, ipv6DontFrag, 0, 0},
	optHops:           {syscall.SOL_IPV6, syscall.IPV6_UNICAST_HOPS, -1, 255},
	optMulticastHops:  {syscall.SOL_IPV6, syscall.IPV6_MULTICAST_HOPS, -1, 255},
	optSegment:        {syscall.IPPROTO_UDP, udpSegment, 0, 1<<16 - 1},
	optCoalesce:       {syscall.IPPROTO_UDP, udpGRO, 0, 0},
	optReceiveErrors:  {syscall.SOL_IP, syscall.IP_RECVERR, 0, 0},
	optReceiveErrors6: {syscall.SOL_IPV6, syscall.IPV6_RECVERR, 0, 0},
}

func (p *endpoint) isIP() bool  { return p.family == syscall.AF_INET || p.family == syscall.AF_INET6 }
func (p *endpoint) isTCP() bool { return p.isIP() && p.kind == syscall.SOCK_STREAM }

// option finds the one that a call names.
func (c socketCall) option() (option, errno) {
	level, name := c.int(1), c.int(2)
	switch {
	case level != syscall.SOL_SOCKET && !c.isIP():
		return 0, syscall.EOPNOTSUPP
	case level == syscall.SOL_IPV6 && c.family != syscall.AF_INET6,
		level == syscall.SOL_TCP && !c.isTCP(),
		level == syscall.IPPROTO_UDP && c.isTCP() && c.s.rules.Has(semantics.SocketOptions):
		return 0, syscall.ENOPROTOOPT
	}
	known := optionSpecs[:]
	if !c.s.rules.Has(semantics.ReceiveErrors) {
		known = known[:optReceiveErrors]
	}
	if !c.s.rules.Has(semantics.SocketOptions) {
		known = known[:firstNewOption]
	}
	for o, spec := range known {
		if spec.level == level && spec.name == name {
			return option(o), 0
		}
	}
	what := "socket option " + itoa(int(uint32(name))) + " of level " + itoa(int(uint32(level)))
	_, e := c.s.refuse(what, syscall.ENOPROTOOPT)
	return 0, e
}

// settable is option for setsockopt, with which root can also enlarge a buffer beyond the usual limit.
func (c socketCall) settable() (o option, spec optionSpec, e errno) {
	level, name := c.int(1), c.int(2)
	switch {
	case level != syscall.SOL_SOCKET || name != syscall.SO_RCVBUFFORCE && name != syscall.SO_SNDBUFFORCE || !c.s.rules.Has(semantics.SocketOptions):
		o, e = c.option()
		return o, optionSpecs[o], e
	case c.s.user != 0:
		return 0, spec, syscall.EPERM
	case name == syscall.SO_RCVBUFFORCE:
		o = optReceiveBuffer
	default:
		o = optSendBuffer
	}
	spec = optionSpecs[o]
	spec.most = maxForcedBuffer
	return o, spec, 0
}

func (c socketCall) setsockopt() (int, errno) {
	o, spec, e := c.settable()
	if e != 0 {
		return 0, e
	}
	value, ok := decodeOption(o, c.bytes(3))
	switch {
	case !ok, o == optIPv6Only && c.local.inet.Port() != 0:
		return 0, syscall.EINVAL
	case value == -1 && spec.least == -1 && o >= firstNewOption:
		value = defaultOptions[o]
	case spec.most == 0:
		value = int64(min(uint64(value), 1))
	case o == optReceiveBuffer || o == optSendBuffer:
		value = min(max(2*value, spec.least), spec.most) // Linux doubles it; see socket(7)
	case value < spec.least || value > spec.most:
		return 0, syscall.EINVAL
	}
	c.options[o] = value
	if t, ok := c.socket.(*stream); ok {
		t.configure()
	}
	return 0, 0
}

func decodeOption(o option, b []byte) (value int64, ok bool) {
	switch o {
	case optLinger:
		l, ok := load[syscall.Linger](b)
		if l.Onoff == 0 {
			return -1, ok
		}
		return int64(uint32(l.Linger)), ok
	case optReceiveTimeout, optSendTimeout:
		t, ok := load[syscall.Timeval](b)
		return t.Nano(), ok
	}
	n, ok := load[int32](b)
	return int64(n), ok
}

func (c socketCall) getsockopt() (int, errno) {
	level, optname := c.int(1), c.int(2)
	size := (*uint32)(c.pointer(4))
	reply := func(b []byte) (int, errno) {
		*size = uint32(copy(unsafe.Slice((*byte)(c.pointer(3)), *size), b))
		return 0, 0
	}
	if value, ok := c.property(); ok {
		return reply(bytesOf(&value))
	}
	if t, ok := c.socket.(*stream); ok && c.isTCP() && level == syscall.SOL_TCP && optname == syscall.TCP_INFO {
		return reply(bytesOf(&syscall.TCPInfo{State: t.tcpState()})) // no statistics are kept
	}
	o, e := c.option()
	switch value := c.options[o]; {
	case e != 0:
		return 0, e
	case o == optLinger:
		return reply(bytesOf(&syscall.Linger{Onoff: int32(min(value+1, 1)), Linger: int32(max(value, 0))}))
	case o == optReceiveTimeout || o == optSendTimeout:
		t := syscall.NsecToTimeval(value)
		return reply(bytesOf(&t))
	default:
		n := int32(value)
		return reply(bytesOf(&n))
	}
}

// tcpState is Linux's number for the state. The layer sees no acknowledgments, so it takes a FIN for acknowledged.
func (t *stream) tcpState() uint8 {
	const established, synSent, finWait2, closed, closeWait, listen = 1, 2, 5, 7, 8, 10
	switch {
	case t.state == streamListening:
		return listen
	case t.state == streamConnecting:
		return synSent
	case t.state != streamOpen:
		return closed
	case !t.s.rules.Has(semantics.TCPStates):
		return established
	case t.eof && t.writeShut:
		return closed
	case t.eof:
		return closeWait
	case t.writeShut:
		return finWait2
	}
	return established
}

// property answers the options that can only be read.
func (c socketCall) property() (value int32, ok bool) {
	level, optname := c.int(1), c.int(2)
	if level != syscall.SOL_SOCKET {
		return 0, false
	}
	switch optname {
	case syscall.SO_ERROR:
		return int32(c.takeError()), true
	case syscall.SO_TYPE:
		return int32(c.kind), true
	case syscall.SO_DOMAIN:
		return int32(c.family), true
	case syscall.SO_PROTOCOL: // x/sys/unix asks for it whenever a call returns an IP address
		switch {
		case c.isTCP():
			return syscall.IPPROTO_TCP, true
		case c.isIP():
			return syscall.IPPROTO_UDP, true
		}
		return 0, true
	case soIncomingNapiID: // Java asks for it
		return 0, c.s.rules.Has(semantics.SocketOptions)
	case syscall.SO_ACCEPTCONN:
		if isListening(c.socket) {
			return 1, true
		}
		return 0, true
	}
	return 0, false
}

func (v *optionValues) timeouts() wire.Timeouts {
	t := wire.Timeouts{User: uint32(v[optUserTimeout])}
	if v[optKeepAlive] != 0 {
		t.Idle = uint16(v[optKeepIdle])
		t.Interval = uint16(v[optKeepInterval])
		t.Probes = uint16(v[optKeepCount])
	}
	return t
}

// bytesOf is the memory of a value that has no pointers.
func bytesOf[T any](v *T) []byte { return unsafe.Slice((*byte)(unsafe.Pointer(v)), unsafe.Sizeof(*v)) }

// load is the inverse of bytesOf. It reports whether there were enough bytes.
func load[T any](b []byte) (v T, ok bool) {
	ok = copy(bytesOf(&v), b) == int(unsafe.Sizeof(v))
	return v, ok
}
