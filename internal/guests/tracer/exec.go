//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"debug/elf"
	"path"
	"slices"
	"strings"
	"syscall"

	"golang.org/x/sys/unix"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/linux"
	"distsim/internal/guests/system/wire"
	"distsim/internal/guests/tracee"
)

// An executable is an ELF file, as far as the loader needs it. Package elf would also read its sections.
type executable struct {
	file      linux.File
	path      string
	header    elf.Header64
	segments  []elf.Prog64
	loader    string
	stackProt uint64
}

// contents returns as much of a range as the file has.
func contents(f linux.File, off, size uint64) []byte {
	b := make([]byte, size)
	n, _ := f.ReadAt(b, int64(off))
	return b[:n]
}

// protOf swaps two bits: PF_R is 4 and PF_X 1, but PROT_READ is 1 and PROT_EXEC 4.
func protOf(s elf.Prog64) uint64 { return uint64(s.Flags&4>>2 | s.Flags&2 | s.Flags&1<<2) }

func (k *tracer) openELF(name string) (*executable, errno) {
	f, resolved, e := k.kernel.Executable(name)
	if e != 0 {
		return nil, e
	}
	x := &executable{file: f, path: resolved, stackProt: readWrite}
	h := &x.header
	copy(bytesOf(h), contents(f, 0, tracee.HeaderSize))
	if string(h.Ident[:5]) != elf.ELFMAG+"\x02" || h.Machine != uint16(elf.EM_X86_64) {
		return nil, syscall.ENOEXEC
	}
	all := make([]elf.Prog64, h.Phnum)
	copy(sliceBytes(all), contents(f, h.Phoff, tracee.SegmentSize*uint64(h.Phnum)))
	for _, s := range all {
		switch elf.ProgType(s.Type) {
		case elf.PT_LOAD:
			x.segments = append(x.segments, s)
		case elf.PT_GNU_STACK:
			x.stackProt |= protOf(s)
		case elf.PT_INTERP:
			x.loader, _, _ = strings.Cut(string(contents(f, s.Off, min(s.Filesz, unix.PathMax))), "\x00")
		}
	}
	size := uint64(f.Size())
	truncated := func(s elf.Prog64) bool { return s.Filesz > size-min(s.Off, size) }
	if len(x.segments) == 0 || slices.ContainsFunc(x.segments, truncated) {
		return nil, syscall.ENOEXEC
	}
	return x, 0
}

// interpreter follows #! lines.
func (k *tracer) interpreter(name string, argv []string) (string, []string) {
	const depth, longest, blanks = 4, 256, " \t"
	for range depth {
		f, _, e := k.kernel.Executable(name)
		if e != 0 {
			break
		}
		line, _, _ := strings.Cut(string(contents(f, 0, longest)), "\n")
		line, isScript := strings.CutPrefix(line, "#!")
		line = strings.Trim(line, blanks)
		if !isScript || line == "" {
			break
		}
		words := []string{line}
		if i := strings.IndexAny(line, blanks); i >= 0 {
			words = []string{line[:i], strings.TrimLeft(line[i:], blanks)}
		}
		words[0] = k.mounted(words[0])
		name, argv = words[0], slices.Concat(words, []string{name}, argv[min(1, len(argv)):])
	}
	return name, argv
}

func (t *thread) execve(a args) int64 {
	pathname := a[0]
	argv := a[1]
	envp := a[2]
	_, e := t.exec(t.text(pathname), t.texts(argv), t.texts(envp))
	require(e == 0, e)
	if t.k.Image != nil && t.p.id == t.k.firstID {
		t.k.kernel.Emit(wire.Message{Kind: wire.HandedOver})
	}
	return keepRegisters
}

// exec replaces the real process by a new one, and loads the program as Linux would, but at fixed addresses and with
// seeded AT_RANDOM. If it fails, it returns the file at fault.
func (t *thread) exec(name string, argv, env []string) (file string, e errno) {
	k := t.k
	if all := slices.Concat(argv, env); len(strings.Join(all, "\x00"))+8*len(all) > stackSize/4 {
		return name, syscall.E2BIG
	}
	file, argv = k.interpreter(name, argv)
	program, e := k.openELF(file)
	loader := program
	if e == 0 && program.loader != "" {
		file = program.loader
		loader, e = k.openELF(file)
	}
	if e != 0 {
		return file, e
	}
	t.renew(path.Base(name), program.path)
	t.p.execute(program.file)
	if attempt(func() { t.start(program, loader, name, argv, env) }) != 0 {
		t.crash(int32(syscall.SIGSEGV)) // as on Linux, once the old program is gone
	}
	k.kernel.Exec()
	k.freeUnused()
	return "", 0
}

// execInPath is exec for a command.
func (t *thread) execInPath(argv, env []string) (file string, e errno) {
	if file, e = t.k.lookPath(argv[0], env); e != 0 {
		return file, e
	}
	return t.exec(file, argv, env)
}

