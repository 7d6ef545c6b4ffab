package main

import (
	"os"
	"testing"
	"testing/fstest"
)

func TestACallThatWindowsLacksIsFound(t *testing.T) {
	dir := t.TempDir()
	if err := os.CopyFS(dir, fstest.MapFS{
		"go.mod":    {Data: []byte("module m\ngo 1.27\n")},
		"m_test.go": {Data: []byte(`package m; import "syscall"; func f() { syscall.Mkfifo("", 0) }`)},
	}); err != nil {
		t.Fatal(err)
	}
	if mac, windows := check(dir, "darwin/arm64"), check(dir, "windows/amd64"); mac != nil || windows == nil {
		t.Errorf("got %v for macOS and %v for Windows, want an error only for Windows", mac, windows)
	}
}
