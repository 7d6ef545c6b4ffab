package maelstrom_test

import (
	"bufio"
	"io"
	"os"
	"path/filepath"
	"syscall"
	"testing"
)

// A process of the program holds a named pipe open, so the pipe ends when the last of them is gone.
func TestNoProcessOutlivesSimctl(t *testing.T) {
	needs(t, "bash")
	for _, defect := range []string{"child", "spin", "child-and-spin"} {
		path := filepath.Join(t.TempDir(), "alive")
		if err := syscall.Mkfifo(path, 0o600); err != nil {
			t.Fatal(err)
		}
		cmd := command(badLockstep(defect, path).command(t, "--seeds", "1")...)
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		alive, err := os.Open(path)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := bufio.NewReader(alive).ReadString('\n'); err != nil {
			t.Fatal(err)
		}
		if defect != "child" {
			cmd.Process.Kill()
		}
		if err := cmd.Wait(); (err == nil) != (defect == "child") {
			t.Errorf("%s: simctl ended with %v", defect, err)
		}
		io.Copy(io.Discard, alive) // if it never returns, a process is left
		alive.Close()
	}
}
