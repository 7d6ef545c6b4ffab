//go:build linux && (amd64 || arm64)

package guest_test

import (
	"encoding/gob"
	"errors"
	"fmt"
	"os"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

type (
	registered   struct{ Text string }
	unregistered struct{ N int }
	private      struct{ Public, hidden int }
)

func init() {
	gob.Register(registered{})
	gob.Register(private{})
	do := func(input any) func() { return func() { guest.Do(input, func() (int, error) { return 0, nil }) } }
	programs["unregistered"], programs["private"] = do(unregistered{}), do(private{hidden: 1})
	programs["one operation"] = do(1)
	programs["outcomes"] = outcomes
	programs["concurrent"] = concurrent
	programs["unique"] = func() { fmt.Println(guest.Unique(), guest.Unique()); time.Sleep(time.Hour) }
	programs["settings"] = func() {
		conf, err := os.ReadFile("/etc/app.conf")
		fmt.Println(os.Args[2:], os.Getenv("ME"), os.Getenv("PATH") == "", string(conf), err)
	}
	programs["election"] = func() {
		fmt.Print("became leader ")
		fmt.Fprintln(os.Stderr, "an error in between")
		fmt.Println("at term 7")
		time.Sleep(time.Second)
		fmt.Println("stepped down")
	}
}

func outcomes() {
	put := ops.Op{Kind: ops.Put, Key: "k", Value: "\xff\x00"}
	guest.Do(put, func() (ops.Result, error) { return ops.Result{OK: true}, guest.Refused(nil) })
	guest.Do(registered{"a"}, func() (int, error) { return 0, fmt.Errorf("put: %w", guest.Refused(errors.New("no leader"))) })
	guest.Do("b", func() (registered, error) { return registered{}, errors.New("timeout") })
	guest.Do(4, func() (registered, error) { return registered{"c"}, nil })
}

func TestDoRecordsOutcomes(t *testing.T) {
	w := runAlone(t, 1, named, "outcomes")
	output(t, w)
	want := []history.Op{
		{Input: ops.Op{Kind: ops.Put, Key: "k", Value: "\xff\x00"}, Outcome: history.OK, Output: ops.Result{OK: true}},
		{Input: registered{"a"}, Outcome: history.Failed, Note: "put: no leader"},
		{Input: "b", Outcome: history.Unknown, Note: "timeout"},
		{Input: 4, Outcome: history.OK, Output: registered{"c"}},
	}
	h := w.History()
	if len(h) != len(want) {
		t.Fatalf("history %v, want %d operations", h, len(want))
	}
	for i, op := range h {
		if got := (history.Op{Input: op.Input, Outcome: op.Outcome, Output: op.Output, Note: op.Note}); got != want[i] {
			t.Errorf("operation %d is %#v, want %#v", i+1, got, want[i])
		}
	}
	if h[0].Process != h[2].Process || h[3].Process == h[2].Process {
		t.Errorf("processes %d, %d, %d; want a new one only after the unknown outcome", h[0].Process, h[2].Process, h[3].Process)
	}
}

func concurrent() {
	var wg sync.WaitGroup
	for i := range 3 {
		wg.Go(func() {
			for range 2 {
				guest.Do(i, func() (int, error) { time.Sleep(time.Second); return i, nil })
			}
		})
	}
	wg.Wait()
}

func TestEachGoroutineIsAProcess(t *testing.T) {
	goroutines := map[int]any{}
	h := runAlone(t, 1, named, "concurrent").History()
	for _, op := range h {
		if first, seen := goroutines[op.Process]; seen && first != op.Input || op.Output != op.Input {
			t.Errorf("%v of process %d, which began with %v", op, op.Process, first)
		}
		goroutines[op.Process] = op.Input
	}
	if len(h) != 6 || len(goroutines) != 3 {
		t.Errorf("%d operations of %d processes, want 6 of 3", len(h), len(goroutines))
	}
}

func TestDoSaysWhatItCannotRecord(t *testing.T) {
	for program, want := range map[string]string{
		"unregistered":  "call gob.Register",
		"private":       "its field hidden is not exported",
		"one operation": "add the node with AddClient",
	} {
		w := start(t, 1)
		w.AddServer(named.Node(program))
		w.RunUntil(1)
		if v := w.Violations(); len(v) != 1 || !strings.Contains(v[0].Detail, want) {
			t.Errorf("%s: violations %v, want %q", program, v, want)
		}
	}
}

func TestDoOutsideAGuestOnlyCalls(t *testing.T) {
	if got, err := guest.Do(nil, func() (int, error) { return 3, os.ErrClosed }); got != 3 || err != os.ErrClosed {
		t.Errorf("Do = %v, %v", got, err)
	}
}

func TestUniqueAcrossNodesAndIncarnations(t *testing.T) {
	w := start(t, 1)
	c1, _ := w.AddClient(named.Node("unique")), w.AddClient(named.Node("unique"))
	w.RunUntil(1)
	w.Crash(c1, sim.LoseAll)
	w.Restart(c1)
	w.RunUntil(2)
	if got, want := output(t, w), "c1.1 c1.2\nc2.1 c2.2\nc1r2.1 c1r2.2"; got != want {
		t.Errorf("output %q, want %q", got, want)
	}
}

func TestPlaceholders(t *testing.T) {
	p := withEnv(named, "ME={node}")
	p.Files = map[string]string{"/etc/app.conf": "id={n} {other}"}
	got := output(t, runAlone(t, 1, p, "settings", "{ip}:80", "a b"))
	if want := "[10.0.1.1:80 a b] c1 true id=1 {other} <nil>"; got != want {
		t.Errorf("output %q, want %q", got, want)
	}
}

func TestPatternsSetTheView(t *testing.T) {
	p, w := named, start(t, 1)
	p.Views = []guest.Pattern{
		{Match: regexp.MustCompile(`^became (?P<role>\w+) at term (?P<term>\d+)$`)},
		{Match: regexp.MustCompile(`stepped down(?: at term (?P<term>\d+))?`), Set: map[string]string{"role": "follower"}},
	}
	n1 := w.AddServer(p.Node("election"))
	for i, role := range []string{"leader", "follower"} {
		w.RunUntil(sim.Time(i)*sim.Time(2*time.Second) + 1)
		if got, term := w.PeekAt(n1, "role").Text, w.PeekAt(n1, "term").Int; got != role || term != 7 {
			t.Errorf("at %v: %s in term %d, want %s in term 7", w.Now(), got, term, role)
		}
	}
}

func TestInvalidOptionsPanic(t *testing.T) {
	for want, spoil := range map[string]func(*guest.Program){
		"write NAME=VALUE":         func(p *guest.Program) { p.Env = []string{"DEBUG"} },
		"has a NUL byte":           func(p *guest.Program) { p.Env = []string{"A=\x00"} },
		"clean absolute path":      func(p *guest.Program) { p.Files = map[string]string{"app.conf": ""} },
		"has no Match":             func(p *guest.Program) { p.Views = []guest.Pattern{{}} },
		"sets no field":            func(p *guest.Program) { p.Views = []guest.Pattern{{Match: regexp.MustCompile(`(leader)`)}} },
		"needs a positive delay":   func(p *guest.Program) { p.RestartOnPanic = true },
		"get a Program from Build": func(p *guest.Program) { *p = guest.Program{} },
		"at package level":         func(*guest.Program) { guest.Func(func() {}) },
	} {
		func() {
			defer func() {
				if got := fmt.Sprint(recover()); !strings.Contains(got, want) {
					t.Errorf("panic %q, want %q", got, want)
				}
			}()
			p := named
			spoil(&p)
			p.Node()
		}()
	}
}
