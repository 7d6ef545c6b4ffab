package delve

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"strconv"
	"strings"
	"time"

	"distsim/internal/child"
)

// Installed returns an error unless Delve can be started.
func Installed() error {
	if _, err := exec.LookPath("dlv"); err != nil {
		return errors.New("dlv is not in PATH; install it with 'go install github.com/go-delve/delve/cmd/dlv@latest'")
	}
	return nil
}

// Attach gives the terminal to Delve, which runs a Starlark script on another process. It returns when that is
// traced, or Delve has ended. The channel receives the end.
func Attach(pid int, script string) <-chan error {
	ended := make(chan error, 1)
	go func() { ended <- session(pid, script) }()
	for len(ended) == 0 && !tracedProcess(strconv.Itoa(pid)) {
		time.Sleep(10 * time.Millisecond)
	}
	return ended
}

func session(pid int, script string) error {
	dir, err := child.TempDir()
	if err != nil {
		return err
	}
	defer child.Remove(dir)
	commands, source := filepath.Join(dir, "init"), filepath.Join(dir, "init.star")
	if err := errors.Join(os.WriteFile(commands, []byte("source "+source+"\n"), 0o600), os.WriteFile(source, []byte(script), 0o600)); err != nil {
		return err
	}
	dlv := child.Command(context.Background(), "", "dlv", "attach", strconv.Itoa(pid), "--init", commands, "--allow-non-terminal-interactive")
	dlv.Stdin, dlv.Stdout, dlv.Stderr, dlv.Foreground = os.Stdin, os.Stdout, os.Stderr, true
	if err := dlv.Run(); err != nil {
		return fmt.Errorf("dlv: %w", err)
	}
	return nil
}

// Watches reports whether this process may be in a debugger: one traces it, or it was compiled for one.
func Watches() bool {
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, s := range info.Settings {
			if s.Key == "-gcflags" && strings.Contains(s.Value, "-N") {
				return true
			}
		}
	}
	return runtime.GOOS == "linux" && tracedProcess("self")
}

// tracedProcess is false only if Linux says that a process has no tracer.
func tracedProcess(pid string) bool {
	status, _ := os.ReadFile("/proc/" + pid + "/status")
	return !bytes.Contains(status, []byte("\nTracerPid:\t0\n"))
}

// Do is the line of a script that runs a command of Delve.
func Do(command string) string { return fmt.Sprintf("dlv_command(%q)\n", command) }

// Sources is the line of a script that says where a module is. Guests are built with -trimpath.
func Sources(module, dir string) string {
	return Do(fmt.Sprintf("config substitute-path %q %q", module, dir))
}
