//go:build linux && amd64

package tracer_test

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"

	"distsim/faults"
	simrun "distsim/internal/run"
	"distsim/sim"
	"distsim/sim/guest"
)

// descendants are the real processes below one, each before its children.
func descendants(pid int) (all []int) {
	files, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/children", pid))
	for _, file := range files {
		text, _ := os.ReadFile(file)
		for word := range strings.FieldsSeq(string(text)) {
			child, _ := strconv.Atoi(word)
			all = append(append(all, child), descendants(child)...)
		}
	}
	return all
}

// onlyProcess is that of the test's only program.
func onlyProcess(t *testing.T) int {
	all := descendants(os.Getpid())
	if len(all) != 2 {
		t.Fatalf("the test has the processes %v, want a tracer and its child", all)
	}
	return all[1]
}

func TestOnlyTheProgramStaysPinnedBetweenSteps(t *testing.T) {
	run(t, 1, probe(t).Node("await_sigterm"))
	program := onlyProcess(t)
	tracer := descendants(os.Getpid())[0]
	var own, ofTracer, ofProgram unix.CPUSet
	must(t, unix.SchedGetaffinity(0, &own), unix.SchedGetaffinity(tracer, &ofTracer), unix.SchedGetaffinity(program, &ofProgram))
	if ofTracer != own {
		t.Errorf("the tracer may use %d processors, want all %d", ofTracer.Count(), own.Count())
	}
	if ofProgram.Count() != 1 { // it has computed for less than a tick
		t.Errorf("the program may use %d processors, want 1", ofProgram.Count())
	}
}

func TestProgramReachesNoRealSocketOrFile(t *testing.T) {
	p, mounted, hidden := probe(t), t.TempDir(), t.TempDir()
	t.Chdir(mounted)
	tcp, tcpErr := net.Listen("tcp", "127.0.0.1:0")
	local, localErr := net.Listen("unix", "socket")
	leaked, leakErr := unix.Open(hidden, unix.O_RDONLY, 0) // without O_CLOEXEC
	high, dupErr := unix.FcntlInt(uintptr(leaked), unix.F_DUPFD, 20)
	must(t, tcpErr, localErr, leakErr, dupErr, os.WriteFile("file", []byte("text"), 0o666), os.Symlink(hidden, "outside"))
	defer func() { must(t, tcp.Close(), local.Close(), unix.Close(leaked), unix.Close(high)) }()

	p.Mounts = []string{mounted}
	if out := output(t, run(t, 1, p.Node("reach_out", mounted, hidden, fmt.Sprint(tcp.Addr().(*net.TCPAddr).Port)))); out != "text" {
		t.Errorf("it should only read the file, but prints:\n%s", out)
	}
	text, _ := os.ReadFile("file")
	if entries, _ := os.ReadDir("."); len(entries) != 3 || string(text) != "text" {
		t.Errorf("the real folder now has %v, and its file %q", entries, text)
	}
	var open []string
	links, _ := filepath.Glob(fmt.Sprintf("/proc/%d/fd/*", onlyProcess(t)))
	for _, link := range links {
		if target, _ := os.Readlink(link); !strings.HasPrefix(target, "/memfd:distsim-s") {
			open = append(open, filepath.Base(target))
		}
	}
	if !slices.Equal(open, []string{"file"}) {
		t.Errorf("beside the stub and the shared memory, the real process has %q open, want only the mapped file", open)
	}
}

func TestSharedMemoryIsFreed(t *testing.T) {
	output(t, run(t, 1, probe(t).Node("churn")))
	var st unix.Stat_t
	if must(t, unix.Stat(fmt.Sprintf("/proc/%d/fd/0", onlyProcess(t)), &st)); st.Blocks*512 > 4<<20 {
		t.Errorf("%d bytes are left of the 16 MiB that were unmapped", st.Blocks*512)
	}
}

func TestKillFromOutsideIsNoVerdict(t *testing.T) {
	node := probe(t).Node("family")
	system := simrun.System{Chaos: 5 * time.Second, Build: func(s *simrun.Setup) {
		s.World.AddServer(node)
		s.World.At(sim.Time(time.Second/2), func(*sim.World) { must(t, unix.Kill(descendants(os.Getpid())[1], unix.SIGKILL)) })
	}}
	_, err := system.Run(faults.Plan{Version: faults.Version, Seed: 1}, simrun.Options{})
	if err == nil || !strings.Contains(err.Error(), "no verdict") || !strings.Contains(err.Error(), "ended from outside") {
		t.Errorf("got the error %v, want one about the machine", err)
	}
	if left := descendants(os.Getpid()); len(left) > 0 {
		t.Errorf("the processes %v are left", left)
	}
}

