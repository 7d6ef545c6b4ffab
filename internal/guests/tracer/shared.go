//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"bytes"
	"slices"
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"

	"distsim/internal/guests/system/linux"
	"distsim/internal/guests/tracee"
)

// sharedMemory has all memory that processes share, and all mapped files of the simulated disk.
type sharedMemory struct {
	end     uint64 // of what has been given away after the first page; no offset is used twice
	objects []*object
}

// An object is a part of the shared memory. It lives for as long as a process maps it.
type object struct {
	k         *tracer
	off, size uint64
	pinned    bool // by a System V segment

	// For a file. The tracer maps it too, so the system layer treats it like a mapping of a Go guest.
	file   linux.File
	memory []byte
	mirror linux.Mirror
}

func (k *tracer) newObject(size uint64) *object {
	s := &k.shared
	o := &object{k: k, off: page + s.end, size: size}
	s.end, s.objects = s.end+size, append(s.objects, o)
	return o
}

// objectOf returns the object that holds a file up to an offset.
func (k *tracer) objectOf(f linux.File, end uint64) *object {
	const room = 16 << 30 // for later mappings of the file
	o := find(k.shared.objects, func(o *object) bool { return o.file == f })
	if o == nil {
		o = k.newObject(max(end, roundUp(uint64(f.Size()))) + room)
		o.file, o.memory = f, k.machine.View(o.extent())
		o.mirror = f.Mirror(o.memory, o)
	}
	if end > o.size {
		k.kernel.Refuse("mapping a file more than 16 GiB beyond its first mapping")
	}
	require(end <= o.size, syscall.ENOMEM)
	return o
}

// users counts the processes that map an object.
func (k *tracer) users(o *object) (n uint64) {
	for _, p := range k.processes {
		if p.space.holds(o) {
			n++
		}
	}
	return n
}

func (k *tracer) freeUnused() {
	k.shared.objects = slices.DeleteFunc(k.shared.objects, func(o *object) bool {
		if o.pinned || k.users(o) > 0 {
			return false
		}
		if o.memory != nil {
			o.mirror.Close()
			delete(k.code.files, o.file) // it may be overwritten now
			k.must("munmap", unix.Munmap(o.memory))
		}
		k.cache.Perform(tracee.Free, 0, bytesOf(new(o.extent())))
		return true
	})
}

func (o *object) extent() tracee.Range { return tracee.Range{At: o.off, Size: o.size} }

// Store implements [linux.SharedMemory].
func (o *object) Store(off int, b []byte) { o.k.put(tracee.Store, 0, o.off+uint64(off), b) }

// Inspect implements [linux.SharedMemory].
func (o *object) Inspect(from, to int, look func() []linux.Extent) (found []linux.Extent) {
	question := [...]int{int(o.off), from, to}
	answer := o.k.cache.Inspect(bytesOf(&question), func() (encoded []byte) {
		for _, x := range look() {
			encoded = append(append(encoded, bytesOf(&[2]int{x.Off, len(x.Data)})...), x.Data...)
		}
		return encoded
	})
	for answer = bytes.Clone(answer); len(answer) > 0; {
		head := tracee.As[[2]int](answer)
		answer = answer[unsafe.Sizeof(head):]
		found = append(found, linux.Extent{Off: head[0], Data: answer[:head[1]]})
		answer = answer[head[1]:]
	}
	return found
}
