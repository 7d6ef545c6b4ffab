package lab

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"distsim/cmd/simctl/internal/lab/watch"
	"distsim/internal/doubt"
)

func TestAssignedVariables(t *testing.T) {
	for code, want := range map[string]string{
		"var a int; func f() { a = 1 }":                    "a",
		"func f() { other[1].x++ }":                        "other",
		"func (s *server) init() { other = nil }":          "other",
		"var a int; func init() { a = 1 }":                 "",
		"var a int; func f() { a := 1; a++ }":              "",
		"func f(other int) { other = 1 }":                  "",
		"var a int; func f(s *server) { s.a = a; _ = a }":  "",
		"var a int; func f(m map[int]int) { m[a] = a + 1}": "",
	} {
		packages, _ := parsePackages(map[string][]byte{"a.go": []byte("package p;" + code), "b.go": []byte("package p; var other []point")})
		if got := packages["."].assigned(); got != want {
			t.Errorf("%s assigns to %q, want %q", code, got, want)
		}
	}
}

func TestCodeThatOnlyTheCompilerUnderstandsIsNotChecked(t *testing.T) {
	packages, unread := parsePackages(map[string][]byte{"a.go": []byte("package p; var a = true ? 1 : 2")})
	dir := t.TempDir() // has what a newer compiler would make of it
	if err := writeFiles(dir, map[string][]byte{"go.mod": []byte("module p\n"), "a.go": []byte("package p; var a = 1")}); err != nil {
		t.Fatal(err)
	}
	r, err := new(Grader).buildAndRun(t.Context(), dir, packages, unread)
	if err != nil || r.Verdict != NotChecked || !strings.Contains(r.Reason, "cannot parse a.go:1") {
		t.Errorf("got %+v and %v, want no grade", r, err)
	}
}

func TestOnlyEarnedPassesAreSolved(t *testing.T) {
	const pass = "simtest: TestA: PASS, no violations in seeds 1-50"
	for text, want := range map[string]Verdict{
		pass:                                     Solved,
		strings.Repeat("a print\n", 1000) + pass: Solved,
		"":                                       NotSolved,
		strings.TrimSuffix(pass, "0"):            NotSolved,
		pass + " (the test skipped 3 other runs)": NotSolved,
		pass + " without faults":                  NotSolved,
	} {
		var o Output
		fmt.Fprintf(&o, "%s\n%s\n", text, watch.Finished)
		if got := o.Result(true, 50); got.Verdict != want {
			t.Errorf("%.200q is %q, want %q", text, got.Verdict, want)
		}
	}
}

func TestStudentsGetNoAdviceOnTheTest(t *testing.T) {
	var o Output
	v := doubt.Verdict{Standing: doubt.List{{Name: doubt.NoSuccess, Text: "no operation succeeded", Remedy: "reply to requests"}}}
	fmt.Fprintf(&o, "--- FAIL: TestA\n    a_test.go:3: simtest: %s\n", strings.Join(v.Explain(50, doubt.InGo), "\n        "))
	got := o.Result(false, 50)
	if got.Reason != "Reply to requests." || !strings.Contains(got.Details, "no operation succeeded") || strings.Contains(got.Details, "Config.") {
		t.Errorf("the reason is %q, and the details are:\n%s", got.Reason, got.Details)
	}
}

func TestCSVStaysText(t *testing.T) {
	result := Result{Submission: "007", Exercise: "@a", Verdict: NotSolved, Reason: `=1;"2"`}
	want := filepath.FromSlash(`"./007","'@a","not solved",0,"'=1;""2""","","",1` + "\n")
	if got := result.CSV(); got != want {
		t.Errorf("got %s, want the row %s", got, want)
	}
}

func TestTheReasonHasTheCause(t *testing.T) {
	const outline = "\n            ✗ 2   0.050s  ask returned \"a\", but the server never\n                          answered\n            The plan has no faults."
	for output, want := range map[string]string{
		`Ask returned "a" (answered)` + outline:                     `ask returned "a", but the server never answered (answered)`,
		`Ask returned "a", but the… (answered)` + outline:           `ask returned "a", but the server never answered (answered)`,
		"Stale read (linearizable)" + outline:                       "Stale read (linearizable)",
		"deterministic violated, seed 2\n          non-determinism": "deterministic violated, seed 2: non-determinism",
	} {
		var o Output
		fmt.Fprintf(&o, "--- FAIL: TestA\n    a_test.go:3: %s\n", output)
		if got := o.Result(false, 50).Reason; got != want {
			t.Errorf("the reason is %q, want %q", got, want)
		}
	}
}

