package build

import (
	"os"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"distsim/internal/child"
)

func TestProgressCountsCompiledPackages(t *testing.T) {
	module := t.TempDir()
	err := os.CopyFS(module, fstest.MapFS{
		"go.mod": {Data: []byte("module m\n")},
		"a/a.go": {Data: []byte("package a\n")},
		"b/b.go": {Data: []byte("package b\n")},
	})
	if err != nil {
		t.Fatal(err)
	}
	cache := t.TempDir()
	for _, want := range []string{"compiled: 2)", "compiled: 0)"} { // the second build is cached
		temp := t.TempDir()
		cmd := child.GoCommand(t.Context(), module, []string{"GOTMPDIR=" + temp, "GOCACHE=" + cache, "GOWORK=off", "GOFLAGS="}, "build", "-work", "./...")
		cmd.OwnTemp = false
		if _, err := cmd.Text("go build"); err != nil {
			t.Fatal(err)
		}
		var out strings.Builder
		ticks := make(chan time.Time)
		stop := showProgress(&out, ticks, "m", temp)
		ticks <- time.Time{}
		stop()
		if !strings.Contains(out.String(), want) {
			t.Errorf("got %q, want %q in it", &out, want)
		}
	}
}
