//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"debug/elf"
	"encoding/binary"
	"strings"
	"unsafe"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/tracee"
	"distsim/internal/semantics"
)

// A clockPage is memory that all processes share with the tracer. With it the vDSO reads the virtual clocks
// without a system call, which would be nearly every second call of a server.
type clockPage struct {
	mono, wallOffset int64
	readings         int64 // that are left; then the vDSO makes a system call, so that other threads can run
}

const freeReadings = 100

// lend precedes the run of a thread, whose first reading takes clockCost, whatever the others take.
func (c *clockPage) lend(others int64) {
	*c = clockPage{hooks.Mono + clockCost - others, hooks.WallOffset, freeReadings}
}

// collect follows it, and returns how often the thread has read the clocks.
func (c *clockPage) collect() int {
	if c.readings < freeReadings {
		hooks.Mono = max(hooks.Mono, c.mono)
	}
	return int(freeReadings - c.readings)
}

// vdsoTables are what a dynamic linker needs of a shared object.
type vdsoTables struct {
	dynamic [9]elf.Dyn64
	symbols [4]elf.Sym64
	hash    [7]uint32
	version struct { // Elf64_Verdef, and its Elf64_Verdaux
		revision, flags, index, names uint16
		hash, aux, next, name, _      uint32
	}
	versions [4]uint16
}

// putVDSO writes a shared object of one page; see vdso(7).
func (k *tracer) putVDSO(image []byte) {
	const (
		tablesAt, namesAt = 0x100, 0x300
		names             = "\x00linux-vdso.so.1\x00LINUX_2.6\x00" +
			"__vdso_clock_gettime\x00__vdso_gettimeofday\x00__vdso_time\x00"
		versionHash = 0x3ae75f6 // of LINUX_2.6
	)
	name := func(s string) uint32 { return uint32(strings.Index(names, s)) }
	entry := func(tag elf.DynTag, value uintptr) elf.Dyn64 { return elf.Dyn64{Tag: int64(tag), Val: uint64(value)} }
	function := func(s string, at uint64) elf.Sym64 {
		return elf.Sym64{
			Name: name("__vdso_" + s), Info: elf.ST_INFO(elf.STB_GLOBAL, elf.STT_FUNC),
			Shndx: 1, Value: vdsoTextAt + at,
		}
	}
	clockGettime := uint64(vdsoClockGettime)
	if !k.rules.Has(semantics.NativeClocks) { // the clocks of CPU time are the monotonic one
		clockGettime = vdsoAnyClock
	}
	x := vdsoTables{
		symbols: [...]elf.Sym64{
			{}, function("clock_gettime", clockGettime),
			function("gettimeofday", vdsoGettimeofday), function("time", vdsoTime),
		},
		hash:     [...]uint32{1, 4, 1, 0, 2, 3, 0}, // one bucket, whose chain has all symbols
		versions: [...]uint16{0, 2, 2, 2},
	}
	v := &x.version
	v.revision = 1
	v.index = 2
	v.names = 1
	v.hash = versionHash
	v.aux = uint32(unsafe.Offsetof(v.name))
	v.name = name("LINUX_2.6")
	x.dynamic = [...]elf.Dyn64{
		entry(elf.DT_SONAME, 1),
		entry(elf.DT_STRTAB, namesAt),
		entry(elf.DT_STRSZ, uintptr(len(names))),
		entry(elf.DT_SYMTAB, tablesAt+unsafe.Offsetof(x.symbols)),
		entry(elf.DT_HASH, tablesAt+unsafe.Offsetof(x.hash)),
		entry(elf.DT_VERDEF, tablesAt+unsafe.Offsetof(x.version)),
		entry(elf.DT_VERDEFNUM, 1),
		entry(elf.DT_VERSYM, tablesAt+unsafe.Offsetof(x.versions)),
		{},
	}
	size := uint64(unsafe.Sizeof(x.dynamic))
	tracee.PutHeaders(image, elf.ET_DYN, 0,
		elf.Prog64{
			Type: uint32(elf.PT_LOAD), Flags: uint32(elf.PF_R | elf.PF_X), Filesz: page, Memsz: page, Align: page,
		},
		elf.Prog64{
			Type: uint32(elf.PT_DYNAMIC), Flags: uint32(elf.PF_R), Off: tablesAt,
			Vaddr: tablesAt, Filesz: size, Memsz: size, Align: 8,
		})
	copy(image[tablesAt:], bytesOf(&x))
	copy(image[namesAt:], names)
	copy(image[vdsoTextAt:], vdsoText)
	binary.LittleEndian.PutUint32(image[vdsoTextAt+vdsoCost:], uint32(k.readingCost()))
}

