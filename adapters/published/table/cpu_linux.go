package main

import (
	"bytes"
	"fmt"
	"os"
	"strconv"
	"strings"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// adoptOrphans makes this process the parent of descendants that lose theirs, so that their CPU time still counts.
func adoptOrphans() error {
	if err := unix.Prctl(unix.PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0); err != nil {
		return fmt.Errorf("cannot measure the CPU time of all processes: prctl: %w", err)
	}
	return nil
}

// reapOrphans collects the children that have ended. No command may be running.
func reapOrphans() {
	for reap(-1) {
	}
}

func reap(pid int) bool {
	ended, _ := syscall.Wait4(pid, nil, syscall.WNOHANG, nil)
	return ended > 0
}

// descendantsCPU is the CPU time of all descendants, running or ended. It collects the children that have ended,
// except for the command.
func descendantsCPU(command int) time.Duration {
	var ended syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_CHILDREN, &ended) // its arguments are valid
	total := time.Duration(ended.Utime.Nano() + ended.Stime.Nano())
	children := processesByParent()
	pending := children[os.Getpid()]
	for _, p := range pending {
		if p.pid != command {
			reap(p.pid)
		}
	}
	for ; len(pending) > 0; pending = pending[1:] {
		total += pending[0].cpu
		pending = append(pending, children[pending[0].pid]...)
	}
	return total
}

type process struct {
	pid int
	cpu time.Duration // with that of the children that it has waited for
}

// processesByParent reads /proc; proc_pid_stat(5) has the fields.
func processesByParent() map[int][]process {
	const (
		state, ppid, utime, cstime = 3, 4, 14, 17
		tick                       = 10 * time.Millisecond
	)
	children := map[int][]process{}
	entries, _ := os.ReadDir("/proc") // guests do not run without it
	for _, e := range entries {
		pid, err := strconv.Atoi(e.Name())
		if err != nil {
			continue
		}
		stat, _ := os.ReadFile("/proc/" + e.Name() + "/stat") // it may have ended
		fields := strings.Fields(string(stat[bytes.LastIndexByte(stat, ')')+1:]))
		if len(fields) <= cstime-state {
			continue
		}
		p := process{pid: pid}
		for _, field := range fields[utime-state : cstime-state+1] {
			ticks, _ := strconv.Atoi(field)
			p.cpu += time.Duration(ticks) * tick
		}
		parent, _ := strconv.Atoi(fields[ppid-state])
		children[parent] = append(children[parent], p)
	}
	return children
}
