//go:build linux && (amd64 || arm64)

package guest_test

import (
	"fmt"
	"io"
	"net"
	"os"
	"regexp"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/doubt"
	"distsim/sim"
	"distsim/sim/guest"
)

func init() {
	programs["race on a file"] = func() {
		os.WriteFile("/marks", nil, 0o644)
		inTwoGoroutines(func() {
			marks, _ := os.ReadFile("/marks")
			os.WriteFile("/marks", append(marks, '+'), 0o644)
		})
		marks, _ := os.ReadFile("/marks")
		fmt.Println(string(marks))
	}
	programs["race on a socket"] = raceOnSocket
	programs["wait for a file"] = func() {
		time.AfterFunc(20*time.Millisecond, func() { os.Mkdir("/ready", 0o755) })
		for _, err := os.Stat("/ready"); err != nil; _, err = os.Stat("/ready") {
		}
		fmt.Println("ready")
	}
	programs["poll a flag"] = func() { d, _ := time.ParseDuration(os.Args[2]); pollFlag(d) }
	programs["recover twice"] = func() {
		logPanic(1)
		logPanic(2)
	}
}

func inTwoGoroutines(f func()) {
	var both sync.WaitGroup
	both.Go(f)
	both.Go(f)
	both.Wait()
}

func raceOnSocket() {
	l, _ := net.Listen("tcp", ":7000")
	c, _ := net.Dial("tcp", "localhost:7000")
	inTwoGoroutines(func() {
		c.Write([]byte("<"))
		c.Write([]byte(">"))
	})
	c.Close()
	peer, _ := l.Accept()
	got, _ := io.ReadAll(peer)
	fmt.Println(string(got))
}

func pollFlag(d time.Duration) {
	var mu sync.Mutex
	set := false
	time.AfterFunc(d, func() { mu.Lock(); set = true; mu.Unlock() })
	for done := false; !done; {
		mu.Lock() // @poll
		done = set
		mu.Unlock()
	}
	fmt.Println("set")
}

func TestStallsFindRacesAroundCalls(t *testing.T) {
	everyLine := []faults.Entry{{Fault: faults.Stall{Target: onN1, OneIn: 1, SkipAtomics: true, By: time.Millisecond}}}
	for _, c := range []struct{ program, serial, raced string }{{"race on a file", "++", "+"}, {"race on a socket", "<><>", "<<>>"}} {
		found := false
		for seed := range uint64(12) {
			_, got := runServers(t, seed, everyLine, named.Node(c.program))
			found = found || got == c.raced
			if _, got := runServers(t, seed, nil, named.Node(c.program)); got != c.serial {
				t.Errorf("%s: seed %d prints %q without stalls, want %q", c.program, seed, got, c.serial)
			}
		}
		if !found {
			t.Errorf("%s: no seed prints %q", c.program, c.raced)
		}
	}
}

func TestStallSelectsByFunctionAndFile(t *testing.T) {
	for line, want := range map[string]int{
		"guest_test.raceOnSocket.func1+1 at a/moved.go:999": 1, "guest_test.raceOnSocket+*": 8, "calls_test.go:*": 8,
		"guest_test.raceOn+*": 0, "guest_test.raceOnSocket+0": 0, "s_test.go:*": 0,
	} {
		w, _ := runServers(t, 1, []faults.Entry{{Fault: faults.Stall{Target: onN1, Lines: []string{line}, Always: true}}}, named.Node("race on a socket"))
		if got := strings.Count(printed(w), " stalls at calls_test.go:"); got != want {
			t.Errorf("%s stalls %d lines, want %d:\n%s", line, got, want, printed(w))
		}
	}
}

func TestPollingAFileLetsTimePass(t *testing.T) {
	if got := output(t, runAlone(t, 1, named, "wait for a file")); got != "ready" {
		t.Errorf("printed %q", got)
	}
}

func TestLongPollingIsNamedAndThrottled(t *testing.T) {
	short := runAlone(t, 1, named, "poll a flag", "50ms")
	if got := output(t, short); got != "set" {
		t.Errorf("a short loop prints %q", got)
	}
	long := runAlone(t, 1, named, "poll a flag", "30s")
	line := withMarkedLines(t, "calls_test.go", "@poll")
	if got := output(t, long); !regexp.MustCompile(`^distsim: .* polled at ` + line + ` .*\nset$`).MatchString(got) {
		t.Errorf("a long loop prints %q", got)
	}
	m := long.Internals().Guest(uint32(sim.Client(1)))
	if m.Loop.Line != line || !strings.Contains(m.Loop.Stack, "pollFlag") || !m.Doubts.Has(doubt.BusyLoop) {
		t.Errorf("loop %+v, doubts %v", m.Loop, m.Doubts)
	}
	if steps, late := count(long, sim.KindTimer), time.Duration(long.Now())-30*time.Second; steps > 2000 || late > 60*time.Millisecond {
		t.Errorf("%d steps, and it ends %v late", steps, late)
	}
}

// logPanic recovers from a panic of a handler, and logs it as net/http does.
func logPanic(request int) {
	defer func() {
		stack := make([]byte, 1<<16)
		fmt.Fprintf(os.Stderr, "http: panic serving 10.0.1.1:32769: %v\n%s", recover(), stack[:runtime.Stack(stack, false)])
	}()
	panic(fmt.Sprint("request ", request)) // @handler
}

func TestRecoveredPanicIsOneDoubt(t *testing.T) {
	got := runAlone(t, 1, named, "recover twice").Internals().Guest(uint32(sim.Client(1))).Doubts
	want := withMarkedLines(t, "calls_test.go", "c1 had a panic in an HTTP handler at @handler, which net/http recovered: request 1")
	if len(got) != 1 || got[0].Text+got[0].Detail != want || got[0].Name != doubt.Exception {
		t.Errorf("got the doubts %v, want %q", got, want)
	}
}

func TestNewNamesWithoutStrictDirsAreNoted(t *testing.T) {
	strict := named
	strict.StrictDirs = true
	lax := func(p guest.Program, program string) bool {
		return runAlone(t, 1, p, program).Internals().Guest(uint32(sim.Client(1))).LaxDirs
	}
	if !lax(named, "race on a file") || lax(strict, "race on a file") || lax(named, "race on a socket") {
		t.Error("want LaxDirs only for the program that creates a file without StrictDirs")
	}
}
