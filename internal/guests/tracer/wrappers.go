//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"fmt"
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/linux"
	"distsim/internal/semantics"
)

// polling is for a call that is never restarted, whatever SA_RESTART says; see signal(7).
func polling(h handler) handler {
	return func(t *thread, a args) int64 {
		result := h(t, a)
		require(result != restartable, syscall.EINTR)
		return result
	}
}

func ppoll(h handler) handler {
	return polling(func(t *thread, a args) int64 {
		sigmask := a[3]
		t.maskDuringCall(sigmask)
		return h(t, a)
	})
}

func epollPwait(h handler) handler {
	return polling(func(t *thread, a args) int64 {
		sigmask := a[4]
		t.maskDuringCall(sigmask)
		return h(t, a)
	})
}

// aligned checks the address of a transfer, which the system layer does not see.
func aligned(h handler) handler {
	return func(t *thread, a args) int64 {
		fd := a.int(0)
		buf := a[1]
		count := a[2]
		require(count == 0 || !t.k.kernel.Misaligned(fd, buf), syscall.EINVAL)
		return h(t, a)
	}
}

// ofThread checks the id of a thread in the first argument; 0 is the caller.
func ofThread(h handler) handler {
	return func(t *thread, a args) int64 {
		id := a.int(0)
		require(!t.k.rules.Has(semantics.OtherProcesses) || id == 0 || t.k.thread(id) != nil || t.k.process(id) != nil, syscall.ESRCH)
		return h(t, a)
	}
}

// selecting cuts the sets of select to the table of descriptors. Programs pass their limit as the size of an fd_set.
func selecting(h handler) handler {
	return polling(func(t *thread, a args) int64 {
		nfds := min(a.int(0), max(t.k.kernel.TableSize(), unix.FD_SETSIZE))
		a[0] = uint64(nfds)
		return h(t, a)
	})
}

// pselect6 has no register left for the size of its mask, so its last argument points to the address and the size.
func pselect6(h handler) handler {
	return selecting(func(t *thread, a args) int64 {
		if sigmask := a[5]; sigmask != 0 {
			t.maskDuringCall(fetch[uint64](t, sigmask))
		}
		return h(t, a)
	})
}

// fcntl gives the commands about locks their struct flock.
func fcntl(plain handler) handler {
	lock, query := forward(unix.SYS_FCNTL, "i i r32"), forward(unix.SYS_FCNTL, "i i x32")
	return func(t *thread, a args) int64 {
		switch cmd := a.int(1); cmd {
		case unix.F_SETLK, unix.F_SETLKW, unix.F_OFD_SETLK, unix.F_OFD_SETLKW:
			return lock(t, a)
		case unix.F_GETLK, unix.F_OFD_GETLK:
			return query(t, a)
		}
		return plain(t, a)
	}
}

// ioctl chooses the shape of the third argument by the request.
func ioctl(plain handler) handler {
	in, out := forward(unix.SYS_IOCTL, "i i r4"), forward(unix.SYS_IOCTL, "i i w4")
	ofInterface := forward(unix.SYS_IOCTL, fmt.Sprint("i i x", linux.InterfaceRequest))
	return func(t *thread, a args) int64 {
		switch request := a.int(1); {
		case request == linux.SetNonblocking:
			return in(t, a)
		case request == unix.TIOCINQ:
			return out(t, a)
		case request == unix.SIOCGIFCONF:
			return t.listInterfaces(a)
		case request>>8 == unix.SIOCGIFNAME>>8:
			return ofInterface(t, a)
		}
		return plain(t, a)
	}
}

// listInterfaces is SIOCGIFCONF; see netdevice(7).
func (t *thread) listInterfaces(a args) int64 {
	fd, ifconf := a[0], a[2]
	var all []byte
	for index := byte(1); ; index++ {
		entry := [linux.InterfaceRequest]byte{unix.IFNAMSIZ: index}
		c := hooks.Call{
			Trap:  unix.SYS_IOCTL,
			Args:  [6]uintptr{uintptr(fd), unix.SIOCGIFNAME},
			Stack: [6]unsafe.Pointer{2: unsafe.Pointer(&entry)},
		}
		if _, e := t.k.kernel.Call(&c); e != 0 {
			require(e == syscall.ENODEV, e)
			break
		}
		c.Args[1] = unix.SIOCGIFADDR
		t.dispatch(&c)
		all = append(all, entry[:]...)
	}
	room := int(fetch[uint32](t, ifconf))
	at := fetch[uint64](t, ifconf+8)
	if at != 0 { // otherwise the program asks only for the size
		all = all[:min(len(all), room-room%linux.InterfaceRequest)]
		t.write(at, all)
	}
	return store(t, ifconf, int32(len(all)))
}
