package conformance

import (
	"fmt"
	"os"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"distsim/sim"
	"distsim/sim/guest"
)

// The tests of crashes and disk faults run only in a guest. They are here to share its executable.

// diskShell runs the commands in the argument that has the number of its incarnation. It prints what they read,
// and their errors.
var diskShell = guest.Func(func() {
	_, incarnation, _ := strings.Cut(os.Getenv("DISTSIM_NODE"), "r")
	k, _ := strconv.Atoi(incarnation)
	for command := range strings.SplitSeq(os.Args[max(k, 1)], "; ") {
		words := append(strings.Fields(command), "", "")
		if err := diskCommands[words[0]](words[1], words[2]); err != nil {
			fmt.Println(err)
		}
	}
})

var diskCommands = map[string]func(a, b string) error{
	"mkdir":     func(path, _ string) error { return os.Mkdir(path, 0o755) },
	"mv":        os.Rename,
	"ln":        os.Link,
	"rm":        func(path, _ string) error { return os.Remove(path) },
	"write":     func(path, text string) error { return os.WriteFile(path, []byte(text), 0o644) },
	"put":       withFile(os.O_WRONLY, func(f *os.File, text string) error { return errorOf(f.WriteString(text)) }),
	"append":    withFile(os.O_WRONLY|os.O_APPEND, func(f *os.File, text string) error { return errorOf(f.WriteString(text)) }),
	"dsync":     withFile(os.O_WRONLY|syscall.O_DSYNC, func(f *os.File, text string) error { return errorOf(f.WriteString(text)) }),
	"far":       withFile(os.O_WRONLY, func(f *os.File, text string) error { return errorOf(f.WriteAt([]byte(text), 1<<40)) }),
	"fsync":     withFile(os.O_RDONLY, func(f *os.File, _ string) error { return f.Sync() }),
	"osync":     withFile(os.O_WRONLY|os.O_SYNC, func(f *os.File, text string) error { return errorOf(f.WriteString(text)) }),
	"fdatasync": withFile(os.O_RDONLY, func(f *os.File, _ string) error { return syscall.Fdatasync(int(f.Fd())) }),
	"syncrange": withFile(os.O_RDWR, func(f *os.File, _ string) error { return syscall.SyncFileRange(int(f.Fd()), 0, 0, 7) }),
	"syncfs": withFile(os.O_RDONLY, func(f *os.File, _ string) error {
		return errorOf(raw(map[string]uintptr{"amd64": 306, "arm64": 267}[runtime.GOARCH], f.Fd()))
	}),
	"sync": func(_, _ string) error { syscall.Sync(); return nil },
	"map": withFile(os.O_RDWR, func(f *os.File, size string) error {
		succeed(f.Truncate(int64(number(size))))
		mapped = value(syscall.Mmap(int(f.Fd()), 0, number(size), readWrite, syscall.MAP_SHARED))
		return nil
	}),
	"fill":     withFile(os.O_WRONLY, writeSome),
	"grow":     withFile(os.O_WRONLY|os.O_APPEND, writeSome),
	"at":       withFile(os.O_WRONLY, func(f *os.File, off string) error { return errorOf(f.WriteAt([]byte("x"), int64(number(off)))) }),
	"resize":   func(path, size string) error { return os.Truncate(path, int64(number(size))) },
	"allocate": withFile(os.O_WRONLY, func(f *os.File, size string) error { return syscall.Fallocate(int(f.Fd()), 0, 0, int64(number(size))) }),
	"size":     func(path, _ string) error { return errorOf(fmt.Println(sizeOf(path))) },
	"free": func(_, _ string) error {
		var st syscall.Statfs_t
		succeed(syscall.Statfs("/", &st))
		return errorOf(fmt.Println(st.Bavail > 0))
	},
	"paint": func(text, _ string) error { copy(mapped, strings.Repeat(text, len(mapped))); return nil },
	"count": func(path, text string) error { return errorOf(fmt.Println(strings.Count(contentOf(path), text))) },
	"poke":  func(off, text string) error { copy(mapped[number(off):], text); return nil },
	"pages": withFile(os.O_WRONLY, func(f *os.File, text string) error { return errorOf(f.WriteString(strings.Repeat(text, 3*4096))) }),
	"heads": withFile(os.O_RDONLY, func(f *os.File, _ string) error {
		b := value(os.ReadFile(f.Name()))
		return errorOf(fmt.Printf("%c%c%c\n", b[0], b[4096], b[8192]))
	}),
	"reserve": withFile(os.O_WRONLY, func(f *os.File, _ string) error {
		return syscall.Fallocate(int(f.Fd()), 1, 0, 64<<20)
	}),
	"store": withFile(os.O_RDWR, func(f *os.File, text string) error {
		copy(value(syscall.Mmap(int(f.Fd()), 0, len(text), readWrite, syscall.MAP_SHARED)), text)
		return nil
	}),
	"cat": withFile(os.O_RDONLY, func(f *os.File, _ string) error { return show(os.ReadFile(f.Name())) }),
	"direct": withFile(os.O_RDONLY|syscall.O_DIRECT, func(f *os.File, off string) error {
		b := make([]byte, 512)
		value(syscall.Pread(int(f.Fd()), b, int64(number(off))))
		return errorOf(fmt.Printf("%c\n", b[0]))
	}),
	"evict": withFile(os.O_RDONLY, func(f *os.File, size string) error {
		const dontNeed = 4
		return errorOf(raw(syscall.SYS_FADVISE64, f.Fd(), 0, uintptr(number(size)), dontNeed))
	}),
	"stamp": func(path, _ string) error {
		succeed(os.Chmod(path, 0o600))
		return os.Chtimes(path, time.Time{}, time.Unix(7, 0))
	},
	"stat": withFile(os.O_RDONLY, func(f *os.File, _ string) error {
		info := value(f.Stat())
		return errorOf(fmt.Println(info.Mode(), info.Size(), info.ModTime().Unix()))
	}),
	"panic": func(_, _ string) error { panic("on purpose") },
	"fatal": func(_, _ string) error { new(sync.Mutex).Unlock(); return nil },
	"sleep": func(d, _ string) error { time.Sleep(value(time.ParseDuration(d))); return nil },
	"say":   func(text, _ string) error { return errorOf(fmt.Println(text)) },
	"later": func(text, _ string) error { time.AfterFunc(time.Second, func() { fmt.Println(text) }); return nil },
}

