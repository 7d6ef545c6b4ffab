package overlay

import (
	"fmt"
	"go/ast"
	"go/build"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"distsim/internal/dev/testlevel"
)

// A patch point that is gone stops the build. These tests are for what a release of Go adds, which no patch notices.

// runtimeWaits are the reasons with which a goroutine keeps the baton, or which only the runtime's own goroutines have.
var runtimeWaits = strings.Fields(`Zero GCAssistMarking DumpingHeap GarbageCollection GarbageCollectionScan PanicWait GCAssistWait
	GCSweepWait GCScavengeWait FinalizerWait ForceGCIdle UpdateGOMAXPROCSIdle TraceReaderBlocked WaitForGCCycle GCWorkerIdle
	GCWorkerActive Preempted DebugCall GCMarkTermination StoppingTheWorld FlushProcCaches TraceGoroutineStatus TraceProcStatus
	PageTraceFlush Coroutine GCWeakToStrongWait CleanupWait`)

func TestWaitReasonsAreKnown(t *testing.T) {
	text, err := fs.ReadFile(stdlib(t), "runtime/runtime2.go")
	if err != nil {
		t.Fatal(err)
	}
	var reasons []string
	for _, m := range regexp.MustCompile(`(?m)^\twaitReason(\w+) `).FindAllSubmatch(text, -1) {
		reasons = append(reasons, string(m[1]))
	}
	for _, r := range reasons {
		if slices.Contains(programWaits, r) == slices.Contains(runtimeWaits, r) {
			t.Errorf("waitReason%s must be in one of programWaits and runtimeWaits: does it wait for another goroutine of the program?", r)
		}
	}
	for _, r := range programWaits {
		if !slices.Contains(reasons, r) {
			t.Errorf("the runtime has no waitReason%s", r)
		}
	}
}

// watched are the runtime's functions whose results or timing a seed does not determine, or only together with GOGC.
var watched = strings.Fields(`cheaprand cheaprand64 cheaprandn bootstrapRand readRandom getrandom vgetrandom1
	cputicks nanotime1 walltime time_now Syscall6 newm entersyscallblock Gosched goyield newproc1 injectglist`)

// linked matches what other packages take from the runtime by name.
var linked = regexp.MustCompile(`(?mi)^//go:linkname \S+ runtime\.(\w*(?:rand|nanotime|walltime|cputicks|fcntl|syscall)\w*)$`)

// sources lists the uses of the watched functions, as "function caller", and the links, as "function file".
func sources(src fs.FS, builds func(dir, name string) bool) (found []string, err error) {
	err = fs.WalkDir(src, ".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && (name == "cmd" || d.Name() == "testdata"):
			return fs.SkipDir
		case !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go"):
			return nil
		}
		text, err := fs.ReadFile(src, name)
		inRuntime := path.Dir(name) == "runtime"
		if err != nil || !inRuntime && !strings.Contains(string(text), "//go:linkname") || !builds(path.Split(name)) {
			return err
		}
		if inRuntime {
			uses, err := callers(text)
			found = append(found, uses...)
			return err
		}
		for _, m := range linked.FindAllSubmatch(text, -1) {
			found = append(found, fmt.Sprintf("%s %s", m[1], path.Dir(name)+"/"))
		}
		return nil
	})
	slices.Sort(found)
	return slices.Compact(found), err
}

func callers(text []byte) (found []string, err error) {
	file, err := parser.ParseFile(token.NewFileSet(), "", text, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	for _, decl := range file.Decls {
		f, ok := decl.(*ast.FuncDecl)
		if !ok || f.Body == nil {
			continue
		}
		for node := range ast.Preorder(f.Body) {
			if id, ok := node.(*ast.Ident); ok && slices.Contains(watched, id.Name) {
				found = append(found, id.Name+" "+nameOf(f))
			}
		}
	}
	return found, nil
}

func inGuests(dir, name string) bool {
	c := build.Default
	c.GOOS, c.CgoEnabled = "linux", false
	return slices.ContainsFunc([]string{"amd64", "arm64"}, func(arch string) bool {
		c.GOARCH = arch
		ok, _ := c.MatchFile(filepath.Join(c.GOROOT, "src", dir), name)
		return ok
	})
}

func TestSourcesOfNondeterminismAreKnown(t *testing.T) {
	testlevel.Costly(t)
	found, err := sources(stdlib(t), inGuests)
	if err != nil || len(found) < 50 {
		t.Fatalf("%d sources, error %v", len(found), err)
	}
	known, err := os.ReadFile("testdata/sources.txt")
	if err != nil {
		t.Fatal(err)
	}
	for _, source := range found {
		if !strings.Contains(string(known), "\n"+source+"\n") {
			t.Errorf("new: %s", source)
		}
	}
	if t.Failed() {
		t.Log("patch each of these, or make sure that a guest cannot observe it; then add it to testdata/sources.txt")
	}
}

func TestSourcesFindsCallsAndLinks(t *testing.T) {
	found, err := sources(fstest.MapFS{
		"runtime/a.go": {Data: []byte("package runtime\nfunc (q *queue) pick() { _ = cheaprandn(3) }")},
		"dice/a.go":    {Data: []byte("package dice\n//go:linkname roll runtime.cheaprand\nfunc roll() uint32")},
	}, func(_, _ string) bool { return true })
	if want := []string{"cheaprand dice/", "cheaprandn queue.pick"}; err != nil || !slices.Equal(found, want) {
		t.Errorf("sources = %q, %v; want %q", found, err, want)
	}
}
