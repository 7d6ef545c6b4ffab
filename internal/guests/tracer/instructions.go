//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math"
	"os"

	"golang.org/x/arch/x86/x86asm"
	"golang.org/x/sys/unix"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/linux"
	"distsim/internal/guests/system/wire"
	"distsim/internal/guests/tracee"
)

// Some instructions read the real machine. PR_SET_TSC makes rdtsc and rdtscp fault. Most processors cannot hide
// rdrand, rdseed and rdpid, so the first byte of their common opcode is replaced with one that faults.

const randomOpcode, halt = "\x0f\xc7", 0xf4

// trapRandom patches a new mapping of code.
func (t *thread) trapRandom(r *region) {
	for _, off := range t.k.code.randomSites(r.file, r.off, r.off+r.to-r.from) {
		t.patch(r.from+off-r.off, []byte{halt})
	}
}

// patch writes to memory that the program cannot write.
func (t *thread) patch(at uint64, text []byte) { t.k.put(tracee.Patch, t.real, at, text) }

// A note is the result of a scan, as a line of JSON at wire.NotesFD.
type note struct {
	Key   string
	Sites []uint64
}

// randomSites returns the offsets to patch within a range of a file. A mounted file is scanned once for all runs.
func (c *code) randomSites(f linux.File, from, to uint64) []uint64 {
	host := hostFileOf(f)
	if host == nil {
		return c.scan(f, from, to)
	}
	if c.notes == nil {
		c.readNotes()
	}
	host.use()
	key := fmt.Sprint(host.version, host.offset, from, to)
	sites, known := c.notes[key]
	if !known {
		sites = c.scan(f, from, to)
		c.notes[key] = sites
		line, _ := json.Marshal(note{key, sites})
		_, _ = unix.Write(wire.NotesFD, append(line, '\n')) // at worst it is scanned again
	}
	return sites
}

func (c *code) readNotes() {
	c.notes = map[string][]uint64{}
	all, _ := os.ReadFile(fmt.Sprint("/proc/self/fd/", wire.NotesFD))
	for line := range bytes.Lines(all) {
		if n := (note{}); json.Unmarshal(line, &n) == nil {
			c.notes[n.Key] = n.Sites
		}
	}
}

func (c *code) scan(f linux.File, from, to uint64) (sites []uint64) {
	const chunk = 1 << 18
	buffer := make([]byte, chunk+2)
	for ; from < min(to, uint64(f.Size())); from += chunk {
		n, _ := f.ReadAt(buffer[:min(chunk+2, to-from)], int64(from))
		for i := 0; ; i++ {
			next := bytes.Index(buffer[i:n], []byte(randomOpcode))
			i += next
			if next < 0 {
				break
			}
			if isRandom(buffer[i:n]) && c.isOpcode(f, from+uint64(i)) {
				sites = append(sites, from+uint64(i))
			}
		}
	}
	return sites
}

func isRandom(text []byte) bool {
	return len(text) > 2 && string(text[:2]) == randomOpcode && text[2] >= 0xf0
}

// isOpcode decodes the function up to an offset, since the same bytes occur within other instructions. It gives up at
// what it cannot decode.
func (c *code) isOpcode(f linux.File, off uint64) bool {
	const longest = 1 << 18
	s := c.symbolsOf(f)
	address := s.address(off)
	start := s.start(address)
	if start == 0 || address-start > min(longest, off) {
		return false
	}
	text := contents(f, off-(address-start), address-start+16)
	for left := int(address - start); left >= 0; {
		in, err := x86asm.Decode(text, 64)
		switch p := prefixes(text); {
		case p == left:
			return true
		case bytes.HasPrefix(text, []byte(tracee.Endbr64)):
			in.Len = len(tracee.Endbr64)
		case isRandom(text[p:]):
			in.Len = p + 3
		case err != nil || in.Op == 0:
			return false
		}
		text, left = text[in.Len:], left-in.Len
	}
	return false
}

const prefix16, prefixRdpid = 0x66, 0xf3

// prefixes counts those two, and REX.
func prefixes(text []byte) (n int) {
	if text[n] == prefix16 || text[n] == prefixRdpid {
		n++
	}
	if text[n]&0xf0 == 0x40 {
		n++
	}
	return n
}

// emulate reports whether the thread has faulted at one of these instructions, and carries it out.
func (t *thread) emulate() bool {
	r, text := &t.regs, make([]byte, 5)
	t.peek(r.Rip, text)
	switch p := prefixes(text); {
	case string(text[:2]) == "\x0f\x31": // rdtsc
		t.readCounter(2)
	case string(text[:3]) == "\x0f\x01\xf9": // rdtscp
		t.readCounter(3)
		r.Rcx = 0
	case text[p] == halt && text[p+1] == randomOpcode[1] && text[p+2] >= 0xf0:
		t.readRandom(text[:p+3])
	default:
		return false
	}
	t.k.calls++
	t.charge(1)
	return true
}

// readCounter counts the nanoseconds of the monotonic clock.
func (t *thread) readCounter(length uint64) {
	r, count := &t.regs, uint64(now(unix.CLOCK_MONOTONIC))
	r.Rax = count & math.MaxUint32
	r.Rdx = count >> 32
	r.Rip = r.Rip + length
}

func (t *thread) readRandom(text []byte) {
	const wide, arithmeticFlags, carry = 8, 0x8d5, 1
	r := &t.regs
	n := len(text)
	rex := byte(0)
	if n > 3 && text[n-4]&0xf0 == 0x40 {
		rex = text[n-4]
	}
	to := tracee.Register(r, rex&1<<3|text[n-1]&7)
	r.Rip += uint64(n)
	switch value := hooks.Runtime.Random(); {
	case text[0] == prefixRdpid:
		*to = 0
		return
	case rex&wide != 0:
		*to = value
	case text[0] == prefix16:
		*to = *to&^0xffff | value&0xffff
	default:
		*to = value & math.MaxUint32
	}
	r.Eflags = r.Eflags&^arithmeticFlags | carry
}