// writeSome writes so many bytes, and prints how many if that fails.
func writeSome(f *os.File, size string) error {
	n, err := f.WriteString(strings.Repeat("x", number(size)))
	if err != nil {
		fmt.Println(n)
	}
	return err
}

// mapped is the memory of the command "map".
var mapped []byte

func number(text string) int { return value(strconv.Atoi(text)) }

// raw makes a system call by its number.
//
//go:uintptrescapes
func raw(trap uintptr, args ...uintptr) (int, error) {
	var a [6]uintptr
	copy(a[:], args)
	n, _, e := syscall.Syscall6(trap, a[0], a[1], a[2], a[3], a[4], a[5])
	if e != 0 {
		return -1, e
	}
	return int(n), nil
}

func withFile(flags int, use func(*os.File, string) error) func(path, arg string) error {
	return func(path, arg string) error {
		f, err := os.OpenFile(path, flags, 0)
		if err != nil {
			return err
		}
		defer f.Close()
		return use(f, arg)
	}
}

func show(b []byte, err error) error {
	if err == nil {
		fmt.Printf("%q\n", b)
	}
	return err
}

// A machine is a world with one server.
type machine struct {
	*sim.World
	t    *testing.T
	id   sim.NodeID
	seen int // bytes of output
}

func newMachine(t *testing.T, seed uint64, p guest.Program, args ...string) *machine {
	w := sim.New(sim.Config{Seed: seed, Records: true, Disk: sim.DiskConfig{Sync: sim.Uniform(time.Millisecond, 2*time.Millisecond)}})
	t.Cleanup(w.Close)
	return &machine{World: w, t: t, id: w.AddServer(p.Node(args...))}
}

// run lets ten seconds pass, and returns the new lines of output, joined by "; ".
func (m *machine) run() string {
	m.t.Helper()
	m.RunUntil(m.Now() + sim.Time(10*time.Second))
	if v := m.Violations(); len(v) > 0 {
		m.t.Fatal(v)
	}
	out := output(m.World)[m.seen:]
	m.seen += len(out)
	return strings.ReplaceAll(strings.TrimSpace(out), "\n", "; ")
}

func (m *machine) reboot(model sim.CrashModel) string {
	m.t.Helper()
	m.Crash(m.id, model)
	m.Restart(m.id)
	return m.run()
}

func shell(strict bool) guest.Program {
	p := diskShell
	p.StrictDirs = strict
	return p
}

