// Package child owns the child processes and temporary files of this process, so that none outlives it.
//
// A program calls [Shutdown] before it ends, or [Exit] from its signal handler. On Linux the children and their
// descendants also die if it is killed. Without process groups, as on Windows, only direct children are stopped.
package child

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
)

// owned is what Shutdown must undo.
var owned = struct {
	sync.Mutex
	running map[*Cmd]bool
	paths   map[string]bool
}{running: map[*Cmd]bool{}, paths: map[string]bool{}}

// Shutdown kills all children, waits for them, and removes all temporary files.
func Shutdown() {
	owned.Lock()
	defer owned.Unlock()
	shutdown()
}

// Exit is Shutdown and os.Exit. Meanwhile other calls of this package block, so nothing new is started,
// and no caller reports a killed child as a failure.
func Exit(code int) {
	owned.Lock()
	shutdown()
	os.Exit(code)
}

func shutdown() {
	for c := range owned.running {
		_ = c.Kill() // it may have ended
	}
	for c := range owned.running {
		c.awaitDescendants()
	}
	for path := range owned.paths {
		for try := 0; try < 10 && os.RemoveAll(path) != nil; try++ { // another goroutine may be adding files
		}
	}
	clear(owned.running)
	clear(owned.paths)
}

// Create calls a function that makes a temporary file or folder, which lasts until Remove or Shutdown.
// Shutdown waits for the function, which must not use this package.
func Create(create func() (path string, err error)) (string, error) {
	owned.Lock()
	defer owned.Unlock()
	path, err := create()
	if err == nil {
		owned.paths[path] = true
	}
	return path, err
}

// TempDir makes a temporary folder. It is in GOTMPDIR if that is set, as programs may not be allowed to run elsewhere.
func TempDir() (string, error) {
	parent, err := filepath.Abs(cmp.Or(os.Getenv("GOTMPDIR"), configured("GOTMPDIR"), os.TempDir()))
	if err != nil {
		return "", err
	}
	dir, err := Create(func() (string, error) { return os.MkdirTemp(parent, "sim") })
	if err != nil {
		return "", fmt.Errorf("cannot make a temporary folder: %w; set TMPDIR or GOTMPDIR", err)
	}
	return dir, nil
}

// IsTemp reports whether a path is one that TempDir or Create has returned.
func IsTemp(path string) bool {
	owned.Lock()
	defer owned.Unlock()
	return owned.paths[path]
}

// configured is the value that go env -w has set for a variable.
func configured(variable string) string {
	config, _ := os.UserConfigDir()
	settings, _ := os.ReadFile(cmp.Or(os.Getenv("GOENV"), filepath.Join(config, "go", "env"))) // it need not exist
	for line := range strings.Lines(string(settings)) {
		if value, ok := strings.CutPrefix(line, variable+"="); ok {
			return strings.TrimSpace(value)
		}
	}
	return ""
}

// MkdirAll makes folders within a temporary one. Unlike os.MkdirAll, it cannot bring back what Exit has removed.
func MkdirAll(dir string) error {
	owned.Lock()
	defer owned.Unlock()
	return os.MkdirAll(dir, 0o777)
}

// Remove removes a temporary file or folder now.
func Remove(path string) {
	os.RemoveAll(path)
	owned.Lock()
	defer owned.Unlock()
	delete(owned.paths, path)
}
