//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"bytes"
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"

	"distsim/sim/guest/internal/system/linux"
)

// A badCall is what the helpers of a handler panic with if an argument is invalid. The call then fails so.
type badCall errno

// attempt returns the error of a badCall in f.
func attempt(f func()) (e errno) {
	defer func() {
		switch r := recover().(type) {
		case nil:
		case badCall:
			e = errno(r)
		default:
			panic(r)
		}
	}()
	f()
	return 0
}

// require fails the call unless a condition holds.
func require(holds bool, otherwise errno) {
	if !holds {
		panic(badCall(otherwise))
	}
}

// copy moves bytes between the tracer and the program, up to the first page that the program could not use so.
func (t *thread) copy(call uintptr, at uint64, b []byte) int {
	if len(b) == 0 || t.dead {
		return 0
	}
	local, remote := syscall.Iovec{Base: &b[0], Len: uint64(len(b))}, vector{at, uint64(len(b))}
	n, _, e := syscall.RawSyscall6(call, uintptr(t.real),
		uintptr(unsafe.Pointer(&local)), 1, uintptr(unsafe.Pointer(&remote)), 1, 0)
	if e != 0 && e != syscall.EFAULT {
		t.k.must(linux.CallName(uint64(call)), e)
	}
	return max(int(n), 0)
}

// peek returns as much of b as it can fill.
func (t *thread) peek(at uint64, b []byte) []byte {
	return b[:t.copy(unix.SYS_PROCESS_VM_READV, at, b)]
}

// The other functions fail the call with EFAULT if memory is missing.

func (t *thread) read(at uint64, b []byte) { require(len(t.peek(at, b)) == len(b), syscall.EFAULT) }

func (t *thread) write(at uint64, b []byte) {
	require(t.copy(unix.SYS_PROCESS_VM_WRITEV, at, b) == len(b), syscall.EFAULT)
}

func fetch[T any](t *thread, at uint64) (v T) {
	t.read(at, bytesOf(&v))
	return v
}

// store returns 0, which is the result of most calls that end with it.
func store[T any](t *thread, at uint64, v T) int64 {
	t.write(at, bytesOf(&v))
	return 0
}

// offer is store for a pointer that may be null.
func offer[T any](t *thread, at uint64, v T) int64 {
	if at == 0 {
		return 0
	}
	return store(t, at, v)
}

// cString includes the NUL byte.
func (t *thread) cString(at uint64) (s []byte) {
	for {
		var part [256]byte
		b := part[:min(uint64(len(part)), page-at%page)]
		t.read(at, b)
		if i := bytes.IndexByte(b, 0); i >= 0 {
			return append(s, b[:i+1]...)
		}
		s, at = append(s, b...), at+uint64(len(b))
	}
}

func (t *thread) text(at uint64) string {
	s := t.cString(at)
	return string(s[:len(s)-1])
}

// texts reads a list such as argv.
func (t *thread) texts(at uint64) (list []string) {
	for ; at != 0; at += 8 {
		p := fetch[uint64](t, at)
		if p == 0 {
			break
		}
		list = append(list, t.text(p))
	}
	return list
}

// bytesOf and sliceBytes are the memory of values that have no pointers.
func bytesOf[T any](v *T) []byte { return unsafe.Slice((*byte)(unsafe.Pointer(v)), unsafe.Sizeof(*v)) }

func sliceBytes[T any](s []T) []byte {
	return unsafe.Slice((*byte)(unsafe.Pointer(unsafe.SliceData(s))), len(s)*int(unsafe.Sizeof(s[0])))
}
