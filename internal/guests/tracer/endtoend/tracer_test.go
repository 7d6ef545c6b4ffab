//go:build linux && amd64

// These tests use packages that import tracer. Next to its internal tests, they would make go test compile those a second time.

package tracer_test

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"distsim/internal/dev/testlevel"
	"distsim/internal/semantics"
	"distsim/sim"
	"distsim/sim/guest"
)

// built holds the executables of all tests.
var built string

func TestMain(m *testing.M) {
	if role := os.Getenv(roleEnv); role != "" {
		playRole(role)
		return
	}
	var err error
	if built, err = os.MkdirTemp("", "tracer"); err != nil {
		panic(err)
	}
	defer os.RemoveAll(built)
	testlevel.Smoke()
	m.Run()
}

// compile returns the path of testdata/probe.c as an executable.
func compile(t *testing.T, flags ...string) string {
	t.Helper()
	return compileFile(t, "probe", flags...)
}

func compileFile(t *testing.T, name string, flags ...string) string {
	t.Helper()
	exe := filepath.Join(built, name+strings.Join(flags, ""))
	if _, err := os.Stat(exe); err != nil {
		out, err := exec.Command("cc", append(flags, "-pthread", "-fomit-frame-pointer", "-o", exe, "testdata/"+name+".c")...).CombinedOutput()
		if errors.Is(err, exec.ErrNotFound) {
			t.Skip("the test needs a C compiler")
		} else if err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
	}
	guest.Native(t, exe) // skips where it cannot run
	return exe
}

func probe(t *testing.T, flags ...string) guest.Program { return guest.Native(t, compile(t, flags...)) }

// run lets a client run to its end, or for ten virtual seconds.
func run(t *testing.T, seed uint64, node func() sim.Node) *sim.World {
	w := sim.New(sim.Config{Seed: seed, Records: true})
	t.Cleanup(w.Close)
	w.AddClient(node)
	w.RunClients(sim.Time(10 * time.Second))
	return w
}

// output is what the program has printed. It fails the test at a violation.
func output(t *testing.T, w *sim.World) string {
	t.Helper()
	var lines []string
	for _, r := range w.Trace().Records() {
		if r.Kind == sim.KindLog {
			lines = append(lines, r.Text)
		}
	}
	if v := w.Violations(); len(v) > 0 {
		t.Fatalf("%v\n%s\n%s", v[0], v[0].Stack, strings.Join(lines, "\n"))
	}
	return strings.Join(lines, "\n")
}

func TestSourcesOfNondeterminism(t *testing.T) {
	for linking, p := range map[string]guest.Program{"dynamic": probe(t), "static and stripped": probe(t, "-static", "-s")} {
		for _, c := range []struct {
			name   string
			seeded bool
			want   string
		}{
			{"auxiliary", true, `\w+`}, {"entropy", true, `\w+`}, {"rdrand", true, `\w{9,} \w+`}, {"threads", true, `(10[01] ){60}`},
			{"addresses", false, `0x.*`}, {"clocks", true, `\d+ \d{13,16} \d{13,16}`}, {"identity", false, `100 1000 0 4`}, {"lookalike", false, `11f0c70f`},
			{"spin_on_mutex", false, `raised`}, {"count_in_memory", false, `0`}, {"await_sigterm", false, `waiting`},
			{"spin", false, `raised`}, {"poll_calls", false, `raised`}, {"poll_clock", false, `raised`},
			{"await_signal", false, `15`},
			{"other_lock", false, `woken`},
			{"back_off", false, `raised`},
			{"poll_ids", false, `raised`},
			{"ids", false, `100/100 0 1000\n100/101 0 1000\n102/102 0 1000`},
			{"unsupported", false, `.*system call mq_unlink \(called by probe.*\nFunction not implemented`},
		} {
			t.Run(linking+"/"+c.name, func(t *testing.T) {
				node := p.Node(c.name)
				first, again, other := run(t, 1, node), run(t, 1, node), run(t, 2, node)
				out := output(t, first)
				if !regexp.MustCompile("^" + c.want + "$").MatchString(out) {
					t.Errorf("it prints %q, want %s", out, c.want)
				}
				if output(t, again) != out || again.Hash() != first.Hash() {
					t.Errorf("one seed gives %q with the hash %x, and %q with %x", out, first.Hash(), output(t, again), again.Hash())
				}
				if differs := output(t, other) != out; differs != c.seeded {
					t.Errorf("two seeds give %q and %q; want a difference: %v", out, output(t, other), c.seeded)
				}
			})
		}
	}
}

