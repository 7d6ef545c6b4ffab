package source

import (
	"os"
	"runtime"
	"strings"
	"testing"
	"testing/fstest"
)

func TestRecorders(t *testing.T) {
	const hunt = "simtest.Run(t, cfg, func() {\nuse()\n})"
	const later, changed = "code runs after the seeds", "may change the variable rec"
	const recorder = "type counter struct{ n int }\nfunc (c *counter) AfterStep() { c.n++ }\n"
	for _, x := range []struct{ name, declarations, body, want string }{
		{"the last statement", "", "n := 1\n" + hunt, ""},
		{"a later statement", "", hunt + "\ncheck(n)", later},
		{"in the same line", "", "simtest.Run(t, config(), f); check(n)", later},
		{"a defer", "", "defer check()\n" + hunt, later},
		{"a defer of a callback", "", "f := func() { defer done() }\n" + hunt, ""},
		{"a loop", "", "for range 2 {\n" + hunt + "\n}", ""},
		{"after a loop", "", "for range 2 {\n" + hunt + "\n}\ncheck(n)", later},
		{"a branch", "", "if x {\n" + hunt + "\n} else {\nother()\n}", ""},
		{"a case", "", "switch {\ncase x:\n" + hunt + "\ndefault:\nother()\n}", ""},
		{"a condition", "", "if simtest.Run(t) {\ncheck(n)\n}", later},
		{"further hunts", "", hunt + "\nsimtest.Check(t, cfg, f)\nt.Run(name, func() { simtest.Check(t, cfg, f) })", ""},
		{"a further subtest", "", hunt + "\nt.Run(name, func() { check(n) })", later},
		{"a map that the callback reads", "", "rec := map[int]bool{}\nsimtest.Run(t, cfg, func(w *sim.World) {\nrec[1] = !rec[1]\n})", changed},
		{"a variable of one run", "", "simtest.Run(t, cfg, func(w *sim.World) {\nrec := 0\nadd(func() { rec++ })\n})", ""},
		{"a setting", "", "rec := config()\nrec.Seeds = 1\n" + hunt, ""},
		{"a counter", "var rec int\nfunc use() { rec++ }", hunt, changed},
		{"a counter of another test", "var rec int\nfunc other() { rec++ }", hunt, ""},
		{"a list that is only read", "var rec = []int{1}\nfunc use() int { return rec[0] }", hunt, ""},
		{"an invariant", recorder + "var rec = &counter{}\nfunc use() { w.AddInvariant(rec) }", hunt, changed},
		{"a buffer", "var rec bytes.Buffer\nfunc use() { fmt.Fprint(&rec) }", hunt, changed},
		{"a method that only the simulator calls", "var rec int\ntype spy int\nfunc (spy) AfterStep() { rec++ }\nfunc use() { add(spy(0)) }", hunt, changed},
		{"a kit", recorder + "var rec = Kit{Server: func() any { return &counter{} }}\nfunc use() { rec.Build() }", hunt, ""},
	} {
		root := t.TempDir()
		text := "package app\nimport \"distsim/sim/simtest\"\n" + x.declarations + "\nfunc TestX(t *testing.T) {\n" + x.body + "\n}\n"
		if err := os.CopyFS(root, fstest.MapFS{"go.mod": {Data: []byte("module app")}, "app_test.go": {Data: []byte(text)}}); err != nil {
			t.Fatal(err)
		}
		m := moduleAround(root)
		m.packages["app"] = m.parse("app", root, true)
		line := 1 + strings.Count(text[:strings.Index(text, "simtest.Run")], "\n")
		got := m.recorder([]Call{{runtime.Frame{Function: "app.TestX", File: "app_test.go", Line: line}, "distsim/sim/simtest.Run"}})
		if !strings.Contains(got, x.want) || x.want == "" && got != "" {
			t.Errorf("%s: got %q, want %q", x.name, got, x.want)
		}
	}
}

func TestATestWithoutSourcesMayHaveARecorder(t *testing.T) {
	if got := Recorder([]Call{{Frame: runtime.Frame{Function: "elsewhere.TestX"}}}); !strings.Contains(got, "is not at hand") {
		t.Errorf("got %q", got)
	}
}
