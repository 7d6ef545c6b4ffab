package main

import (
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"
)

// A process is an entry of /proc.
type process struct {
	name   string
	parent int
	cpu    time.Duration // with that of the children that it has waited for
}

// readProcess fails after the process has ended, and without /proc.
func readProcess(pid int) (p process, ok bool) {
	const tick = 10 * time.Millisecond // USER_HZ is 100 on all of Go's Linux platforms
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	stat := string(text)
	end := strings.LastIndexByte(stat, ')')
	if err != nil || end < 0 {
		return p, false
	}
	_, p.name, _ = strings.Cut(stat[:end], "(")
	fields := strings.Fields(stat[end+1:])
	p.parent, _ = strconv.Atoi(fields[1])
	for _, field := range fields[11:15] { // utime, stime, cutime, cstime
		ticks, _ := strconv.Atoi(field)
		p.cpu += time.Duration(ticks) * tick
	}
	return p, true
}

// cpuSoFar is the CPU time of a process, or unknown.
func cpuSoFar(pid int) time.Duration {
	if p, ok := readProcess(pid); ok {
		return p.cpu
	}
	return unknown
}

// allProcesses has those of the machine, by their ids.
func allProcesses() map[int]process {
	all := map[int]process{}
	entries, _ := os.ReadDir("/proc")
	for _, e := range entries {
		pid, err := strconv.Atoi(e.Name())
		if err != nil {
			continue
		}
		if p, ok := readProcess(pid); ok {
			all[pid] = p
		}
	}
	return all
}
