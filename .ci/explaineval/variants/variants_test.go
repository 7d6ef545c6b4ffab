package variants

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"distsim/internal/dev/testlevel"
)

const original = `package p

import "fmt"

const (
	base    = 10
	derived = base + 1
	Public  = 1
)

const (
	first = iota
	second
)

type counter struct {
	n   int
	bug int
}

func (c *counter) add(_ string, more ...int) { c.n += len(more) }

func (counter) scale(n int) int { return n }

func (c counter) String() string { return "" }

func same[T any](v T) T { return v }

func Run() string {
	c := &counter{}
	c.add("x", 1, 2)
	if c.bug == second {
		c.n = -1
	}
	return fmt.Sprint(c.n, c.scale(3), derived, same(4))
}
`

func patched(replacements ...string) map[string][]byte {
	return map[string][]byte{"p/p.go": []byte(strings.NewReplacer(replacements...).Replace(original))}
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// driver prints each bug's result.
const driver = `package main

import (
	"fmt"

	"distsim/testdata/bugswitch"
	"merged/p"
)

func main() {
	for bugswitch.Bug = range 7 {
		fmt.Println(p.Run())
	}
}
`

func TestEachBugBehavesAsItsPatch(t *testing.T) {
	testlevel.Costly(t)
	m, want := must(NewMerger(patched())), "2 3 11 4\n"
	for _, c := range []struct {
		edits                 []string
		funcs, fields, output string
	}{
		{[]string{`import "fmt"`, "import \"fmt\"\nimport \"slices\"", "_ string", "s string", "len(more)", "len(s) + slices.Max(more)"},
			"[p.counter.add]", "[]", "3 3 11 4"},
		{[]string{"base    = 10", "base    = 20"}, "[p.Run]", "[]", "2 3 21 4"},
		{[]string{"scale(n int) int { return n }", "scale(n, by int) int { return n * by }", "scale(3)", "scale(3, 2)"},
			"[p.Run p.counter.scale]", "[]", "2 6 11 4"},
		{[]string{"n   int", "n, calls int", "c.n += len(more) }", "c.calls++; c.n = twice(c.calls + 3) }\nfunc twice(n int) int { return 2 * n }"},
			"[p.counter.add p.twice]", "[p.counter.calls]", "8 3 11 4"},
		{[]string{"T { return v }", "(zero T) { return zero }"}, "[p.same]", "[]", "2 3 11 0"},
	} {
		bug := must(m.AddPatch(patched(c.edits...)))
		if fmt.Sprint(bug.Funcs) != c.funcs || fmt.Sprint(bug.Fields) != c.fields {
			t.Errorf("%q: got %+v, want functions %s and fields %s", c.edits, bug, c.funcs, c.fields)
		}
		want += c.output + "\n"
	}
	if bug := m.AddFlag("p", "second"); !slices.Equal(bug.Funcs, []string{"p.Run"}) {
		t.Errorf("functions of the flag: got %v, want p.Run", bug.Funcs)
	}
	want += "-1 3 11 4\n"
	if got := runModule(t, must(m.Files())); got != want {
		t.Errorf("got:\n%swant:\n%s", got, want)
	}
}

func runModule(t *testing.T, files map[string][]byte) string {
	t.Helper()
	files["main.go"] = []byte(driver)
	files["go.mod"] = fmt.Appendf(nil, "module merged\ngo 1.27.0\nrequire distsim v0.0.0\nreplace distsim => %q\n", must(filepath.Abs("../../..")))
	dir := t.TempDir()
	if err := os.Mkdir(filepath.Join(dir, "p"), 0o777); err != nil {
		t.Fatal(err)
	}
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(dir, name), text, 0o666); err != nil {
			t.Fatal(err)
		}
	}
	cmd := exec.CommandContext(t.Context(), "go", "run", ".")
	cmd.Dir, cmd.Env = dir, append(os.Environ(), "GOWORK=off")
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return string(out)
}

func TestSomePatchesCannotBeSwitched(t *testing.T) {
	m, helper := must(NewMerger(patched())), []string{"func Run", "func helper() {}\nfunc Run"}
	must(m.AddPatch(patched(helper...)))
	for want, edits := range map[string][]string{
		"value or signature of Public":      {"Public  = 1", "Public  = 2"},
		"changes first":                     {"first = iota", "first = iota + 1"},
		"the type of counter.n":             {"n   int", "n   uint"},
		"removes the method counter.String": {`func (c counter) String() string { return "" }`, ""},
		"adds helper":                       helper,
	} {
		if _, err := m.AddPatch(patched(edits...)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want an error with %q", edits, err, want)
		}
	}
}
