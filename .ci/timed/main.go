// Command timed runs a test binary for go test -json -exec, and appends the CPU time of each of its tests to a file:
//
//	timed FILE COMMAND [ARGUMENT...]
//
// A line has the seconds, the package's folder and the test, with tabs between them. Child processes count.
// Tests that run at the same time get equal shares. Time outside any test has the name "-".
//
// FILE.packages gets a line with the quoted folder, its seconds without compiling, and from one second on also those of
// the two calibration loops.
package main

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"syscall"
	"time"
)

func main() {
	if len(os.Args) == 2 && os.Args[1] == idleFlag {
		return
	}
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
	stopWatching := watchBuilds(cmd.Process.Pid)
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
	cpu := state.UserTime() + state.SystemTime()
	costs.charge(cpu)
	err := errors.Join(costs.appendTo(file), notePackage(file+".packages", cpu-stopWatching()))
	if !state.Exited() {
		fmt.Println(state)
		return 1, err
	}
	return state.ExitCode(), err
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

// notePackage appends the line for .ci/budgets. The calibration follows the tests, so that it meets the same load.
func notePackage(file string, cpu time.Duration) error {
	folder, err := syscall.Getwd() // os.Getwd has symbolic links or not, depending on how go test was started
	if err != nil {
		return err
	}
	line := fmt.Sprintf("%q %.2f", folder, max(cpu.Seconds(), 0))
	if cpu < time.Second {
		return appendText(file, line+"\n")
	}
	for _, loop := range []func() error{compute, spawn} {
		cost, err := costOf(loop)
		if err != nil {
			return err
		}
		line += fmt.Sprintf(" %.4f", cost.Seconds())
	}
	return appendText(file, line+"\n")
}