func TestRepeatedCallsForIDsDoNotStop(t *testing.T) {
	const calls = 12_006
	for _, c := range []struct {
		semantics, least, most int
	}{{semantics.CheapIDCalls.Since(), 6, calls / 50}, {semantics.CheapIDCalls.Before(), calls, calls}} {
		folder, p := t.TempDir(), probe(t)
		t.Setenv("SIM_STRACE", folder)
		p.Restart = time.Hour
		logsOf(t, c.semantics, p.Node("ids"), kill)
		log, err := os.ReadFile(folder + "/n2.log")
		must(t, err)
		stops := len(regexp.MustCompile(` get[pt]id\(`).FindAll(log, -1))
		if stops < c.least || stops > c.most {
			t.Errorf("semantics %d: %d of %d calls stop, want %d to %d", c.semantics, stops, calls, c.least, c.most)
		}
	}
}

func TestOutputOfTheOnlyStepIsHashed(t *testing.T) {
	echo := guest.Native(t, "echo")
	if a, b := run(t, 1, echo.Node("a")), run(t, 1, echo.Node("b")); a.Hash() == b.Hash() {
		t.Errorf("%q and %q have the same hash", output(t, a), output(t, b))
	}
}

func TestFailuresHaveStacks(t *testing.T) {
	for _, c := range []struct{ name, property, detail, stack string }{
		{"segfault", "panic", "SIGSEGV at /opt/guest/probe+0x", `segfault\n\t/opt/guest/probe\+0x\w+\nmain`},
		{"abort_in_handler", "panic", "SIGABRT", `abort\n.*give_up\n.*segfault\n.*abort_in_handler\n.*main`},
		{"busy", "hang", "busy loop", `busy\n.*main`},
		{"starve", "deadlock", "all threads are blocked", `\[read\].*starve`},
		{"left_first", "deadlock", "thread 100 waits for a mutex that thread 102 holds", `left_first.*right_first|right_first.*left_first`},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := probe(t)
			if c.property == "hang" {
				p.Hang = 100 * time.Millisecond
			}
			v := run(t, 1, p.Node(c.name)).Violations()
			if len(v) != 1 || v[0].Property != c.property || !strings.Contains(v[0].Detail, c.detail) {
				t.Fatalf("got %v, want %s: %s", v, c.property, c.detail)
			}
			if !regexp.MustCompile("(?s)" + c.stack).MatchString(v[0].Stack) {
				t.Errorf("the stack does not match %s:\n%s", c.stack, v[0].Stack)
			}
		})
	}
}

func TestStoresToMappingsAtCrashes(t *testing.T) {
	for _, c := range []struct {
		crash      sim.CrashModel
		args, want string
	}{{sim.LoseAll, "count_boots", "1\n1"}, {sim.LoseAll, "count_boots 3", "1\n2"}, {sim.LoseAll, "count_boots 2", "1\n1"}, {sim.KeepAll, "count_boots", "1\n2"}} {
		w := run(t, 1, probe(t).Node(strings.Fields(c.args)...))
		w.Crash(sim.Client(1), c.crash)
		w.Restart(sim.Client(1))
		if w.RunClients(sim.Time(20 * time.Second)); output(t, w) != c.want {
			t.Errorf("%s, %v: it counts %q, want %q", c.args, c.crash, output(t, w), c.want)
		}
	}
}

func TestOnlyPythonSourcesHaveTheirRealTimes(t *testing.T) {
	stat, dir := guest.Native(t, "stat"), t.TempDir()
	for _, name := range []string{dir + "/a.py", dir + "/a.txt"} {
		must(t, os.WriteFile(name, nil, 0o666), os.Chtimes(name, time.Time{}, time.Unix(1234, 0)))
	}
	stat.Mounts = []string{dir}
	if got := output(t, run(t, 1, stat.Node("-c%Y", dir+"/a.py", dir+"/a.txt"))); got != "1234\n0" {
		t.Errorf("the times are %q, want 1234 and 0", got)
	}
}

func TestLongPollIsReportedAtItsCaller(t *testing.T) {
	if out := output(t, run(t, 1, probe(t).Node("poll_long"))); !strings.Contains(out, "polled at /opt/guest/probe+0x") {
		t.Errorf("the log does not name the loop: %s", out)
	}
}

func TestEmptyAndMissingFilesAreInTheBuild(t *testing.T) {
	script := filepath.Join(t.TempDir(), "script")
	must(t, os.WriteFile(script, []byte("#!/bin/sh\ncat $0.empty; test ! -e $0.d/missing"), 0o777), os.WriteFile(script+".empty", nil, 0o666), os.Mkdir(script+".d", 0o777))
	files := run(t, 1, guest.Native(t, script).Node()).Internals().Guests()[0].Files
	for _, name := range []string{"/opt/guest/script.empty", "/opt/guest/script.d"} {
		if _, ok := files[name]; !ok {
			t.Errorf("%s is not among %v", name, files)
		}
	}
}

func must(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}
