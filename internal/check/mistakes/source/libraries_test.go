package source

import (
	"os"
	"reflect"
	"slices"
	"testing"
	"testing/fstest"
)

type server struct{}

func TestCallsInALibraryAreNamedWithTheirPackage(t *testing.T) {
	root, typ := t.TempDir(), reflect.TypeFor[server]()
	err := os.CopyFS(root, fstest.MapFS{
		"app/app.go": {Data: []byte(`package source
import "example.com/raft/v3"
type server struct{ core *raft.Core }
func (s server) Step() { s.core.Tick() }`)},
		"raft/core.go": {Data: []byte(`package raft
import ("math/rand"; "time")
type Core struct{}
func (c *Core) Tick() { rand.Intn(10) }
func (c *Core) Unused() { time.Now() }`)},
	})
	if err != nil {
		t.Fatal(err)
	}
	m := moduleAround(root)
	m.root, m.path, m.libraries = root+"/app", typ.PkgPath(), map[string]string{"example.com/raft/v3": root + "/raft"}
	got := m.scan([]Root{{Type: typ}}, 0, false).libraryCalls
	if want := []string{"math/rand.Intn in package example.com/raft/v3 (core.go:4)"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
