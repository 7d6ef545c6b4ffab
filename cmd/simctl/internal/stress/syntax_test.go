//go:build linux && (amd64 || arm64)

package stress

import (
	"os"
	"regexp"
	"testing"
	"testing/fstest"
)

// The file stands for one that only a newer compiler accepts. So simctl must refuse it before it asks the compiler.
func TestSourceThatCannotBeParsedIsRefused(t *testing.T) {
	dir := t.TempDir()
	files := fstest.MapFS{}
	for name, text := range map[string]string{
		"go.mod":           "module m\n\ngo 1.27\n",
		"labrpc/rpc.go":    "package labrpc\n",
		"newer/newer.go":   "package newer\n\nfunc F() { _ = true ? 1 : 2 }\n",
		"lab/lab_test.go":  "package lab\n\nimport (\n_ \"m/labrpc\"\n_ \"m/newer\"\n)\n",
		"other/my_test.go": "package other\n\nimport _ \"m/newer\"\n",
	} {
		files[name] = &fstest.MapFile{Data: []byte(text)}
	}
	if err := os.CopyFS(dir, files); err != nil {
		t.Fatal(err)
	}
	for pkg, opt := range map[string]Options{"./lab": {}, "./other": {NamesSites: true}} {
		err := must(Find(t.Context(), dir, []string{pkg}, opt))(t)[0].build(t.Context())
		if err == nil || !regexp.MustCompile(`newer\.go:3:.*; correct that file$`).MatchString(err.Error()) {
			t.Errorf("%s: got %v, want simctl's own error about newer.go", pkg, err)
		}
	}
}
