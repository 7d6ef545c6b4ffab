package conformance

import (
	"fmt"
	"io"
	"net"
	"os"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"distsim/faults"
	"distsim/sim"
	"distsim/sim/run"
)

func init() {
	roles["sink"] = sinkRole
	roles["linger"] = lingerRole
	roles["short write"] = shortWriteRole
	roles["unix ids"] = func() { fmt.Println(unix.Getpid(), unix.Getppid(), unix.Umask(0o77), syscall.Umask(0)) }
	roles["pid"] = func() { fmt.Println(os.Getpid(), syscall.Kill(100, 0) == nil) }
	diskCommands["unix.Sync"] = func(_, _ string) error { unix.Sync(); return nil }
	diskCommands["unix.Exit"] = func(_, _ string) error { unix.Exit(0); return nil }
}

// logUnder runs a world for a minute, with the semantics and the faults of a plan. It joins the lines of output by "; ".
func logUnder(t *testing.T, semantics int, build func(*sim.World), entries ...faults.Entry) string {
	t.Helper()
	system := run.System{Chaos: time.Minute, Build: func(s *run.Setup) {
		build(s.World)
		s.World.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(time.Minute) }))
	}}
	return logOf(t, &system, semantics, entries...)
}

func logOf(t *testing.T, system *run.System, semantics int, entries ...faults.Entry) string {
	t.Helper()
	plan := faults.Plan{Version: faults.Version, Seed: 1, Semantics: semantics, Faults: append([]faults.Entry{}, entries...)}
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
		{"linger", 3, "0s; 5s; 2s"},
		{"linger", 2, "0s; 0s; 0s"},
		{"short write", 3, "<nil>; connection timed out; broken pipe"},
		{"short write", 2, "<nil>; broken pipe; broken pipe"},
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
		{3, "heads f", "NNN"},
		{3, "direct f 0; direct f 4608; heads f", "o; o; NNN"},
		{3, "put f D; direct f 0; direct f 4096", "D; o"},
		{3, "evict f 0; heads f", "ooo"},
		{3, "evict f 8000; heads f", "oNN"},
		{3, "put f D; evict f 0; heads f", "Doo"},
		{2, "direct f 0; evict f 0; heads f", "N; NNN"},
	} {
		got := logUnder(t, c.semantics, func(w *sim.World) { w.AddServer(diskShell.Node(setup + c.script)) }, fails)
		wantSame(t, fmt.Sprint(c.script, " under semantics ", c.semantics), got, "sync f: input/output error; "+c.want)
	}
}

func TestCallsThatPackageUnixMakesInAssembly(t *testing.T) {
	for semantics, want := range map[int]string{2: "0 0 0 18", 3: "100 1 18 63"} {
		got := logUnder(t, semantics, func(w *sim.World) { w.AddClient(actor.Node("unix ids")) })
		wantSame(t, fmt.Sprint("semantics ", semantics), got, want)
	}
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
	}{{3, false, "100 true; 10100 false; 20100 false; 100 true"}, {3, true, repeated}, {2, false, repeated}} {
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
		wantSame(t, fs, logOf(t, &system, 3, crash), want)
	}
}
