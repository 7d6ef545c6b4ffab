//go:build unix

package child

import (
	"bufio"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"testing"

	"golang.org/x/sys/unix"
)

// A shell makes a temporary file, and starts a process that keeps its output open.
func TestDescendantsAndTheirFilesGo(t *testing.T) {
	for _, how := range []string{"context", "shutdown"} {
		t.Run(how, func(t *testing.T) {
			temp := t.TempDir()
			t.Setenv("GOTMPDIR", temp)
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			c := Command(ctx, "", "sh", "-c", `: >"$TMPDIR/file"; sleep 3600 & echo "$TMPDIR"; wait`)
			c.OwnTemp = true
			out, err := c.StdoutPipe()
			if err = errors.Join(err, c.Start()); err != nil {
				t.Fatal(err)
			}
			if session, err := unix.Getsid(c.Process.Pid); session != c.Process.Pid {
				t.Errorf("it is in session %d (%v), where a prompt on the terminal would stop it", session, err)
			}
			if dir, _ := bufio.NewReader(out).ReadString('\n'); filepath.Dir(dir) != temp {
				t.Errorf("TMPDIR is %q, want a folder in %s", dir, temp)
			}
			if how == "context" {
				cancel()
			} else {
				Shutdown()
			}
			_, _ = io.Copy(io.Discard, out) // until sleep has died
			if err := c.Wait(); err == nil {
				t.Error("the shell was not killed")
			}
			if left, _ := os.ReadDir(temp); len(left) > 0 {
				t.Errorf("files are left: %v", left)
			}
		})
	}
}

// cancelOnOutput ends a context when a command prints.
type cancelOnOutput context.CancelFunc

func (cancel cancelOnOutput) Write(p []byte) (int, error) {
	cancel()
	return len(p), nil
}

// The descendant prints once the shell has been reaped.
func TestContextEndsADescendantThatOutlivesTheCommand(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	c := Command(ctx, "", "sh", "-c", `(while kill -0 $$; do :; done; sh -c echo; sleep 3600) &`)
	c.Stdout = cancelOnOutput(cancel)
	if err := c.Run(); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v, want the error of the context", err)
	}
}

func TestTempDirFollowsGoEnv(t *testing.T) {
	parent := t.TempDir()
	t.Setenv("GOTMPDIR", "")
	t.Setenv("GOENV", filepath.Join(parent, "env"))
	if _, err := Go(t.Context(), "", nil, "env", "-w", "GOTMPDIR="+parent); err != nil {
		t.Fatal(err)
	}
	dir, err := TempDir()
	if err != nil || filepath.Dir(dir) != parent {
		t.Fatalf("got %s, %v; want a folder in %s", dir, err, parent)
	}
	Shutdown()
	if _, err := os.Stat(dir); err == nil {
		t.Error("Shutdown has left the folder")
	}
}

func TestErrorSaysWhy(t *testing.T) {
	for script, want := range map[string]string{"echo a >&2; echo b >&2; false": "it failed:\n  a\n  b", "exit 7": "it failed:\n  exit status 7"} {
		if _, err := Command(t.Context(), "", "sh", "-c", script).Text("it"); err == nil || err.Error() != want {
			t.Errorf("%s: got %q, want %q", script, err, want)
		}
	}
}
