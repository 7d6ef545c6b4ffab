// Command timed runs a test binary for go test -json -exec, and appends the CPU time of each of its tests to a file:
//
//	timed FILE COMMAND [ARGUMENT...]
//
// A line has the seconds, the package's folder and the test, with tabs between them. Child processes count.
// Tests that run at the same time get equal shares. Time outside any test has the name "-".
package main

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"strconv"
	"strings"
	"syscall"
	"time"
)

func main() {
	if len(os.Args) < 3 {
		fmt.Fprintln(os.Stderr, "usage: timed FILE COMMAND [ARGUMENT...]")
		os.Exit(2)
	}
	status, err := run(os.Args[1], os.Args[2:])
	if err != nil {
		fmt.Fprintln(os.Stderr, "timed:", err)
		os.Exit(2)
	}
	os.Exit(status)
}

// run returns the exit status of the command.
func run(file string, command []string) (int, error) {
	output, input := io.Pipe()
	cmd := exec.Command(command[0], command[1:]...)
	cmd.Stdin = os.Stdin
	cmd.Stdout = input
	cmd.Stderr = input
	cmd.WaitDelay = 5 * time.Second // a process that a test has left behind may keep the pipe open
	if err := cmd.Start(); err != nil {
		return 0, err
	}
	go forwardSignals(cmd.Process)
	go func() { input.CloseWithError(cmd.Wait()) }()

	costs := newLedger()
	for lines := bufio.NewReader(output); ; {
		line, err := lines.ReadString('\n')
		os.Stdout.WriteString(line)
		if action, test, ok := parseMarker(line); ok {
			costs.enter(action, test, cpuSoFar(cmd.Process.Pid))
		}
		if err != nil {
			break
		}
	}
	state := cmd.ProcessState
	costs.charge(state.UserTime() + state.SystemTime())
	if !state.Exited() {
		fmt.Println(state)
		return 1, costs.appendTo(file)
	}
	return state.ExitCode(), costs.appendTo(file)
}

// forwardSignals passes on what go test sends to a test that takes too long. Ctrl-C reaches the test by itself.
func forwardSignals(to *os.Process) {
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, os.Interrupt, syscall.SIGQUIT, syscall.SIGTERM)
	for s := range signals {
		if s != os.Interrupt {
			to.Signal(s)
		}
	}
}

// cpuSoFar is the CPU time of a process and of the children that it has waited for. It is unknown after the process
// has ended, and without /proc.
func cpuSoFar(pid int) time.Duration {
	const tick = 10 * time.Millisecond // USER_HZ is 100 on all of Go's Linux platforms
	stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		return unknown
	}
	afterName := stat[bytes.LastIndexByte(stat, ')')+1:]
	var total time.Duration
	for _, field := range strings.Fields(string(afterName))[11:15] { // utime, stime, cutime, cstime
		ticks, _ := strconv.Atoi(field)
		total += time.Duration(ticks) * tick
	}
	return total
}
