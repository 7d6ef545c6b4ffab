//go:build linux && amd64 && !distsim_guest

package tracee

import (
	"bytes"
	"encoding/gob"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strconv"
	"strings"
	"syscall"

	"golang.org/x/sys/unix"
)

// A snapshot has the contents of pages, then this description, and last the size of the pages as a uint64.
type snapshot struct {
	Processes []savedProcess
	Shared    []pageRun
}

type savedProcess struct {
	Threads    []savedThread
	Areas      []area
	Actions    [maxSignal + 1]sigaction
	Opened     string // the file at openedFD; "": none
	TrapsCPUID bool
	Data       []byte // the page at StubData
}

type savedThread struct {
	ID      ID
	Vectors []byte    // its XSAVE area
	Stack   [3]uint64 // a stack_t of sigaltstack
}

// An area is a mapping.
type area struct {
	From, To, Prot, Off uint64
	Path                string // "": anonymous

	Shared, ReadOnly, GrowsDown, WipesOnFork bool

	Runs []pageRun // of the pages that no file has
}

// A pageRun is adjacent pages, and their offset in the snapshot.
type pageRun struct{ At, Size, Off uint64 }

// Arguments of arch_prctl(2), and the register set of ptrace(2) that has the XSAVE area.
const (
	getCPUID, SetCPUID = 0x1011, 0x1012
	getPermitted       = 0x1022 // the parts of that area
	xsaveSet           = 0x202
)

const sharedName = "/memfd:distsim-shared (deleted)"

// A saver writes a snapshot.
type saver struct {
	m      *Machine
	w      io.Writer
	size   uint64
	buffer []byte
}

// Save writes the state of all processes. It must not come between a Fault and its Signal, whose frame has words that only
// the real thread knows. An error leaves the processes as they were.
func (m *Machine) Save(w io.Writer) error {
	return m.try(func() {
		s := &saver{m: m, w: w, buffer: make([]byte, 256*PageSize)}
		var all snapshot
		if slices.ContainsFunc(m.processes, func(p *process) bool { return p.borrows }) {
			m.Fail(errors.New("two processes have the same memory"))
		}
		for _, p := range m.processes {
			all.Processes = append(all.Processes, s.process(p))
		}
		m.SharedPages(allShared, func(off uint64, page []byte) { all.Shared = s.keep(all.Shared, off, page) })
		m.must("encoding a snapshot", gob.NewEncoder(w).Encode(all))
		_, err := w.Write(BytesOf(&s.size))
		m.must("write", err)
	})
}

// keep writes a page, and adds it to some runs.
func (s *saver) keep(runs []pageRun, at uint64, page []byte) []pageRun {
	_, err := s.w.Write(page)
	s.m.must("write", err)
	s.size += PageSize
	if n := len(runs); n > 0 && runs[n-1].At+runs[n-1].Size == at {
		runs[n-1].Size += PageSize
		return runs
	}
	return append(runs, pageRun{at, PageSize, s.size - PageSize})
}

func (s *saver) process(p *process) savedProcess {
	const tileData = 1 << 18
	first := p.threads[0]
	saved := savedProcess{Actions: p.actions, Data: make([]byte, PageSize)}
	saved.Opened, _ = os.Readlink(fmt.Sprintf("/proc/%d/fd/%d", p.pid, openedFD))
	first.read(StubData, saved.Data)
	defer first.write(StubData, saved.Data)
	first.pin()
	saved.TrapsCPUID = first.inject(unix.SYS_ARCH_PRCTL, args{getCPUID}) == 0
	if first.inject(unix.SYS_ARCH_PRCTL, args{getPermitted, StubData}) == 0 && fetch[uint64](first, StubData)&tileData != 0 {
		s.m.Fail(errors.New("a process uses AMX"))
	}
	for _, t := range p.threads {
		vectors := bytes.Clone(t.vectors(unix.PTRACE_GETREGSET, s.buffer))
		t.pin()
		t.mustInject(unix.SYS_SIGALTSTACK, args{0, StubData})
		saved.Threads = append(saved.Threads, savedThread{t.id, vectors, fetch[[3]uint64](t, StubData)})
	}
	saved.Areas = s.areas(first)
	return saved
}

func fetch[T any](t *thread, at uint64) (v T) {
	t.read(at, BytesOf(&v))
	return v
}

