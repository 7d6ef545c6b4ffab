//go:build linux && (amd64 || arm64)

package guest_test

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"testing"
	"time"

	"distsim/faults"
	"distsim/sim"
)

func init() {
	programs["stop"] = func() { stop(os.Args[2]) }
	programs["end with a socket"] = func() { endWithSocket(os.Args[2]) }
	programs["store and end"] = func() { storeAndEnd(os.Args[2]) }
	programs["watch the end"] = watchTheEnd
}

// stop handles SIGTERM in one of several ways.
func stop(how string) {
	fmt.Println("up")
	signals := make(chan os.Signal, 1)
	switch how {
	case "ignore":
		signal.Ignore(syscall.SIGTERM)
	case "unhandled":
		signal.Notify(signals, os.Interrupt)
	default:
		signal.Notify(signals, syscall.SIGTERM)
	}
	select {
	case s := <-signals:
		fmt.Println(s)
	case <-time.After(time.Hour):
	}
	time.Sleep(100 * time.Millisecond)
	switch fmt.Println("drained"); how {
	case "panic":
		panic("closed twice")
	case "raise":
		signal.Stop(signals)
		syscall.Kill(os.Getpid(), syscall.SIGTERM)
		fmt.Println("survived")
	}
	os.Exit(3)
}

var onN1 = faults.On(sim.Server(1))

func at(when, lasts time.Duration, f faults.Fault) faults.Entry {
	return faults.Entry{Fault: f, At: sim.Time(when), For: lasts}
}

// runServers runs them for five seconds, each with a second build. It returns their output, and the violations.
func runServers(t *testing.T, seed uint64, plan []faults.Entry, servers ...func() sim.Node) (*sim.World, string) {
	t.Helper()
	w := start(t, seed)
	for _, s := range servers {
		w.AddBuild(w.AddServer(s), "v2", s)
	}
	if _, err := faults.Install(w, plan); err != nil {
		t.Fatal(err)
	}
	w.RunUntil(sim.Time(5 * time.Second))
	var lines []string
	for line := range strings.SplitSeq(printed(w), "\n") {
		if !strings.Contains(line, " stalls at ") {
			lines = append(lines, line)
		}
	}
	for _, v := range w.Violations() {
		lines = append(lines, "violated "+v.Property)
	}
	return w, strings.Join(lines, ", ")
}

// ends lists when a world's processes have ended.
func ends(w *sim.World) (times []string) {
	for _, r := range w.Trace().Records() {
		if r.Kind == sim.KindHalt || r.Kind == sim.KindCrash {
			times = append(times, time.Duration(r.At).Round(time.Millisecond).String())
		}
	}
	return times
}

func TestSIGTERM(t *testing.T) {
	const ms = time.Millisecond
	term := func(grace, lasts time.Duration) faults.Entry {
		return at(time.Second, lasts, faults.Terminate{Target: onN1, Grace: grace})
	}
	for _, c := range []struct {
		name, how    string
		plan         []faults.Entry
		output, ends string
	}{
		{"an exit is no failure", "exit", []faults.Entry{term(0, time.Second)}, "up, terminated, drained, up", "[1.1s]"},
		{"a panic is", "panic", []faults.Entry{term(0, time.Second)}, "up, terminated, drained, violated panic", "[]"},
		{"the handler raises it again", "raise", []faults.Entry{term(0, time.Second)}, "up, terminated, drained, up", "[1.1s]"},
		{"no handler", "unhandled", []faults.Entry{term(0, time.Second)}, "up, up", "[1s]"},
		{"ignored", "ignore", []faults.Entry{term(300*ms, time.Second)}, "up, up", "[1.3s]"},
		{"the grace period ends", "exit", []faults.Entry{term(50*ms, time.Second)}, "up, terminated, up", "[1.05s]"},
		{"healing comes first, and the next process is spared", "exit", []faults.Entry{term(time.Second, 20*ms)}, "up, terminated, up", "[1.02s]"},
		{"paused", "exit", []faults.Entry{at(900*ms, 300*ms, faults.Pause{Target: onN1}), term(0, time.Second)}, "up, terminated, drained, up", "[1.3s]"},
		{"upgrade", "exit", []faults.Entry{at(time.Second, time.Second, faults.Upgrade{Target: onN1, To: "v2"})}, "up, terminated, drained, up", "[1.1s]"},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := named
			p.Restart = ms // the supervisor must leave the restart to the fault
			w, got := runServers(t, 1, c.plan, p.Node("stop", c.how))
			if ended := fmt.Sprint(ends(w)); got != c.output || ended != c.ends {
				t.Errorf("output %q, ends at %s; want %q, %s", got, ended, c.output, c.ends)
			}
		})
	}
}

