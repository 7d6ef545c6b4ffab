//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"encoding/binary"

	"distsim/internal/guests/tracee"

	"golang.org/x/sys/unix"
)

// Libraries choose their code and the size of stack frames by cpuid. Where that instruction can be made to fault, every
// machine shows one processor: x86-64-v3 with AES, as an Intel Skylake has it. It lacks rdrand, rdseed and rdpid.

// An answer is that of cpuid, by these registers.
type answer [4]uint32

const eax, ebx, ecx, edx = 0, 1, 2, 3

// A leaf is a question for cpuid: the values of eax and ecx.
type leaf struct{ main, sub uint32 }

const extended = 0x8000_0000

// features are all that the fixed processor has, by their bits. The names are those of /proc/cpuinfo, in which the
// real one must have each. Linux lists xsave only if it has enabled it, which is bit 27.
var features = [...]struct {
	leaf
	register int
	names    map[int]string
}{
	{leaf{1, 0}, edx, map[int]string{
		0: "fpu", 4: "tsc", 8: "cx8", 15: "cmov", 19: "clflush", 23: "mmx", 24: "fxsr", 25: "sse", 26: "sse2",
	}},
	{leaf{1, 0}, ecx, map[int]string{
		0: "pni", 1: "pclmulqdq", 9: "ssse3", 12: "fma", 13: "cx16", 19: "sse4_1", 20: "sse4_2",
		22: "movbe", 23: "popcnt", 25: "aes", 26: "xsave", 27: "xsave", 28: "avx", 29: "f16c",
	}},
	{leaf{7, 0}, ebx, map[int]string{3: "bmi1", 5: "avx2", 8: "bmi2"}},
	{leaf{0xd, 1}, eax, map[int]string{1: "xsavec"}},
	{leaf{extended + 1, 0}, ecx, map[int]string{0: "lahf_lm", 5: "abm"}},
	{leaf{extended + 1, 0}, edx, map[int]string{11: "syscall", 20: "nx", 27: "rdtscp", 29: "lm"}},
}

// xsave writes the registers that the real processor has, whatever cpuid says. So the sizes in leaf 0xd are those of
// one that has all known registers, up to AMX.
// largestFrame is its AT_MINSIGSTKSZ; a machine with a larger one has more.
const saveArea, largestFrame = 11008, 11952

// descriptions are the answers without the features. All others are zero.
var descriptions = map[leaf]answer{
	{0, 0}: {0xd, word("Genu"), word("ntel"), word("ineI")},
	{1, 0}: {0x506e3, 1<<16 | 8<<8}, // family 6, model 94; one thread; lines of 8 words
	{2, 0}: {0xff01},                // leaf 4 has the caches

	{4, 0}: {0x121, 7<<22 | 63, 63},    // 32 KB for data
	{4, 1}: {0x122, 7<<22 | 63, 63},    // 32 KB for code
	{4, 2}: {0x143, 3<<22 | 63, 1023},  // 256 KB
	{4, 3}: {0x163, 15<<22 | 63, 8191}, // 8 MB

	{0xd, 0}: {7, saveArea, saveArea}, // x87, SSE and AVX
	{0xd, 1}: {0, saveArea},

	// The size and the offset of each part of the area.
	{0xd, 2}:  {256, 576},
	{0xd, 3}:  {64, 960},
	{0xd, 4}:  {64, 1024},
	{0xd, 5}:  {64, 1088},
	{0xd, 6}:  {512, 1152},
	{0xd, 7}:  {1024, 1664},
	{0xd, 9}:  {8, 2688},
	{0xd, 17}: {64, 2752, 2},
	{0xd, 18}: {8192, 2816, 6},
	{0xd, 19}: {128, 960},

	{extended, 0}:     {extended + 8},
	{extended + 2, 0}: {word("dist"), word("sim "), word("x86-"), word("64-v")},
	{extended + 3, 0}: {'3'},
	{extended + 6, 0}: {ecx: 256<<16 | 4<<12 | 64}, // the second cache again
	{extended + 8, 0}: {48<<8 | 39},                // the bits of addresses
}

func word(text string) uint32 { return binary.LittleEndian.Uint32([]byte(text)) }

// cpuid is the answer of the fixed processor.
func cpuid(l leaf) answer {
	if l.main != 4 && l.main != 7 && l.main != 0xd { // the others ignore ecx
		l.sub = 0
	}
	a := descriptions[l]
	for _, f := range features {
		if f.leaf != l {
			continue
		}
		for bit := range f.names {
			a[f.register] |= 1 << bit
		}
	}
	return a
}

const cpuidText = "\x0f\xa2"

// emulateCPUID reports whether the thread has faulted at cpuid, and carries it out. As for rdrand, a halt can stand for
// the first byte. A program is not charged for those with which it starts, so that it is scheduled as on
// other machines.
func (t *thread) emulateCPUID() bool {
	const free = 4096
	r, text := &t.regs, make([]byte, 4)
	if !t.k.Processor.Fixed {
		return false
	}
	t.peek(r.Rip, text)
	p := prefixes(text)
	if text[p] != cpuidText[0] && text[p] != halt || text[p+1] != cpuidText[1] {
		return false
	}
	a := cpuid(leaf{uint32(r.Rax), uint32(r.Rcx)})
	r.Rax = uint64(a[eax])
	r.Rbx = uint64(a[ebx])
	r.Rcx = uint64(a[ecx])
	r.Rdx = uint64(a[edx])
	r.Rip += uint64(p + len(cpuidText))
	t.cpuids++
	if t.cpuids > free {
		t.k.calls++
		t.charge(1)
	}
	return true
}

// trapCPUID makes it fault in a new real process. Threads and forks inherit that, and only spawn makes a real execve.
func (t *thread) trapCPUID() {
	if t.k.Processor.Faults {
		t.mustInject(unix.SYS_ARCH_PRCTL, args{tracee.SetCPUID, 0})
		t.k.calls-- // the work of a run is the same on all machines
	}
}

// probeCPUID runs the instruction, as a hypervisor may accept the setting and ignore it.
func (t *thread) probeCPUID() {
	t.regs.Orig_rax, t.regs.Rip = tracee.NoCall, tracee.StubCPUID
	if fault, _ := t.run(); fault == nil || !t.emulateCPUID() {
		t.k.trouble("has run cpuid without a fault")
	}
}
