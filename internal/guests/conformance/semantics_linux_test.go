package conformance

import (
	"fmt"
	"io"
	"net"
	"os"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"distsim/faults"
	"distsim/internal/dev/semanticstest"
	"distsim/internal/run"
	"distsim/internal/semantics"
	"distsim/sim"
)

func init() {
	roles["sink"] = sinkRole
	roles["linger"] = lingerRole
	roles["short write"] = shortWriteRole
	roles["unix ids"] = func() { fmt.Println(unix.Getpid(), unix.Getppid(), unix.Umask(0o77), syscall.Umask(0)) }
	roles["pid"] = func() { fmt.Println(os.Getpid(), syscall.Kill(100, 0) == nil) }
	roles["rebind"] = rebindRole
	roles["small buffers"] = smallBuffersRole
	roles["size limit"] = sizeLimitRole
	roles["misaligned"] = misalignedRole
	roles["half closed"] = halfClosedRole
	roles["remove pages"] = removePagesRole
	roles["touch pipe"] = touchPipeRole
	roles["tmpfile"] = func() { fmt.Println(errorOf(unix.Open("/tmp", unix.O_TMPFILE|unix.O_RDWR, 0o600))) }
	roles["getpgid"] = func() { fmt.Println(errorOf(unix.Getpgid(os.Getpid() + 1))) }
	roles["inotify"] = func() { fmt.Println(errorOf(unix.InotifyInit1(0))) }
	diskCommands["unix.Sync"] = func(_, _ string) error { unix.Sync(); return nil }
	diskCommands["unix.Exit"] = func(_, _ string) error { unix.Exit(0); return nil }
}

// logUnder runs a world for a minute, with the semantics and the faults of a plan. It joins the lines of output by "; ".
func logUnder(t *testing.T, version int, build func(*sim.World), entries ...faults.Entry) string {
	t.Helper()
	system := run.System{Chaos: time.Minute, Build: func(s *run.Setup) {
		build(s.World)
		s.World.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(time.Minute) }))
	}}
	return logOf(t, &system, version, entries...)
}

func logOf(t *testing.T, system *run.System, version int, entries ...faults.Entry) string {
	t.Helper()
	plan := faults.Plan{Version: faults.Version, Seed: 1, Semantics: version, Faults: append([]faults.Entry{}, entries...)}
	r, err := system.Run(plan, run.Options{Records: true})
	succeeds(t, err)
	var lines []string
	for _, record := range r.Trace.Records() {
		if record.Kind == sim.KindLog {
			lines = append(lines, record.Text)
		}
	}
	for _, f := range r.Findings {
		lines = append(lines, "FAIL "+f.Detail)
	}
	return strings.Join(lines, "; ")
}

// sinkRole begins to read each connection after five seconds.
func sinkRole() {
	l := must(net.Listen("tcp", ":7"))
	for {
		c := must(l.Accept())
		time.AfterFunc(5*time.Second, func() { io.Copy(io.Discard, c) })
	}
}

// dialSink returns a socket that blocks.
func dialSink() int {
	time.Sleep(time.Second)
	fd := must(syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0))
	succeed(syscall.Connect(fd, &syscall.SockaddrInet4{Addr: [4]byte{10, 0, 0, 1}, Port: 7}))
	return fd
}

func lingerRole() {
	for _, c := range []struct{ size, seconds int }{{1, 9}, {400_000, 9}, {400_000, 2}} {
		fd := dialSink()
		must(syscall.Write(fd, make([]byte, c.size)))
		succeed(syscall.SetsockoptLinger(fd, syscall.SOL_SOCKET, syscall.SO_LINGER, &syscall.Linger{Onoff: 1, Linger: int32(c.seconds)}))
		began := time.Now()
		succeed(syscall.Close(fd))
		fmt.Println(time.Since(began).Round(time.Second))
	}
}

func shortWriteRole() {
	const userTimeout = 18
	fd := dialSink()
	succeed(syscall.SetsockoptInt(fd, syscall.SOL_TCP, userTimeout, 1000))
	for range 3 {
		fmt.Println(errorOf(syscall.Write(fd, make([]byte, 1<<20))))
	}
}

func TestEndsOfConnectionsDependOnSemantics(t *testing.T) {
	for _, c := range []struct {
		role      string
		semantics int
		want      string
	}{
		{"linger", semantics.Linger.Since(), "0s; 5s; 2s"},
		{"linger", semantics.Linger.Before(), "0s; 0s; 0s"},
		{"short write", semantics.PendingErrors.Since(), "<nil>; connection timed out; broken pipe"},
		{"short write", semantics.PendingErrors.Before(), "<nil>; broken pipe; broken pipe"},
	} {
		got := logUnder(t, c.semantics, func(w *sim.World) {
			w.AddServer(actor.Node("sink"))
			w.AddClient(actor.Node(c.role))
		})
		wantSame(t, fmt.Sprint(c.role, " under semantics ", c.semantics), got, c.want)
	}
}

