//go:build amd64 || arm64

package cli_test

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
)

// signalWhileCompiling sends a signal to simctl alone, while a compiler that never ends is running. It returns the
// exit code when that compiler has died; a survivor makes the test time out.
func (i *invocation) signalWhileCompiling(sig syscall.Signal, args ...string) int {
	dir := i.t.TempDir()
	fifo := filepath.Join(dir, "alive")
	i.do(syscall.Mkfifo(fifo, 0o600))
	alive, err := os.OpenFile(fifo, os.O_RDONLY|syscall.O_NONBLOCK, 0)
	i.do(err)
	defer alive.Close()
	own, err := os.OpenFile(fifo, os.O_WRONLY, 0) // open while simctl runs
	i.do(err)
	compiler := script(i.t, dir, fmt.Sprintf("mktemp; exec >'%s'; echo; exec sleep 3600", fifo))
	var out bytes.Buffer
	cmd := i.command(args...)
	cmd.Env, cmd.Stdout, cmd.Stderr = append(cmd.Env, "GOFLAGS=-toolexec="+compiler), &out, &out
	i.do(cmd.Start())
	ended := make(chan error, 1)
	go func() {
		ended <- cmd.Wait()
		own.Close()
	}()
	if _, err := alive.Read(make([]byte, 1)); err != nil {
		i.t.Fatalf("no compiler was started: %v\n%s", <-ended, &out)
	}
	i.do(cmd.Process.Signal(sig))
	_, err = io.Copy(io.Discard, alive)
	i.do(err)
	return exitCode(i.t, <-ended)
}

func TestSweepSignalsLeaveNothingBehind(t *testing.T) {
	hangups := make(chan os.Signal, 1)
	signal.Notify(hangups, syscall.SIGHUP) // or under nohup, simctl would ignore it too
	defer signal.Stop(hangups)
	module := fixtureIn(t, t.TempDir())
	module.write("go.mod", "module example.com/idle\n\ngo 1.27\n")
	module.write("main.go", "package main\n\nfunc main() {}\n")
	module.write("main_test.go", "package main\n\nimport \"testing\"\n\nfunc TestIdle(*testing.T) {}\n")
	commands := []string{"run --test ..TestIdle", "exercise check", "stress .", "maelstrom test -w echo --bin .", "site out", "zoo 24", "zoo 24 --build buggy"}
	for _, command := range testlevel.Cases(t, 1, commands) {
		for _, sig := range []syscall.Signal{syscall.SIGINT, syscall.SIGTERM, syscall.SIGHUP, syscall.SIGKILL} {
			t.Run(fmt.Sprint(command, "/", sig), func(t *testing.T) {
				in, temp := fixtureIn(t, module.dir), t.TempDir()
				if in.env = []string{"TMPDIR=" + temp, "GOTMPDIR="}; sweep.On() {
					in.installed()
				}
				code := in.signalWhileCompiling(sig, strings.Fields(command)...)
				if left, _ := os.ReadDir(temp); sig != syscall.SIGKILL && (code != 130 || len(left) > 0) {
					t.Errorf("exit %d and the temporary files %v, want 130 and none", code, left)
				}
			})
		}
	}
}

func TestHangupStaysIgnoredUnderNohup(t *testing.T) {
	cmd := fixtureIn(t, t.TempDir()).command()
	cmd.Path, cmd.Args = "/bin/sh", []string{"sh", "-c", `trap '' HUP; exec "$0" run endless`, simctlPath}
	u := startCommand(t, cmd)
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", cmd.Process.Pid))
	if !regexp.MustCompile(`SigIgn:\s+\w+[13579bdf]\n`).Match(status) { // the lowest bit
		t.Errorf("SIGHUP is not ignored: %v\n%s", err, status)
	}
	u.signal(syscall.SIGTERM)
	u.wait()
}