func TestSupervisorLeavesAPanicAfterSIGTERMToTheFault(t *testing.T) {
	p := named
	p.Restart, p.RestartOnPanic = time.Millisecond, true
	plan := []faults.Entry{at(time.Second, time.Hour, faults.Terminate{Target: onN1})}
	if _, got := runServers(t, 1, plan, p.Node("stop", "panic")); got != "up, terminated, drained" {
		t.Errorf("output %q, want no restart while the fault lasts", got)
	}
}

// storeAndEnd stores to a mapping and ends in the same step. The next process prints the file.
func storeAndEnd(how string) {
	if text, err := os.ReadFile("/f"); err == nil {
		fmt.Println(string(text))
		return
	}
	f, _ := os.Create("/f")
	f.WriteString("old")
	mapped, _ := syscall.Mmap(int(f.Fd()), 0, len("old"), syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_SHARED)
	if copy(mapped, "new"); how == "signal" {
		syscall.Kill(os.Getpid(), syscall.SIGTERM)
	}
	os.Exit(1)
}

func TestLastStoresSurviveTheEndOfAProcess(t *testing.T) {
	p := named
	p.Restart = time.Millisecond
	for _, how := range []string{"exit", "signal"} {
		if _, got := runServers(t, 1, nil, p.Node("store and end", how)); got != "new" {
			t.Errorf("%s: the next process reads %q, want new", how, got)
		}
	}
}

func TestSignalToItselfIsAnExit(t *testing.T) {
	found := runAlone(t, 1, named, "kill itself").Violations()
	if len(found) != 1 || found[0].Property != "exit" || !strings.Contains(found[0].Detail, "was ended by SIGKILL") {
		t.Errorf("violations %v, want an exit by SIGKILL", found)
	}
}

func init() { programs["kill itself"] = func() { syscall.Kill(os.Getpid(), syscall.SIGKILL) } }

// endWithSocket leaves a connection in some state, and exits after half a second unless it is to be killed.
func endWithSocket(state string) {
	l, _ := net.Listen("tcp", ":7000")
	if state != "unaccepted" {
		c, _ := l.Accept()
		time.Sleep(100 * time.Millisecond)
		switch state {
		case "half read":
			c.Read(make([]byte, 1))
		case "read", "linger":
			io.ReadFull(c, make([]byte, len("request")))
		}
		if state == "linger" {
			c.(*net.TCPConn).SetLinger(0)
		}
	}
	time.Sleep(400 * time.Millisecond)
	if os.Args[3] == "killed" {
		time.Sleep(time.Hour)
	}
}

func watchTheEnd() {
	time.Sleep(100 * time.Millisecond)
	c, _ := net.Dial("tcp", "n1:7000")
	if os.Args[2] != "unaccepted" {
		io.WriteString(c, "request")
	}
	_, err := io.ReadAll(c)
	fmt.Println("reset:", errors.Is(err, syscall.ECONNRESET))
}

func TestEndOfAProcessClosesSocketsAsCloseDoes(t *testing.T) {
	kill := []faults.Entry{at(time.Second, time.Hour, faults.Crash{Target: onN1, Model: sim.KeepAll})}
	for state, resets := range map[string]bool{"read": false, "unread": true, "half read": true, "linger": true, "unaccepted": true} {
		for _, end := range []string{"exits", "killed"} {
			_, got := runServers(t, 1, kill, named.Node("end with a socket", state, end), named.Node("watch the end", state))
			if want := fmt.Sprint("reset: ", resets); got != want {
				t.Errorf("%s, %s: %q, want %q", state, end, got, want)
			}
		}
	}
}