func TestWhatAPowerLossKeeps(t *testing.T) {
	const missing = "open d/f: no such file or directory"
	const setup = "mkdir d; fsync /; write d/f old; fsync d/f; fsync d; "
	for _, c := range []struct{ name, script, plain, strict string }{
		{"the safe replacement", setup + "write d/t new; fsync d/t; mv d/t d/f; fsync d", `"new"`, `"new"`},
		{"no sync of the file", setup + "write d/t new; mv d/t d/f; fsync d", `""`, `""`},
		{"no sync of the directory", setup + "write d/t new; fsync d/t; mv d/t d/f", `"old"`, `"old"`},
		{"a sync of another directory", setup + "write d/t new; fsync d/t; mv d/t d/f; fsync /", `"new"`, `"old"`},
		{"a sync of the file after its rename", setup + "write d/t new; mv d/t d/f; fsync d/f", `"new"`, `"old"`},
		{"no sync of the parent", "mkdir d; write d/f new; fsync d/f; fsync d", `"new"`, missing},
		{"a renamed directory", "mkdir t; write t/f new; fsync t/f; fsync t; mv t d; fsync /", `"new"`, `"new"`},
		{"a hard link", setup + "ln d/f g; put g new; fsync g", `"new"`, `"new"`},
		{"O_DSYNC", setup + "dsync d/f new", `"new"`, `"new"`},
		{"a mapping", setup + "store d/f new; fsync d/f", `"new"`, `"new"`},
		{"sync_file_range", setup + "put d/f new; syncrange d/f", `"old"`, `"old"`},
		{"a mapping and sync", setup + "map d/f 3; poke 0 new; sync", `"new"`, `"new"`},
		{"a mapping and syncfs", setup + "map d/f 3; poke 0 new; syncfs d", `"new"`, `"new"`},
		{"a mapping without a sync", setup + "store d/f new", `"old"`, `"old"`},
	} {
		for i, want := range []string{c.plain, c.strict} {
			m := newMachine(t, 1, shell(i == 1), c.script, "cat d/f")
			wantSame(t, fmt.Sprintf("%s, StrictDirs %v", c.name, i == 1), m.run()+m.reboot(sim.LoseAll), want)
		}
	}
}

// The crashes come before, during and after the two syncs.
func TestReplacementIsAtomicUnderEveryModel(t *testing.T) {
	const script = "write f old; fsync f; fsync /; sleep 1s; write t new; fsync t; mv t f; fsync /; say done"
	for model := sim.LoseAll; model <= sim.KeepSectors; model++ {
		var outcomes []string
		for seed := range uint64(6) {
			m := newMachine(t, seed, shell(seed%2 == 0), script, "cat f")
			m.RunUntil(sim.Time(time.Second + time.Duration(2+seed)*1200*time.Microsecond))
			outcomes = append(outcomes, m.reboot(model))
		}
		slices.Sort(outcomes)
		outcomes = slices.DeleteFunc(slices.Compact(outcomes), func(s string) bool { return s == `"new"` })
		wantSame(t, model.String(), strings.Join(outcomes, " or "), `"old" or done; "new"`)
	}
}

func TestNextProcessSavesWhatAKilledOneLeft(t *testing.T) {
	for script, want := range map[string]string{"cat f; fsync f; fsync /": `"new"`, "cat f; fsync /": `""`} {
		m := newMachine(t, 1, shell(true), "write f old; store f new", script, "cat f")
		wantSame(t, "after the kill", m.run()+m.reboot(sim.KeepAll), `"new"`)
		wantSame(t, "after "+script, m.reboot(sim.LoseAll), want)
	}
}

func TestStoresSurviveAKill(t *testing.T) {
	m := newMachine(t, 1, diskShell, "write f old; store f new; sleep 1h", "cat f")
	wantSame(t, "after the kill", m.run()+m.reboot(sim.KeepAll), `"new"`)
}

func TestHolesAndAttributesSurvive(t *testing.T) {
	m := newMachine(t, 1, diskShell, "write f a; far f z; stamp f; fsync f", "stat f")
	wantSame(t, "stat", m.run()+m.reboot(sim.LoseAll), "-rw------- 1099511627777 7")
	wantSame(t, "Durable", string(m.Durable(m.id, "f")), "a")
}

func TestFilesAreRestoredAtEachBoot(t *testing.T) {
	p := diskShell
	p.Files = map[string]string{"/data/app.conf": "{node}", "/a/b/large": strings.Repeat("x", 1<<20)}
	m := newMachine(t, 1, p,
		"append data/app.conf +; cat data/app.conf; write data/log x; fsync data/app.conf; fsync data/log",
		"cat data/app.conf; cat data/log; rm data/app.conf; stamp a/b/large; stat a/b/large",
		"cat data/app.conf", "cat data/app.conf; cat data/log")
	wantSame(t, "first boot", m.run(), `"n1+"`)
	wantSame(t, "after a power loss", m.reboot(sim.LoseAll), `"n1"; "x"; -rw------- 1048576 7`)
	wantSame(t, "after a kill", m.reboot(sim.KeepAll), `"n1"`)
	wantSame(t, "after both", m.reboot(sim.LoseAll), `"n1"; "x"`)
	wantSame(t, "what can rot", strings.Join(m.DurableFiles(m.id), " "), "data/log")
}

func TestCrashSaysWhatItErased(t *testing.T) {
	m := newMachine(t, 1, shell(true), "mkdir d; write d/log a; fsync d; fsync /; append d/log b; mv d/log d/old; write new x")
	m.run()
	m.Crash(m.id, sim.LoseAll)
	var words []string
	for _, e := range m.Trace().Erased {
		words = append(words, e.Words)
	}
	wantSame(t, "erased", strings.Join(words, "\n"), `2 writes to "d/old": no fsync followed
the rename of "d/log" to "d/old": no fsync of its directory followed
the new file "new": no fsync of its directory followed`)
}
