//go:build linux && amd64 && !distsim_guest

package tracee

import (
	"debug/elf"
	"fmt"
	"math"
	"os"
	"slices"
	"strconv"
	"syscall"

	"golang.org/x/sys/unix"
)

// The stub is the only executable that the real system ever starts for a native node. At a fixed address it has
// the code with which the tracer makes real system calls in a process, room for their arguments, and the vDSO.
const (
	PageSize = 4096

	StubAt     = 0x6000_0000_0000
	StubCode   = StubAt + 0x100
	StubCPUID  = StubAt + 0x180 // that instruction and hlt, for a probe
	stubFilter = StubAt + 0x200
	VDSOAt     = StubAt + PageSize
	StubData   = StubAt + 2*PageSize
	PageAt     = StubAt + 3*PageSize // the start of the shared memory
)

// The descriptors of a real process. Through ReadOnlyFD, mprotect cannot make the shared memory writable. The last is
// the one file that it may have opened.
const SharedFD, stubFD, ReadOnlyFD, openedFD = 0, 1, 2, 3

const readWrite = unix.PROT_READ | unix.PROT_WRITE

// stubText makes the call that the registers describe, and then one that stops with its result as the first argument.
const stubText = "" +
	"\x0f\x05" + // syscall
	"\x48\x89\xc7" + // mov rdi, rax
	"\xb8\x27\x00\x00\x00" + // mov eax, SYS_getpid
	"\x0f\x05" + // syscall
	"\xf4" // hlt

// refusedByContainers are calls that programs try, and that Docker's default profile fails. An error of another filter
// takes precedence over a stop for the tracer, so the run would differ in a container. A SIGSYS takes precedence over both.
var refusedByContainers = [...]uint32{
	unix.SYS_CLONE3, unix.SYS_IO_URING_SETUP, unix.SYS_PERSONALITY, unix.SYS_UNSHARE, unix.SYS_SETNS, unix.SYS_KCMP,
	unix.SYS_MBIND, unix.SYS_GET_MEMPOLICY, unix.SYS_SET_MEMPOLICY, unix.SYS_MOVE_PAGES, unix.SYS_MIGRATE_PAGES,
	unix.SYS_CHROOT, unix.SYS_MOUNT, unix.SYS_SETHOSTNAME, unix.SYS_CLOCK_SETTIME, unix.SYS_SETTIMEOFDAY,
	unix.SYS_ADD_KEY, unix.SYS_KEYCTL, unix.SYS_PERF_EVENT_OPEN, unix.SYS_BPF, unix.SYS_USERFAULTFD,
	unix.SYS_SYSLOG, unix.SYS_SYSFS, unix.SYS_PROCESS_MADVISE,
}

// Filter lets the program change the protection of its memory, and the stub manage memory, threads and signals, and
// open files for reading. All else stops for the tracer. So no real process can have a socket, or write to a real file.
func Filter() []unix.SockFilter {
	const number, arch, ipLow, ipHigh, second, third = 0, 4, 8, 12, 24, 32 // in struct seccomp_data
	type code = []unix.SockFilter
	result := func(k uint32) code { return code{{Code: unix.BPF_RET | unix.BPF_K, K: k}} }
	when := func(field, value uint32, then ...code) code {
		body := slices.Concat(then...)
		test := code{
			{Code: unix.BPF_LD | unix.BPF_W | unix.BPF_ABS, K: field},
			{Code: unix.BPF_JMP | unix.BPF_JEQ | unix.BPF_K, K: value, Jf: uint8(len(body))},
		}
		return append(test, body...)
	}
	answer := func(action uint32, calls ...uint32) (all code) {
		for _, call := range calls {
			all = append(all, when(number, call, result(action))...)
		}
		return all
	}
	allow := func(calls ...uint32) code { return answer(unix.SECCOMP_RET_ALLOW, calls...) }
	refuse := result(unix.SECCOMP_RET_ERRNO | uint32(unix.ENOSYS))
	return append(when(arch, unix.AUDIT_ARCH_X86_64,
		when(ipHigh, StubCode>>32, when(ipLow, (StubCode+2)&math.MaxUint32,
			allow(unix.SYS_ARCH_PRCTL, unix.SYS_MPROTECT, unix.SYS_SIGALTSTACK),
			allow(unix.SYS_MMAP, unix.SYS_MUNMAP, unix.SYS_MREMAP, unix.SYS_MADVISE, unix.SYS_CLOSE,
				unix.SYS_CLONE, unix.SYS_EXIT, unix.SYS_RT_SIGACTION, unix.SYS_SETITIMER),
			when(second, unix.O_RDONLY, allow(unix.SYS_OPEN)),
			refuse)),
		allow(unix.SYS_MPROTECT, unix.SYS_ARCH_PRCTL, unix.SYS_SIGALTSTACK),
		when(third, unix.MADV_DONTNEED, allow(unix.SYS_MADVISE)),
		answer(unix.SECCOMP_RET_TRAP, refusedByContainers[:]...),
		result(unix.SECCOMP_RET_TRACE)), refuse...)
}

