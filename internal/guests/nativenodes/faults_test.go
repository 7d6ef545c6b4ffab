package nativenodes

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/guests/guesttrace"
	"distsim/sim"
	"distsim/sim/guest"
)

func TestEndsOfTheFirstProcess(t *testing.T) {
	sh := guest.Native(t, "sh")
	sh.Hang = 300 * time.Millisecond
	for script, want := range map[string][]string{
		"echo bye; exit 3":             {`FAIL exit: sh exited with status 3 after printing "bye"`},
		"kill -USR1 $$":                {"FAIL exit: sh was ended by SIGUSR1"},
		"kill -40 $$":                  {"FAIL exit: sh was ended by signal 40"},
		"kill -SEGV $$":                {"FAIL panic: ", "SIGSEGV", "|thread 100 (sh)"},
		"while :; do i=$((i+1)); done": {"FAIL hang: sh on n1 is in a busy loop: it has computed for 300ms", "|thread 100 (sh)"},
	} {
		wantParts(t, outcome(serve(t, sh.Node("-c", script))), want...)
	}
	sh.Restart, sh.RestartOnPanic = 3*time.Second, true
	wantOutcome(t, serve(t, sh.Node("-c", "echo up; kill -SEGV $$")), "up|up")
}

func TestTheCrashOfAChildIsADoubt(t *testing.T) {
	r := serve(t, guest.Native(t, "sh").Node("-c", "sh -c 'kill -ABRT $$'"+stay))
	wantParts(t, outcome(r), "SIGABRT", "thread 101 (sh)")
	wantParts(t, fmt.Sprint(r.Coverage.Doubts), "n1 had a child process crash")
	if len(r.Findings) > 0 {
		t.Errorf("got %v, want no finding", r.Findings)
	}
}

func TestTerminateRunsTheHandler(t *testing.T) {
	node := guest.Native(t, "sh").Node("-c", "trap 'echo bye; exit 1' TERM; echo up; sleep 99 & wait")
	wantOutcome(t, serve(t, node, at(1, time.Second, faults.Terminate{Target: n1})), "up|bye|up")
}

func TestBusyLoopInAShutdownEndsWithTheKill(t *testing.T) {
	sh := guest.Native(t, "sh")
	sh.Hang = 300 * time.Millisecond
	node := sh.Node("-c", "trap 'echo bye; while :; do i=$((i+1)); done' TERM; echo up; sleep 99 & wait")
	plan := faults.Plan{Version: faults.Version, Seed: 1, Faults: []faults.Entry{at(1, time.Second, faults.Terminate{Target: n1, Grace: time.Second})}}
	r := replay(t, node, plan)
	wantOutcome(t, r, "up|bye|distsim: sh is in a busy loop, and does nothing more until it is killed|up")
	wantParts(t, fmt.Sprint(r.Coverage.Doubts), "n1 computed for 300ms without waiting after SIGTERM", "SIM_HANG")
	if again := replay(t, node, plan); again.Hash != r.Hash {
		t.Errorf("the hashes are %x and %x", r.Hash, again.Hash)
	}
}

func TestKillChild(t *testing.T) {
	sh := guest.Native(t, "sh")
	const script, killed = "exec 2>&-; echo up; sleep 77 & sleep 88; echo $?", "up|distsim: a fault kills process 102 (sleep 88)|137"
	kill := func(title string) faults.Entry { return at(1, 0, faults.KillChild{Target: n1, Title: title}) }
	wantOutcome(t, serve(t, sh.Node("-c", script+stay), kill("88")), killed)
	wantOutcome(t, serve(t, sh.Node("-c", script), kill("88")), killed+"|up")
	wantParts(t, outcome(serve(t, sh.Node("-c", script), kill("worker"))), `no child process has "worker" in its title`)
}

func TestStallsDelaySystemCalls(t *testing.T) {
	node := guest.Native(t, "sh").Node("-c", "sync /etc; date +%S"+stay)
	stall := func(lines ...string) faults.Entry {
		return at(0, 0, faults.Stall{Target: n1, Lines: lines, By: 2 * time.Second, Always: true})
	}
	r := serve(t, node, stall("sync:fsync", "sync:listen"))
	wantOutcome(t, r, "thread 101 stalls at sync:fsync for 2s|02")
	wantParts(t, fmt.Sprint(r.Unapplied), "no thread was delayed at sync:listen;")
	if r = serve(t, node, stall("date:*")); !strings.Contains(outcome(r), "stalls at date:") || len(r.Unapplied) > 0 {
		t.Errorf("date:* gives %q, and leaves %v", outcome(r), r.Unapplied)
	}
}

func TestASignalDoesNotEndAStall(t *testing.T) {
	node := guest.Native(t, "sh").Node("-c", "sleep 1 & echo > /f; date +%S"+stay)
	r := serve(t, node, at(0, 0, faults.Stall{Target: n1, Lines: []string{"sh:write"}, By: 2 * time.Second, Always: true}))
	wantOutcome(t, r, "thread 100 stalls at sh:write for 2s|02")
}

func TestASampleOfCallsIsRecordedAsAList(t *testing.T) {
	node := guest.Native(t, "sh").Node("-c", "for i in 1 2 3 4 5 6 7 8; do echo $i > /f; done"+stay)
	r := serve(t, node, at(0, 0, faults.Stall{Target: n1, OneIn: 1, By: time.Millisecond}))
	if f := r.Plan.Faults[0].Fault.(faults.Stall); !slices.Contains(f.Lines, "sh:write") {
		t.Errorf("got %v, want sh:write among its lines", f)
	}
	if again := replay(t, node, r.Plan); again.Hash != r.Hash {
		t.Errorf("the recorded plan gives %q, want %q", outcome(again), outcome(r))
	}
}

func TestAWaitingClientShowsItsThread(t *testing.T) {
	w := sim.New(sim.Config{})
	defer w.Close()
	w.AddClient(guest.Native(t, "sleep").Node("99"))
	w.RunUntil(sim.Time(time.Second))
	got := guesttrace.WaitingClients(w)[0].Stacks()
	if wantParts(t, got, "c1, thread 100 (sleep) [", "bin/sleep+0x"); strings.Contains(got, "libc.so") {
		t.Errorf("got %q, want only the program's own frames", got)
	}
}

func TestWorkGrowsWithSystemCalls(t *testing.T) {
	work := func(writes int) uint64 {
		return serve(t, guest.Native(t, "sh").Node("-c", "exec > /dev/null"+strings.Repeat("; echo", writes)+stay)).GuestWork
	}
	if more := work(500) - work(0); more < 500*25 || more > 500*30 {
		t.Errorf("500 calls add %d to the work, want about 25 each", more)
	}
}

// The first run of a program also scans its libraries, and later ones do not.
func TestWorkGrowsWithTheCodeThatIsRead(t *testing.T) {
	dir := t.TempDir()
	work := func(size int) uint64 {
		file := filepath.Join(dir, fmt.Sprint(size))
		if err := os.WriteFile(file, make([]byte, size), 0o666); err != nil {
			t.Fatal(err)
		}
		p := guest.Native(t, "sh")
		p.Mounts = []string{dir}
		return serve(t, p.Node("-c", "cksum "+file+stay)).GuestWork
	}
	empty := work(0)
	if again := work(0); again != empty {
		t.Errorf("a second run has the work %d, want %d", again, empty)
	}
	for size, want := range map[int]uint64{1 << 20: 100_000, 6 << 20: 200_000} {
		if more := work(size) - empty; more < want || more > want*5/4 {
			t.Errorf("reading %d bytes adds %d to the work, want about %d", size, more, want)
		}
	}
}
