//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"encoding/binary"
	"math"

	"golang.org/x/sys/unix"

	"distsim/internal/guests/system/linux"
	"distsim/internal/guests/tracee"
	"distsim/internal/semantics"
)

// The compiler of a JVM calls gettid thousands of times in a row. A seccomp filter can return only an error, so the
// tracer diverts the place of such a call to code that reads the answer from memory.

// An idPage follows the clocks in the memory that all processes share with the tracer.
type idPage struct {
	thread, process int64
	calls           int64 // that are left; then the code makes the system call, so that a loop lets other threads run
}

const freeIDCalls = 100

func (p *idPage) lend(t *thread) { *p = idPage{int64(t.id), int64(t.p.id), freeIDCalls} }

// collect returns how many calls were answered without a stop.
func (p *idPage) collect() int { return int(freeIDCalls - max(p.calls, 0)) }

// divertAfter is the number of calls in a row. A program that asks now and then, as for each line of its log, is left alone.
const divertAfter = 16

// countIDCall follows the start of any system call.
func (t *thread) countIDCall(number uint64) {
	if number != unix.SYS_GETTID && number != unix.SYS_GETPID || !t.k.rules.Has(semantics.CheapIDCalls) {
		t.idCalls = 0
		return
	}
	t.idCalls++
	if t.idCalls == divertAfter {
		t.idCalls = 0
		attempt(func() { t.divert(t.regs.Rip - tracee.SyscallSize) }) // if that fails, the calls go on stopping
	}
}

// jumpSize is that of a near jump, and of each instruction that one can replace.
const jumpSize = 5

// divertible reports whether an instruction is one that libraries put before such a call.
func divertible(text string) bool {
	return text == "\xb8\xba\x00\x00\x00" || // mov eax, SYS_gettid
		text == "\xb8\x27\x00\x00\x00" || // mov eax, SYS_getpid
		text == "\x4c\x8b\x4c\x24\x08" // mov r9, [rsp+8], in syscall(2)
}

// divert replaces the instruction before a call with a jump. The call itself stays, since other threads may be in it.
func (t *thread) divert(call uint64) {
	from := call - jumpSize
	replaced := fetch[[jumpSize]byte](t, from)
	r := t.p.space.at(from)
	if !divertible(string(replaced[:])) || r == nil || r.shared || r.file == (linux.File{}) {
		return
	}
	at := t.p.space.find(page, r.from)
	if call-at > math.MaxInt32-page {
		return
	}
	code := append(replaced[:], idText...)
	code = append(code, jump(at+uint64(len(code)), call+tracee.SyscallSize)...)
	code = append(code, jump(at+uint64(len(code)), call)...)
	t.place(region{from: at, to: at + page, prot: unix.PROT_READ | unix.PROT_EXEC})
	t.patch(at, code)
	t.patch(from, jump(from, at))
}

func jump(from, to uint64) []byte {
	return binary.LittleEndian.AppendUint32([]byte{0xe9}, uint32(to-from-jumpSize))
}

// idText changes only what a system call does, and the flags. Two jumps follow it: past the call, and at slow to it.
const idText = "" +
	"\x49\xbb\x18\x30\x00\x00\x00\x60\x00\x00" + // movabs r11, the idPage
	"\x49\x8b\x0b" + // mov rcx, [r11+thread]
	"\x48\x3d\xba\x00\x00\x00" + // cmp rax, SYS_gettid
	"\x74\x0a" + // je known
	"\x49\x8b\x4b\x08" + // mov rcx, [r11+process]
	"\x48\x83\xf8\x27" + // cmp rax, SYS_getpid
	"\x75\x0f" + // jne slow
	"\x49\x83\x6b\x10\x01" + // known: sub [r11+calls], 1
	"\x78\x08" + // js slow
	"\x48\x89\xc8" // mov rax, rcx
