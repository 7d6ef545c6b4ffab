//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"bytes"
	"syscall"

	"distsim/internal/guests/tracee"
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

// peek returns as much of b as it can fill, up to the first page that the program could not read.
func (t *thread) peek(at uint64, b []byte) []byte {
	if len(b) == 0 || t.dead {
		return b[:0]
	}
	return b[:copy(b, perform(t, tracee.Read, tracee.Range{At: at, Size: uint64(len(b))}))]
}

// The other functions fail the call with EFAULT if memory is missing.

func (t *thread) read(at uint64, b []byte) { require(len(t.peek(at, b)) == len(b), syscall.EFAULT) }

func (t *thread) write(at uint64, b []byte) {
	if len(b) > 0 {
		require(!t.dead && tracee.As[int64](t.k.put(tracee.Write, t.real, at, b)) == int64(len(b)), syscall.EFAULT)
	}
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

func bytesOf[T any](v *T) []byte { return tracee.BytesOf(v) }

func sliceBytes[T any](s []T) []byte { return tracee.SliceBytes(s) }