const vdsoTextAt = 0x400 // in the page

// The offsets in vdsoText of its functions, and of the cost of a reading.
const vdsoAnyClock, vdsoGettimeofday, vdsoTime, vdsoClockGettime, vdsoCost = 0, 0x49, 0x71, 0x8a, 0x19

const vdsoText = "" +
	"\x83\xff\x07" + // any_clock: cmp edi, CLOCK_BOOTTIME
	"\x77\x3c" + // ja slow
	"\x49\xb8\x00\x30\x00\x00\x00\x60\x00\x00" + // movabs r8, clockAt
	"\x49\x83\x68\x10\x01" + // sub [r8+readings], 1
	"\x78\x2b" + // js slow
	"\x49\x81\x00\x00\x00\x00\x00" + // add [r8+mono], cost
	"\x49\x8b\x00" + // mov rax, [r8+mono]
	"\x85\xff" + // test edi, edi
	"\x74\x05" + // je wall
	"\x83\xff\x05" + // cmp edi, CLOCK_REALTIME_COARSE
	"\x75\x04" + // jne split
	"\x49\x03\x40\x08" + // wall: add rax, [r8+wallOffset]
	"\x31\xd2" + // split: xor edx, edx
	"\xb9\x00\xca\x9a\x3b" + // mov ecx, 1e9
	"\x48\xf7\xf1" + // div rcx
	"\x48\x89\x06" + // mov [rsi], rax
	"\x48\x89\x56\x08" + // mov [rsi+8], rdx
	"\x31\xc0" + // xor eax, eax
	"\xc3" + // ret
	"\xb8\xe4\x00\x00\x00" + // slow: mov eax, SYS_clock_gettime
	"\x0f\x05" + // enter: syscall
	"\xc3" + // ret
	"\xb8\x60\x00\x00\x00" + // gettimeofday: mov eax, SYS_gettimeofday
	"\x48\x85\xf6" + // test rsi, rsi
	"\x75\xf3" + // jne enter
	"\x48\x85\xff" + // test rdi, rdi
	"\x74\xee" + // je enter
	"\x48\x87\xf7" + // xchg rdi, rsi
	"\xe8\xa0\xff\xff\xff" + // call any_clock
	"\x48\x69\x56\x08\xd3\x4d\x62\x10" + // imul rdx, [rsi+8], 2^38/1000, rounded up
	"\x48\xc1\xea\x26" + // shr rdx, 38
	"\x48\x89\x56\x08" + // mov [rsi+8], rdx
	"\xc3" + // ret
	"\x57" + // time: push rdi
	"\x57" + // push rdi
	"\x57" + // push rdi
	"\x48\x89\xe6" + // mov rsi, rsp
	"\x31\xff" + // xor edi, edi
	"\xe8\x82\xff\xff\xff" + // call any_clock
	"\x58" + // pop rax
	"\x5f" + // pop rdi
	"\x5f" + // pop rdi
	"\x48\x85\xff" + // test rdi, rdi
	"\x74\x03" + // je done
	"\x48\x89\x07" + // mov [rdi], rax
	"\xc3" + // done: ret
	"\x8d\x47\xfe" + // clock_gettime: lea eax, [rdi-CLOCK_PROCESS_CPUTIME_ID]
	"\x83\xf8\x01" + // cmp eax, 1
	"\x76\xaf" + // jbe slow
	"\xe9\x69\xff\xff\xff" // jmp any_clock