// roleEnv makes this executable a simulator that runs its arguments as a client. It holds the number of a system
// call that the machine refuses.
const roleEnv = "TRACER_TEST_REFUSED"

// playRole prints one line, and keeps the program alive until its standard input ends.
func playRole(refused string) {
	defer func() {
		if err, ok := recover().(error); ok {
			fmt.Println("unsupported:", errors.Is(err, errors.ErrUnsupported), err)
		}
	}()
	number, _ := strconv.Atoi(refused)
	code := []unix.SockFilter{
		{Code: unix.BPF_LD | unix.BPF_W | unix.BPF_ABS}, {Code: unix.BPF_JMP | unix.BPF_JEQ, K: uint32(number), Jf: 1},
		{Code: unix.BPF_RET, K: unix.SECCOMP_RET_ERRNO | uint32(unix.EPERM)}, {Code: unix.BPF_RET, K: unix.SECCOMP_RET_ALLOW},
	}
	runtime.LockOSThread()
	_ = unix.Prctl(unix.PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) // or the next call fails
	filter := &unix.SockFprog{Len: uint16(len(code)), Filter: &code[0]}
	if _, _, e := unix.Syscall(unix.SYS_SECCOMP, unix.SECCOMP_SET_MODE_FILTER, unix.SECCOMP_FILTER_FLAG_TSYNC, uintptr(unsafe.Pointer(filter))); e != 0 {
		panic(e)
	}
	w := sim.New(sim.Config{Seed: 1, Records: true})
	defer w.Close()
	w.AddClient(guest.Installed(os.Args[1]).Node(os.Args[2:]...))
	w.RunClients(sim.Time(10 * time.Second))
	fmt.Println(w.Hash())
	_, _ = io.ReadAll(os.Stdin)
}

func simulator(t *testing.T, refused int, function string) *exec.Cmd {
	cmd := exec.Command("/proc/self/exe", compile(t), function)
	cmd.Env = append(os.Environ(), fmt.Sprint(roleEnv, "=", refused))
	return cmd
}

func TestNeitherRootNorPersonalityIsNeeded(t *testing.T) {
	cmd := simulator(t, unix.SYS_PERSONALITY, "addresses")
	if os.Getuid() == 0 {
		const nobody = 65534
		must(t, os.Chmod(built, 0o755))
		cmd.Dir, cmd.SysProcAttr = built, &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: nobody, Gid: nobody}}
	}
	out, err := cmd.CombinedOutput()
	if want := fmt.Sprintln(run(t, 1, probe(t).Node("addresses")).Hash()); err != nil || string(out) != want {
		t.Errorf("got %q and the error %v, want the hash %s", out, err, want)
	}
}

func TestRefusedCallIsNamedBeforeTheFirstRun(t *testing.T) {
	for name, number := range map[string]int{
		"ptrace": unix.SYS_PTRACE, "process_vm_readv": unix.SYS_PROCESS_VM_READV, "process_vm_writev": unix.SYS_PROCESS_VM_WRITEV, "memfd_create": unix.SYS_MEMFD_CREATE,
	} {
		out, _ := simulator(t, number, "identity").CombinedOutput()
		if !regexp.MustCompile(`^unsupported: true .*` + name + `: operation not permitted.*--cap-add.*\n$`).Match(out) {
			t.Errorf("without %s: %s", name, out)
		}
	}
}

func TestNoProcessOutlivesAKilledTest(t *testing.T) {
	cmd := simulator(t, unix.SYS_PERSONALITY, "family")
	_, inErr := cmd.StdinPipe()
	out, outErr := cmd.StdoutPipe()
	must(t, inErr, outErr, cmd.Start())
	line, _ := bufio.NewReader(out).ReadString('\n')
	var ends []unix.PollFd
	for _, pid := range descendants(cmd.Process.Pid) {
		fd, err := unix.PidfdOpen(pid, 0)
		must(t, err)
		defer unix.Close(fd)
		ends = append(ends, unix.PollFd{Fd: int32(fd), Events: unix.POLLIN})
	}
	if must(t, cmd.Process.Kill()); cmd.Wait() == nil || len(ends) != 3 {
		t.Fatalf("the simulator printed %q and had %d processes, want a tracer with two", line, len(ends))
	}
	for i := range ends {
		n, err := 0, error(unix.EINTR)
		for err == unix.EINTR {
			n, err = unix.Poll(ends[i:i+1], 60_000)
		}
		if n != 1 {
			t.Errorf("process %d of 3 is still there: %v", i+1, err)
		}
	}
}