// The sync that fails leaves its pages in memory under this seed, as the first case shows.
func TestReadsThatBypassTheCacheSeeTheDisk(t *testing.T) {
	const setup = "write f; pages f o; fsync f; sleep 2s; pages f N; fsync f; "
	fails := faults.Entry{At: sim.Time(time.Second), For: 9 * time.Second, Fault: faults.SyncFail{PPM: 1_000_000, Storage: faults.Storage{Target: faults.On(sim.Server(1))}}}
	for _, c := range []struct {
		semantics    int
		script, want string
	}{
		{semantics.UncachedReads.Since(), "heads f", "NNN"},
		{semantics.UncachedReads.Since(), "direct f 0; direct f 4608; heads f", "o; o; NNN"},
		{semantics.UncachedReads.Since(), "put f D; direct f 0; direct f 4096", "D; o"},
		{semantics.UncachedReads.Since(), "evict f 0; heads f", "ooo"},
		{semantics.UncachedReads.Since(), "evict f 8000; heads f", "oNN"},
		{semantics.UncachedReads.Since(), "put f D; evict f 0; heads f", "Doo"},
		{semantics.UncachedReads.Before(), "direct f 0; evict f 0; heads f", "N; NNN"},
	} {
		got := logUnder(t, c.semantics, func(w *sim.World) { w.AddServer(diskShell.Node(setup + c.script)) }, fails)
		wantSame(t, fmt.Sprint(c.script, " under semantics ", c.semantics), got, "sync f: input/output error; "+c.want)
	}
}

func TestCallsThatPackageUnixMakesInAssembly(t *testing.T) {
	semanticstest.Sides(t, semantics.InfallibleCalls, "0 0 0 18", "100 1 18 63", outputOfRole(t, "unix ids"))
	for script, want := range map[string]string{
		"write f x; unix.Sync":            `"x"`,
		"write f x; unix.Exit; unix.Sync": "open f: no such file or directory",
	} {
		wantSame(t, script, afterCrashes(t, diskShell, 1, sim.LoseAll, script, "cat f"), want)
	}
}

func TestProcessIDsGoOnUntilAPowerLoss(t *testing.T) {
	var crashes []faults.Entry
	for i, model := range []sim.CrashModel{sim.KeepAll, sim.KeepAll, sim.LoseAll} {
		crash := faults.Crash{Target: faults.On(sim.Server(1)), Model: model}
		crashes = append(crashes, faults.Entry{At: sim.Time(i+1) * sim.Time(time.Second), For: time.Millisecond, Fault: crash})
	}
	const repeated = "100 true; 100 true; 100 true; 100 true"
	for _, c := range []struct {
		semantics int
		repeat    bool
		want      string
	}{
		{semantics.FreshPIDs.Since(), false, "100 true; 10100 false; 20100 false; 100 true"},
		{semantics.FreshPIDs.Since(), true, repeated},
		{semantics.FreshPIDs.Before(), false, repeated},
	} {
		p := actor
		p.RepeatPIDs = c.repeat
		got := logUnder(t, c.semantics, func(w *sim.World) { w.AddServer(p.Node("pid")) }, crashes...)
		wantSame(t, fmt.Sprint("semantics ", c.semantics, ", RepeatPIDs ", c.repeat), got, c.want)
	}
}

func TestCloseWritesARewrittenFileOut(t *testing.T) {
	const script = "write f old; write log 0; sync; write f new; append log 1; fsync log"
	for fs, want := range map[string]string{"ext4": `"new"`, "xfs": `"new"`, "posix": `"old"`} {
		system := run.System{Chaos: 2 * time.Second, FileSystems: []string{fs}, Build: func(s *run.Setup) {
			s.World.AddServer(diskShell.Node(script, "cat f"))
			s.World.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(2 * time.Second) }))
		}}
		crash := faults.Entry{At: sim.Time(time.Second), For: time.Millisecond, Fault: faults.Crash{Target: faults.On(sim.Server(1))}}
		wantSame(t, fs, logOf(t, &system, semantics.FileSystems.Since(), crash), want)
	}
}

// outputOfRole returns what a client prints under a version. The word "reported" replaces each report of an unsupported call.
func outputOfRole(t *testing.T, role string) func(version int) string {
	return func(version int) string {
		log := logUnder(t, version, func(w *sim.World) { w.AddClient(actor.Node(role)) })
		return unsupportedReport.ReplaceAllString(log, "reported")
	}
}