// The sizes of an ELF file's header, and of that of a segment.
const HeaderSize, SegmentSize = 64, 56

// PutHeaders begins an ELF file.
func PutHeaders(image []byte, kind elf.Type, entry uint64, segments ...elf.Prog64) {
	copy(image, BytesOf(&elf.Header64{
		Ident: [16]byte{0x7f, 'E', 'L', 'F', 2, 1, 1}, Type: uint16(kind), Machine: uint16(elf.EM_X86_64), Version: 1,
		Entry: entry, Phoff: HeaderSize, Ehsize: HeaderSize, Phentsize: SegmentSize, Phnum: uint16(len(segments)),
	}))
	copy(image[HeaderSize:], SliceBytes(segments))
}

func stubImage(vdso []byte) []byte {
	const text, data = uint32(elf.PF_R | elf.PF_X), uint32(elf.PF_R | elf.PF_W)
	image, code := make([]byte, PageAt-StubAt), Filter()
	PutHeaders(image, elf.ET_EXEC, StubCode,
		elf.Prog64{
			Type: uint32(elf.PT_LOAD), Flags: text, Vaddr: StubAt, Filesz: 2 * PageSize, Memsz: 2 * PageSize, Align: PageSize,
		},
		elf.Prog64{
			Type: uint32(elf.PT_LOAD), Flags: data, Off: 2 * PageSize,
			Vaddr: StubData, Filesz: PageSize, Memsz: PageSize, Align: PageSize,
		},
		elf.Prog64{Type: uint32(elf.PT_GNU_STACK), Flags: data})
	copy(image[StubCode-StubAt:], stubText)
	copy(image[StubCPUID-StubAt:], "\x0f\xa2\xf4")
	program := [2]uint64{uint64(len(code)), stubFilter + 16} // a struct sock_fprog, which the code follows
	copy(image[stubFilter-StubAt:], append(BytesOf(&program), SliceBytes(code)...))
	copy(image[VDSOAt-StubAt:], vdso)
	return image
}

func (m *Machine) makeStub(vdso []byte) {
	fd, err := unix.MemfdCreate("distsim-stub", unix.MFD_CLOEXEC|unix.MFD_EXEC)
	if err == unix.EINVAL { // before Linux 6.3
		fd, err = unix.MemfdCreate("distsim-stub", unix.MFD_CLOEXEC)
	}
	m.must("memfd_create", err)
	_, err = unix.Write(fd, stubImage(vdso))
	m.must("write", err)
	m.executable = fd
	inherited, _ := os.ReadDir("/proc/self/fd") // the mailbox, and whatever the simulator's parent has left open
	for _, e := range inherited {
		if fd, _ := strconv.Atoi(e.Name()); fd > unix.Stderr {
			unix.CloseOnExec(fd)
		}
	}
}

func descriptorPath(fd int) string { return "/proc/self/fd/" + strconv.Itoa(fd) }

func (m *Machine) spawn(id ID) *thread {
	child, err := syscall.ForkExec(descriptorPath(stubFD), []string{"distsim-native"}, &syscall.ProcAttr{
		Files: []uintptr{
			SharedFD: uintptr(m.shared.fd), stubFD: uintptr(m.executable), ReadOnlyFD: uintptr(m.shared.readOnly),
		},
		Sys: &syscall.SysProcAttr{Ptrace: true, Pdeathsig: syscall.SIGKILL},
	})
	m.must("starting a process under ptrace", err)
	t := m.addThread(&process{}, id, child)
	t.wait()
	const options = unix.PTRACE_O_TRACESECCOMP | unix.PTRACE_O_TRACECLONE |
		unix.PTRACE_O_TRACEFORK | unix.PTRACE_O_EXITKILL
	t.ptrace(unix.PTRACE_SETOPTIONS, 0, options)
	transfer(t, unix.PTRACE_SETSIGMASK, 8, new(uint64))
	t.getRegs(&t.regs)
	for _, a := range [...]args{
		{unix.PR_SET_NO_NEW_PRIVS, 1},
		{unix.PR_SET_TSC, unix.PR_TSC_SIGSEGV},
		{unix.PR_SET_SECCOMP, unix.SECCOMP_MODE_FILTER, stubFilter},
	} {
		r := t.registersFor(unix.SYS_PRCTL, a)
		t.setRegs(&r)
		t.proceed(unix.PTRACE_SINGLESTEP, 0)
		t.getRegs(&r)
		m.must(fmt.Sprint("prctl ", a[0]), syscall.Errno(-r.Rax))
	}
	return t
}