func TestCrashes(t *testing.T) {
	const refused = "fatal error: runtime: out of memory\n\nruntime.mallocgcLarge(0x3345?, 0x0, 0x1)\nruntime.mallocgc(%#x, 0x0, 0x1)\n"
	for text, want := range map[string]Verdict{
		fmt.Sprintf(refused, uint64(1<<40)):                               OutOfMemory,
		fmt.Sprintf(refused, 1<<20):                                       NotChecked,
		"fatal error: newosproc\n":                                        NotChecked,
		"fatal error: stack overflow\n":                                   NotSolved,
		"fatal error: out of memory\npanic: the first line was a print\n": NotSolved,
		"panic: a text of two lines\n\tfatal error: out of memory\n":      NotSolved,
	} {
		var c crash
		fmt.Fprint(&c, text)
		if got := c.explain(new(Output).Result(false, 50)); got.Verdict != want || got.Reason == noVerdict {
			t.Errorf("%q is %q (%s), want %q and the cause", text, got.Verdict, got.Reason, want)
		}
	}
}

func TestOnlyErrorsInTheCodeDoNotCompile(t *testing.T) {
	for out, want := range map[string]Verdict{
		"# m\n./my server.go:3:1: undefined: x":                                        NotCompiled,
		"# m/own\nown/a.go:3:1: undefined: x":                                          NotCompiled,
		"found packages a (a.go) and b (b.go) in /tmp/m":                               NotCompiled,
		"package m\n\timports m/a from a.go: import cycle not allowed":                 NotCompiled,
		"# m.test\n/go/pkg/tool/link: mapping output file failed: disk quota exceeded": NotChecked,
		"ambiguous import: found package os in multiple modules:":                      NotCompiled,
		"m: /go/pkg/tool/compile: signal: killed":                                      NotChecked,
		"# distsim/sim\n../distsim/sim/env.go:3:1: undefined: x":                       NotChecked,
		"/src/distsim/sim/a.go:3:1: module lookup disabled by GOPROXY=off":             NotChecked,
		"": NotChecked,
	} {
		if got := notBuilt(out, errors.New("exit status 1")); got.Verdict != want || got.Trouble != (want == NotChecked) {
			t.Errorf("%q gives %+v, want %q", out, got, want)
		}
	}
}

func TestAQuotedSummaryDoesNotCount(t *testing.T) {
	var o Output
	fmt.Fprint(&o, `--- FAIL: TestA
    --- FAIL: TestA/seed-2
        a-b c_test.go:3: the server said:
            a_test.go:3: simtest: TestA: FAIL (see above) after seeds 1-49
    a-b c_test.go:3: simtest: TestA: FAIL (see above) after seeds 1-2
`)
	if got := o.Result(false, 50); got.Seeds != 2 || got.Reason != "the server said:" {
		t.Errorf("got %d seeds and %q, want 2 and the first message", got.Seeds, got.Reason)
	}
}

func TestAPlanIsNotSavedThroughALink(t *testing.T) {
	temp, dir, other := t.TempDir(), t.TempDir(), t.TempDir()
	if err := os.CopyFS(temp, fstest.MapFS{"testdata/seed-1.yaml": {}}); err != nil {
		t.Fatal(err)
	}
	if err := os.Symlink(other, filepath.Join(dir, "testdata")); err != nil {
		t.Skip("this system has no symbolic links:", err)
	}
	_, err := keepFailure(temp, dir, "testdata/seed-1.yaml")
	if written, _ := os.ReadDir(other); err == nil || len(written) > 0 {
		t.Errorf("got %v and the files %v, want an error and none", err, written)
	}
}

func TestOnlyImportedCodeIsRead(t *testing.T) {
	dir := t.TempDir()
	err := os.CopyFS(dir, fstest.MapFS{
		"a.go":          {Data: []byte(`package a; import ("m/used"; "m/absent"; "m/../up")`)},
		"a_test.go":     {Data: []byte("package a")},
		"._a.go":        {Data: []byte("an editor's file")},
		"used/b.go":     {Data: []byte(`package used; import "m/used/too"`)},
		"used/too/c.go": {Data: []byte("package too")},
		"backup/a.go":   {Data: []byte("package a")},
	})
	if err != nil {
		t.Fatal(err)
	}
	code, err := readCode(dir, "m")
	if got, want := slices.Sorted(maps.Keys(code)), []string{"a.go", "used/b.go", "used/too/c.go"}; err != nil || !slices.Equal(got, want) {
		t.Errorf("got %q and %v, want %q", got, err, want)
	}
}

// A teacher may begin with a student's module, and write an external test.
func TestExerciseFromAModule(t *testing.T) {
	dir := t.TempDir()
	err := os.CopyFS(dir, fstest.MapFS{
		"go.mod":    {Data: []byte("module school/queue\n")},
		"README.md": {Data: []byte("# Queue\n" + instructions)},
		"a.go":      {Data: []byte("package queue")},
		"a_test.go": {Data: []byte(`package queue_test; import "school/queue"`)},
	})
	if err != nil {
		t.Fatal(err)
	}
	e, err := Load(dir)
	if err != nil {
		t.Fatal(err)
	}
	if task := string(e.task()); e.Module != "school/queue" || strings.Count(task, "## How to work") != 1 {
		t.Errorf("the module is %s, and the task:\n%s", e.Module, task)
	}
}
