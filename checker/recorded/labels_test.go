package recorded

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"distsim/checker"
	"distsim/internal/dev/testlevel"
)

// judged reads and judges a file.
func judged(t *testing.T, file string, opt Options) checker.Verdict {
	t.Helper()
	f, err := os.Open(file)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	opt.Name = file
	h, err := Read(f, opt)
	if err != nil {
		t.Fatal(err)
	}
	results, err := h.Judge(0)
	if err != nil {
		t.Fatal(err)
	}
	return checker.Merge(results).Verdict
}

func verdictOf(holds bool) checker.Verdict {
	if holds {
		return checker.Holds
	}
	return checker.Violated
}

// porcupineDir is where the module lies.
func porcupineDir(t testing.TB) string {
	t.Helper()
	out, err := exec.Command("go", "list", "-m", "-f", "{{.Dir}}", "github.com/anishathalye/porcupine").Output()
	dir := strings.TrimSpace(string(out))
	if err != nil || dir == "" {
		t.Skipf("Porcupine's module is not here: %v", err)
	}
	return dir
}

// Porcupine's own tests say what they expect of their files: 102 logs of etcd, and six of a
// key-value store. They are read from its module.
func TestVerdictsOfPorcupinesTests(t *testing.T) {
	testlevel.Costly(t)
	dir := porcupineDir(t)
	tests, err := os.ReadFile(filepath.Join(dir, "porcupine_test.go"))
	if err != nil {
		t.Fatal(err)
	}
	expected := regexp.MustCompile(`checkJepsen\(t, (\d+), (true|false)\)`).FindAllStringSubmatch(string(tests), -1)
	for _, m := range expected {
		file := filepath.Join(dir, "test_data", "jepsen", "etcd_"+strings.Repeat("0", 3-len(m[1]))+m[1]+".log")
		if got, want := judged(t, file, Options{RefusalsTell: true}), verdictOf(m[2] == "true"); got != want {
			t.Errorf("%s: %v, want %v", filepath.Base(file), got, want)
		}
	}
	files, _ := filepath.Glob(filepath.Join(dir, "test_data", "kv", "*.txt"))
	for _, file := range files {
		if got, want := judged(t, file, Options{}), verdictOf(strings.HasSuffix(file, "ok.txt")); got != want {
			t.Errorf("%s: %v, want %v", filepath.Base(file), got, want)
		}
	}
	if len(expected) < 100 || len(files) < 6 {
		t.Errorf("there are only %d logs and %d files", len(expected), len(files))
	}
}

// Histories that knossos publishes, labelled by its authors, lie beside the project where it is
// developed.
func TestVerdictsOfKnossos(t *testing.T) {
	files, _ := filepath.Glob(filepath.Join("..", "..", "..", "shared", "histories", "knossos", "*", "*", "*.edn"))
	if len(files) == 0 {
		t.Skip("the histories of knossos are not here")
	}
	for _, file := range files {
		want := verdictOf(filepath.Base(filepath.Dir(file)) == "good")
		if got := judged(t, file, Options{Initial: "0", NilIsUnknown: true}); got != want {
			t.Errorf("%s: %v, want %v", filepath.Base(file), got, want)
		}
	}
}