// vectors gets or sets the XSAVE area.
func (t *thread) vectors(request int, b []byte) []byte {
	v := syscall.Iovec{Base: &b[0], Len: uint64(len(b))}
	transfer(t, request, xsaveSet, &v)
	return b[:v.Len]
}

// areas reads the mappings below the stub from Linux, as the tracer does not see mprotect.
func (s *saver) areas(t *thread) (all []area) {
	folder := fmt.Sprintf("/proc/%d/", t.tid)
	text, err := os.ReadFile(folder + "smaps")
	s.m.must("reading smaps", err)
	pagemap, err := os.Open(folder + "pagemap")
	s.m.must("opening pagemap", err)
	defer pagemap.Close()
	var a area
	hasOwnPages := false
	for line := range strings.Lines(string(text)) {
		switch key, value, _ := strings.Cut(line, " "); {
		case !strings.HasSuffix(key, ":"):
			a, hasOwnPages = parseArea(line), false
		case key == "Anonymous:" || key == "Swap:":
			hasOwnPages = hasOwnPages || strings.TrimSpace(value) != "0 kB"
		case key == "VmFlags:" && a.From < StubAt:
			a.GrowsDown = strings.Contains(line, " gd")
			a.WipesOnFork = strings.Contains(line, " wf")
			a.ReadOnly = !strings.Contains(line, " mw")
			if a.Path != sharedName && strings.HasSuffix(a.Path, " (deleted)") {
				s.m.Fail(fmt.Errorf("a process maps %s", a.Path))
			}
			if hasOwnPages {
				s.ownPages(t, &a, pagemap)
			}
			all = append(all, a)
		}
	}
	return all
}

// parseArea reads a line of /proc/PID/maps.
func parseArea(line string) area {
	hex := func(s string) uint64 {
		n, _ := strconv.ParseUint(s, 16, 64) // Linux has written it
		return n
	}
	fields := strings.Fields(line)
	from, to, _ := strings.Cut(fields[0], "-")
	permissions := fields[1]
	a := area{From: hex(from), To: hex(to), Off: hex(fields[2]), Shared: permissions[3] == 's'}
	for i, prot := range [...]uint64{unix.PROT_READ, unix.PROT_WRITE, unix.PROT_EXEC} {
		if permissions[i] != '-' {
			a.Prot |= prot
		}
	}
	if i := strings.IndexByte(line, '/'); i >= 0 {
		a.Path = strings.TrimSuffix(line[i:], "\n")
	}
	return a
}

// ownPages keeps the pages that the process has written to an area.
func (s *saver) ownPages(t *thread, a *area, pagemap *os.File) {
	const present, swapped, ofFile = 1 << 63, 1 << 62, 1 << 61
	isOwn := func(entry uint64) bool { return entry&(present|swapped) != 0 && entry&ofFile == 0 }
	if a.Prot&unix.PROT_READ == 0 {
		t.mustInject(unix.SYS_MPROTECT, args{a.From, a.To - a.From, a.Prot | unix.PROT_READ})
		defer t.mustInject(unix.SYS_MPROTECT, args{a.From, a.To - a.From, a.Prot})
	}
	var batch [8192]uint64
	for at := a.From; at < a.To; {
		entries := batch[:min(uint64(len(batch)), (a.To-at)/PageSize)]
		_, err := pagemap.ReadAt(SliceBytes(entries), int64(at/PageSize*8))
		s.m.must("reading pagemap", err)
		for len(entries) > 0 {
			n := 0
			for n < min(len(entries), len(s.buffer)/PageSize) && isOwn(entries[n]) {
				n++
			}
			s.pages(t, a, at, s.buffer[:n*PageSize])
			n = max(n, 1)
			entries = entries[n:]
			at += uint64(n) * PageSize
		}
	}
}

// pages keeps as many as fit into a buffer, except those of zeros in anonymous memory.
func (s *saver) pages(t *thread, a *area, at uint64, buffer []byte) {
	if t.read(at, buffer) != len(buffer) {
		s.m.Fail(ErrLostPage)
	}
	for page := range slices.Chunk(buffer, PageSize) {
		if a.Path != "" || !bytes.Equal(page, zeroPage[:]) {
			a.Runs = s.keep(a.Runs, at, page)
		}
		at += PageSize
	}
}
