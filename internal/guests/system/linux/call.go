//go:build linux && (amd64 || arm64)

package linux

import (
	"unsafe"

	"distsim/internal/guests/system/hooks"
)

// call is a system call, with accessors for its arguments.
type call hooks.Call

func (c *call) int(i int) int { return int(c.Args[i]) }

// int32 reads an int of C, such as flags. The upper half of its register may hold anything.
func (c *call) int32(i int) int { return int(int32(c.Args[i])) }

// fd reads a descriptor, which is such an int.
func (c *call) fd(i int) int { return c.int32(i) }

func (c *call) pointer(i int) unsafe.Pointer {
	if c.Stack[i] != nil {
		return c.Stack[i]
	}
	return toPointer(c.Args[i])
}

// bytes is the buffer that argument i points to, and whose length follows it.
func (c *call) bytes(i int) []byte { return unsafe.Slice((*byte)(c.pointer(i)), c.Args[i+1]) }

// text copies a C string.
func (c *call) text(i int) string {
	p, n := c.pointer(i), 0
	for p != nil && *(*byte)(unsafe.Add(p, n)) != 0 {
		n++
	}
	return string(unsafe.Slice((*byte)(p), n))
}

// toPointer converts an address that the caller keeps alive, or that lies outside Go's heap.
func toPointer(address uintptr) unsafe.Pointer { return *(*unsafe.Pointer)(unsafe.Pointer(&address)) }

func itoa(n int) string {
	if n < 10 {
		return string(rune('0' + n))
	}
	return itoa(n/10) + itoa(n%10)
}