var unsupportedReport = regexp.MustCompile(`distsim: [^;]* is not supported in a guest[^;]*`)

// loopbackPair returns both ends of a connection to port 7, whose listener is closed.
func loopbackPair() (client, server *net.TCPConn) {
	l := must(net.Listen("tcp", "127.0.0.1:7"))
	defer l.Close()
	client = must(net.Dial("tcp", "127.0.0.1:7")).(*net.TCPConn)
	return client, must(l.Accept()).(*net.TCPConn)
}

func rebindRole() {
	client, server := loopbackPair()
	server.Close()
	readError(client)
	client.Close()
	fd := must(unix.Socket(unix.AF_INET, unix.SOCK_STREAM, 0))
	fmt.Println(unix.Bind(fd, &unix.SockaddrInet4{Port: 7}))
}

func smallBuffersRole() {
	client, server := loopbackPair()
	defer server.Close()
	succeed(client.SetWriteBuffer(4096))
	succeed(server.SetReadBuffer(4096))
	succeed(client.SetWriteDeadline(time.Now().Add(time.Second)))
	fmt.Println(cause(errorOf(client.Write(make([]byte, 100_000)))))
}

func halfClosedRole() {
	client, server := loopbackPair()
	client.Close()
	readError(server)
	fmt.Println(tcpState(server))
}

func sizeLimitRole() {
	succeed(unix.Setrlimit(unix.RLIMIT_FSIZE, &unix.Rlimit{Cur: 100, Max: 100}))
	fmt.Println(cause(os.WriteFile("/f", make([]byte, 101), 0o600)))
}

func misalignedRole() {
	fd := must(unix.Open("/f", unix.O_CREAT|unix.O_WRONLY|unix.O_DIRECT, 0o600))
	fmt.Println(errorOf(unix.Write(fd, []byte("x"))))
}

func removePagesRole() {
	pages := must(unix.Mmap(-1, 0, 1, readWrite, unix.MAP_SHARED|unix.MAP_ANON))
	fmt.Println(unix.Madvise(pages, unix.MADV_REMOVE))
}

func touchPipeRole() {
	var ends [2]int
	succeed(unix.Pipe(ends[:]))
	fmt.Println(unix.UtimesNanoAt(ends[0], "", nil, unix.AT_EMPTY_PATH))
}

func TestRulesOfSystemCalls(t *testing.T) {
	const ok, unsupported = "<nil>", "operation not supported"
	const established, closeWait = "1", "8"
	semanticstest.Sides(t, semantics.TimeWait, ok, "address already in use", outputOfRole(t, "rebind"))
	semanticstest.Sides(t, semantics.SmallBuffers, ok, "i/o timeout", outputOfRole(t, "small buffers"))
	semanticstest.Sides(t, semantics.TCPStates, established, closeWait, outputOfRole(t, "half closed"))
	semanticstest.Sides(t, semantics.ResourceLimits, ok, "file too large", outputOfRole(t, "size limit"))
	semanticstest.Sides(t, semantics.DirectAlignment, ok, "invalid argument", outputOfRole(t, "misaligned"))
	semanticstest.Sides(t, semantics.QuietTmpfile, "reported; "+unsupported, unsupported, outputOfRole(t, "tmpfile"))
	semanticstest.Sides(t, semantics.OtherProcesses, ok, "no such process", outputOfRole(t, "getpgid"))
	semanticstest.Sides(t, semantics.MadviseRemove, ok, "reported; "+unsupported, outputOfRole(t, "remove pages"))
	semanticstest.Sides(t, semantics.TouchDevices, "invalid argument", ok, outputOfRole(t, "touch pipe"))
	semanticstest.Sides(t, semantics.Inotify, "reported; function not implemented", ok, outputOfRole(t, "inotify"))
}

// Only a named file system writes a file out when it is closed after a rewrite.
func TestRuleFileSystems(t *testing.T) {
	system := run.System{Chaos: 2 * time.Second, FileSystems: []string{"ext4"}, Build: func(s *run.Setup) {
		s.World.AddServer(diskShell.Node("write f old; write log 0; sync; write f new; append log 1; fsync log", "cat f"))
		s.World.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(2 * time.Second) }))
	}}
	crash := faults.Entry{At: sim.Time(time.Second), For: time.Millisecond, Fault: faults.Crash{Target: faults.On(sim.Server(1))}}
	semanticstest.Sides(t, semantics.FileSystems, `"old"`, `"new"`, func(version int) string { return logOf(t, &system, version, crash) })
}
