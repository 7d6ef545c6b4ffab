package project

import (
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

// Opening one of these pipes would block.
func TestRefusesNamedPipes(t *testing.T) {
	try := func(files tree, pipe string) {
		t.Helper()
		dir := files.with("empty.yaml", "").write(t)
		must(t, syscall.Mkfifo(filepath.Join(dir, pipe), 0o644))
		_, err := Load(Request{Dir: dir})
		wantError(t, err, "a named pipe")
	}
	for _, text := range references {
		try(services(strings.ReplaceAll(text, "FILE", "pipe")), "pipe")
	}
	try(services("  s: {command: a, volumes: ['./pipe:/p']}"), "pipe")
	try(services(""), ".env")
	try(services(""), SimFile)
}
