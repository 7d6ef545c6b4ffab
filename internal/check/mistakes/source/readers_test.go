package source

import (
	"os"
	"slices"
	"testing"
	"testing/fstest"

	"distsim/internal/golist"
)

func TestOnlyEarlyCopiesOfTheReaderAreNamed(t *testing.T) {
	dir := t.TempDir()
	err := os.CopyFS(dir, fstest.MapFS{
		"variable.go": {Data: []byte("package p\nimport \"crypto/rand\"\nvar source = rand.Reader")},
		"init.go":     {Data: []byte("package p\nimport secure \"crypto/rand\"\nfunc init() {\nuse(secure.Reader) }")},
		"late.go":     {Data: []byte("package p\nimport \"crypto/rand\"\nfunc f() { use(rand.Reader) }\nvar g = func() { use(rand.Reader) }")},
	})
	if err != nil {
		t.Fatal(err)
	}
	var all []golist.Package
	for _, path := range []string{"0.example/ids", "~.example/ids"} {
		all = append(all, golist.Package{ImportPath: path, Dir: dir, Imports: []string{"crypto/rand"}, GoFiles: []string{"variable.go", "init.go", "late.go"}})
	}
	if got, want := earlyReaders(all), []string{"0.example/ids (init.go:4)", "0.example/ids (variable.go:3)"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
