//go:build linux && (amd64 || arm64)

package linux

import (
	"slices"
	"unsafe"

	"distsim/internal/guests/system/wire"
)

// A mapping is real anonymous memory. One of a file holds a copy of the file's pages, so the rest of it costs
// nothing. Writes to the file are copied into it, and the program's stores are found by comparing.
type mapping struct {
	at     uintptr
	length int // a multiple of the page size

	node     *inode // nil: anonymous
	off      int
	shared   bool
	mayWrite bool // the descriptor allows PROT_WRITE
	written  bool // it has had PROT_WRITE

	memory SharedMemory // of a tracer's mirror; nil in a Go guest
}

// SharedMemory is that of a mirror. The tracer may have a record of the processes that map it, in their place.
type SharedMemory interface {
	Store(off int, b []byte)

	// Inspect returns what a function finds in a range. Only that function may read the memory.
	Inspect(from, to int, look func() []Extent) []Extent
}

// An Extent is bytes at an offset.
type Extent struct {
	Off  int
	Data []byte
}

func (m *mapping) end() uintptr { return m.at + uintptr(m.length) }

// window returns the memory that shows a range of the file, and the offset at which it begins.
func (m *mapping) window(from, to int) (int, []byte) {
	from, to = max(from, m.off), min(to, m.off+m.length)
	if from >= to {
		return from, nil
	}
	return from, unsafe.Slice((*byte)(toPointer(m.at+uintptr(from-m.off))), to-from)
}

// put changes the memory that shows bytes of the file, as far as the mapping has them.
func (m *mapping) put(off int, b []byte) {
	switch at, window := m.window(off, off+len(b)); {
	case len(window) == 0:
	case m.memory != nil:
		m.memory.Store(at, b[at-off:][:len(window)])
	default:
		copy(window, b[at-off:])
	}
}

// load copies the file's pages from an offset on into memory that is still zero.
func (m *mapping) load(from int) { m.node.pages.each(from, m.off+m.length, m.put) }

func (s *system) addMapping(m *mapping) {
	s.mappings = append(s.mappings, m)
	if m.node == nil {
		return
	}
	m.node.uses++
	if m.shared || !m.written {
		m.node.mappings = append(m.node.mappings, m)
	}
}

// takesStores reports whether the program can change a file through a mapping.
func (m *mapping) takesStores() bool { return m.node != nil && m.shared && m.written }

// announceStores has the simulator collect the stores to a mapping before a crash.
func (s *system) announceStores(m *mapping) {
	if m.takesStores() {
		s.emit(&wire.Message{Kind: wire.Mapped, ID: m.node.number})
	}
}

func (s *system) dropMapping(m *mapping) {
	s.collect(m, 0, maxFileSize)
	s.mappings = withoutMapping(s.mappings, m)
	if m.node != nil {
		m.node.mappings = withoutMapping(m.node.mappings, m)
		s.release(m.node)
	}
}

func withoutMapping(list []*mapping, m *mapping) []*mapping {
	return slices.DeleteFunc(list, func(x *mapping) bool { return x == m })
}

// mappingsIn returns the mappings within a range of addresses, after splitting those that cross its ends.
// covered is how many bytes they have.
func (s *system) mappingsIn(at uintptr, length int) (within []*mapping, covered int) {
	end := at + uintptr(length)
	s.splitMapping(at)
	s.splitMapping(end)
	for _, m := range s.mappings {
		if at <= m.at && m.at < end {
			within, covered = append(within, m), covered+m.length
		}
	}
	return within, covered
}

// mappingAt returns the mapping that holds an address, or nil.
func (s *system) mappingAt(at uintptr) *mapping {
	for _, m := range s.mappings {
		if m.at <= at && at < m.end() {
			return m
		}
	}
	return nil
}

func (s *system) splitMapping(at uintptr) {
	if head := s.mappingAt(at); head != nil && head.at < at {
		tail, cut := *head, int(at-head.at)
		tail.at = at
		tail.off = head.off + cut
		tail.length = head.length - cut
		head.length = cut
		s.addMapping(&tail)
	}
}

// writeBack moves what the program has stored in the mappings of a range into the file.
func (s *system) writeBack(n *inode, from, to int) {
	for _, m := range n.mappings {
		s.collect(m, from, to)
	}
}

// flushDisk writes back all mappings.
func (s *system) flushDisk() {
	for _, m := range s.mappings {
		s.collect(m, 0, maxFileSize)
	}
}

// flushSmallMappings ends a step, so that the trace shows stores in the step that made them. To compare a
// large mapping so often would cost too much.
func (s *system) flushSmallMappings() {
	const small = 1 << 20
	for _, m := range s.mappings {
		if m.node != nil && min(m.length, m.node.size-m.off) <= small {
			s.collect(m, 0, maxFileSize)
		}
	}
}

var zeroPage [filePage]byte

// collect is writeBack for one mapping.
func (s *system) collect(m *mapping, from, to int) {
	if !m.takesStores() {
		return
	}
	from, window := m.window(from, min(to, m.node.size))
	to = from + len(window)
	if m.memory == nil {
		s.eachChange(m, from, to, func(off int, now []byte) { s.storeChanged(m.node, off, m.node.known(off)[:len(now)], now) })
		return
	}
	look := func() (all []Extent) {
		s.eachChange(m, from, to, func(off int, now []byte) { all = append(all, Extent{off, now}) })
		return all
	}
	for _, x := range m.memory.Inspect(from, to, look) {
		if known := m.node.known(x.Off)[:len(x.Data)]; string(known) != string(x.Data) { // it may have been collected meanwhile
			s.storeChanged(m.node, x.Off, known, x.Data)
		}
	}
}

// known is what the file has from an offset to the end of that page.
func (n *inode) known(off int) []byte {
	if i, ok := n.find(off); ok {
		return n.pages[i].data[off%filePage:]
	}
	return zeroPage[off%filePage:]
}

// eachChange visits the pages in a range of a mapping that differ from those of its file.
func (s *system) eachChange(m *mapping, from, to int, visit func(off int, now []byte)) {
	s.eachTouched(m, from, to, func(from, to int) {
		for off, rest := m.window(from, to); len(rest) > 0; {
			known := m.node.known(off)
			n := min(len(known), len(rest))
			if string(known[:n]) != string(rest[:n]) {
				visit(off, rest[:n])
			}
			off, rest = off+n, rest[n:]
		}
	})
}

// storeChanged writes the part of a page that differs. The file's other mappings get only the changed bytes,
// as they may hold stores of their own between them.
func (s *system) storeChanged(n *inode, off int, old, now []byte) {
	first, end := 0, len(now)
	for old[first] == now[first] {
		first++
	}
	for old[end-1] == now[end-1] {
		end--
	}
	// This comes first: the process may end while it waits to send, and the page must then still differ.
	s.record(wire.NewStore(n.number, int64(off+first), now[first:end]))
	for i := first; i < end; i++ {
		from := i
		for i < end && old[i] != now[i] {
			i++
		}
		if from < i {
			n.store(off+from, now[from:i])
		}
	}
	n.modified()
}