// renew leaves the thread alone in an empty process.
func (t *thread) renew(name, resolved string) {
	p := t.p
	p.destroy()
	t.dead = false
	t.id = p.id
	t.clearTID = 0
	t.robustList = 0
	t.setName(name)
	p.threads = []*thread{t}
	p.name = name
	p.path = resolved
	p.space = &space{heapEnd: heapAt}
	for signal, action := range p.actions {
		if action.Handler != sigIgnore {
			p.actions[signal] = sigaction{}
		}
	}
	t.spawn()
	t.regs = syscall.PtraceRegs{Orig_rax: tracee.NoCall, Cs: t.regs.Cs, Ss: t.regs.Ss, Eflags: 0x202}
}

// The keys of the auxiliary vector; see getauxval(3).
const (
	auxHeaders, auxHeaderSize, auxHeaderCount, auxPage, auxBase, auxEntry = 3, 4, 5, 6, 7, 9
	auxUID, auxEUID, auxGID, auxEGID, auxPlatform, auxFeatures, auxTicks  = 11, 12, 13, 14, 15, 16, 17
	auxSecure, auxRandom, auxFile, auxVDSO                                = 23, 25, 31, 33
)

func (t *thread) start(program, loader *executable, name string, argv, env []string) {
	features := uint64(0x178bfbff) // those of cpuid that every amd64 has
	if t.k.Processor.Fixed {
		features = uint64(cpuid(leaf{1, 0})[edx])
	}
	bias, base := t.load(program, programAt), uint64(0)
	entry, first := bias+program.header.Entry, program.segments[0]
	t.regs.Rip = entry
	if loader != program {
		base = t.load(loader, 0)
		t.regs.Rip = base + loader.header.Entry
	}
	t.growStack(region{from: stackTop, to: stackTop, prot: program.stackProt, name: stackName})
	t.fillStack(name, argv, env, []uint64{
		auxVDSO, vdsoAt,
		auxHeaders, bias + first.Vaddr - first.Off + program.header.Phoff,
		auxHeaderSize, tracee.SegmentSize,
		auxHeaderCount, uint64(program.header.Phnum),
		auxPage, page,
		auxBase, base,
		auxEntry, entry,
		auxUID, uint64(t.p.uids.real),
		auxEUID, uint64(t.p.uids.effective),
		auxGID, uint64(t.p.gids.real),
		auxEGID, uint64(t.p.gids.effective),
		auxFeatures, features,
		auxTicks, 100,
		auxSecure, uint64(oneIf(t.p.hasOtherIDs())),
	})
}

// load maps the segments of a file, near an address if they can move, and returns by how much they are shifted.
func (t *thread) load(x *executable, hint uint64) (bias uint64) {
	if last := x.segments[len(x.segments)-1]; x.header.Type == uint16(elf.ET_DYN) {
		bias = t.p.space.choose(hint&^(max(last.Align, page)-1), roundUp(last.Vaddr+last.Memsz), 0)
	}
	for _, s := range x.segments {
		from := roundDown(bias + s.Vaddr)
		data := bias + s.Vaddr + s.Filesz
		end := roundUp(bias + s.Vaddr + s.Memsz)
		if s.Filesz > 0 {
			t.place(region{
				from: from, to: roundUp(data), prot: protOf(s), name: x.path, file: x.file, off: roundDown(s.Off),
			})
			from = roundUp(data)
			if s.Memsz > s.Filesz && protOf(s)&unix.PROT_WRITE != 0 {
				t.write(data, make([]byte, from-data)) // the rest of the page belongs to the bss
			}
		}
		if from < end {
			t.place(region{from: from, to: end, prot: protOf(s)})
		}
	}
	return bias
}

// fillStack writes the strings, and below them argc, argv, envp and the auxiliary vector, as the ABI of amd64 has it.
func (t *thread) fillStack(name string, argv, env []string, auxiliary []uint64) {
	random := [2]uint64{hooks.Runtime.Random(), hooks.Runtime.Random()}
	all := slices.Concat([]string{string(bytesOf(&random)), "x86_64"}, argv, env, []string{name})
	texts := strings.Join(all, "\x00") + "\x00"
	at := []uint64{stackTop - 8 - uint64(len(texts))}
	for i, s := range all {
		at = append(at, at[i]+uint64(len(s))+1)
	}
	firstArg := 2
	firstVar := 2 + len(argv)
	last := len(all) - 1
	words := sliceBytes(slices.Concat(
		[]uint64{uint64(len(argv))},
		at[firstArg:firstVar], []uint64{0},
		at[firstVar:last], []uint64{0},
		auxiliary, []uint64{auxRandom, at[0], auxPlatform, at[1], auxFile, at[last], 0, 0},
	))
	p := t.p
	p.arguments = vector{at[firstArg], at[firstVar] - at[firstArg]}
	p.environment = vector{at[firstVar], at[last] - at[firstVar]}
	p.stack = (at[0] - uint64(len(words))) &^ 15
	t.regs.Rsp = p.stack
	t.write(at[0], []byte(texts))
	t.write(p.stack, words)
}
