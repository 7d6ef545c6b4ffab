package main

import (
	"os"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

func TestRealCallsStayOutOfTheSystemLayer(t *testing.T) {
	const source = `package linux

import (
	_ "os"
	sys "syscall"
	_ "unsafe"
)

var open, exit = sys.Open, sys.Exit

func pure() (sys.Timespec, string) { return sys.NsecToTimespec(1), sys.Errno(2).Error() }
`
	dir := t.TempDir()
	err := os.CopyFS(dir, fstest.MapFS{
		"go.mod":                               {Data: []byte("module distsim\ngo 1.27\n")},
		"internal/guests/system/linux/unix.go": {Data: []byte(source)},
		"internal/guests/tracer/unix.go":       {Data: []byte(source)},
	})
	if err != nil {
		t.Fatal(err)
	}
	found, err := lint(dir, nil)
	var got []string
	for _, f := range found.findings {
		what, _, _ := strings.Cut(f.message, ";")
		got = append(got, what)
	}
	want := []string{"realcall: import of os", "realcall: use of syscall.Open", "realcall: use of syscall.Exit"}
	if err != nil || !slices.Equal(got, want) {
		t.Errorf("got %q, %v, want %q", got, err, want)
	}
}
