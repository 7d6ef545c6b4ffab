package cli_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"distsim/cmd/simctl/internal/export"
	"distsim/internal/describe/portable"
	"distsim/internal/dev/testlevel"
)

// Whatever the verdict, an export that is written is a success.
func TestExportWritesEveryFormat(t *testing.T) {
	dir := t.TempDir()
	for _, f := range export.Formats() {
		in := &invocation{t: t, dir: dir, real: true}
		toFile := in.run("export", "split-brain", "--set", "ops=40", "--format", f.Name, "-o", f.Name)
		data, err := os.ReadFile(filepath.Join(dir, f.Name))
		hasNote := f.Name == "jepsen" // about keys; see TestExportForKnossos
		if toFile.code != 0 || toFile.stdout != "" || (toFile.stderr != "") != hasNote || err != nil {
			t.Errorf("%s: exit %d, %v\n%.500s%s", f.Name, toFile.code, err, toFile.stdout, toFile.stderr)
		}
		if shown := in.run("export", "split-brain", "--set", "ops=40", "--format", f.Name); shown.code != 0 || shown.stdout != string(data) || len(data) == 0 {
			t.Errorf("%s: exit %d, and the standard output differs from the file (%d and %d bytes)\n%s", f.Name, shown.code, len(shown.stdout), len(data), shown.stderr)
		}
	}
}

// The run of a plan is that of its seed.
func TestExportOfAPlan(t *testing.T) {
	in := fixtureIn(t, t.TempDir())
	in.run("run", "doomed", "--seed", "3", "--out", "p.yaml")
	plan, seed := in.run("export", "p.yaml", "--format", "jsonl"), in.run("export", "doomed", "--seed", "3", "--format", "jsonl")
	if plan.code != 0 || seed.code != 0 || hashIn(t, plan.stdout) != hashIn(t, seed.stdout) {
		t.Errorf("exit %d and %d, and other runs:\n%.300s\n%.300s%s", plan.code, seed.code, plan.stdout, seed.stdout, plan.stderr)
	}
}

func hashIn(t *testing.T, text string) string {
	t.Helper()
	run, err := portable.Read(strings.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	return run.Header.Hash
}

// Nothing runs that cannot be written: the judge of "endless" would never end.
func TestExportRefusesBadInputFirst(t *testing.T) {
	dir := t.TempDir()
	if err := os.Mkdir(filepath.Join(dir, "folder"), 0o755); err != nil {
		t.Fatal(err)
	}
	for args, want := range map[string]string{
		"export endless":                                "--format is required; choose one of these:\n  jsonl",
		"export endless --format jsonk":                 `unknown format "jsonk" (did you mean "jsonl"?); the formats are:` + "\n  jsonl",
		"export endless --format jsonl -o none/run/":    "--out: cannot write",
		"export endless --format jsonl -o folder":       "folder is a directory",
		"export endless --format jsonl --out=":          "--out: want a file",
		"export --format jsonl":                         "needs a plan file or scenario",
		"export endles --format jsonl":                  `did you mean "endless"`,
		"export endless --format jsonl --set asks=many": "--set",
		"export calm --format porcupine":                "--format porcupine: this format shows histories of key-value maps",
	} {
		r := fixtureIn(t, dir).run(strings.Fields(args)...)
		if r.code != 2 || !strings.Contains(r.stderr, want) || r.stdout != "" {
			t.Errorf("%s: exit %d, want 2 and %q\n%s%s", args, r.code, want, r.stdout, r.stderr)
		}
	}
	if left, _ := os.ReadDir(dir); len(left) != 1 {
		t.Errorf("something is left: %v", left)
	}
}

func TestExportOfAGoTest(t *testing.T) {
	testlevel.Costly(t)
	if testing.Short() {
		t.Skip("compiles a test binary")
	}
	const test = "distsim/internal/hunt/remote/endtoend.TestRegister"
	r := inModule(t, "").run("export", "--test", test, "--seed", "3", "--format", "jsonl")
	run, err := portable.Read(strings.NewReader(r.stdout))
	if r.code != 0 || err != nil {
		t.Fatalf("exit %d, %v\n%s", r.code, err, r.stderr)
	}
	if len(run.Operations) != 8 || run.Operations[0].Call != "write(1)" || run.Operations[0].Outcome != "ok" || run.Operations[0].Answer == "" {
		t.Errorf("operations %+v, want 8 that begin with write(1)", run.Operations)
	}
	out := t.TempDir()
	inModule(t, "").run("hunt", "--test", test, "--seeds", "1-60", "--out", out, "--no-explain")
	plans, _ := filepath.Glob(filepath.Join(out, "*.yaml"))
	if len(plans) == 0 {
		t.Fatal("the hunt found no failure to draw")
	}
	if r := inModule(t, "").run("export", plans[0], "--format", "porcupine"); r.code != 0 || !strings.Contains(r.stdout, `"Description":"c1#1 write(1)`) {
		t.Errorf("porcupine: exit %d, want a page with write(1)\n%s", r.code, r.stderr)
	}
	for _, command := range [][]string{{"export", plans[0], "--format", "jepsen", "-o"}, {"replay", plans[0], "--history"}} {
		file := filepath.Join(out, command[0])
		if r := inModule(t, "").run(append(command, file)...); r.code != 0 {
			t.Fatalf("%v: exit %d\n%s", command, r.code, r.stderr)
		}
		if r := inModule(t, "").run("check", file, "--initial", "0"); r.code != 1 || !strings.Contains(r.stdout, "read") {
			t.Errorf("check after %v: exit %d, want the wrong read\n%s%s", command, r.code, r.stdout, r.stderr)
		}
	}
}

// What is exported for Jepsen comes to the same verdict here.
func TestExportedHistoryIsChecked(t *testing.T) {
	in := &invocation{t: t, dir: t.TempDir(), real: true}
	for scenario, code := range map[string]int{"stale-read": 1, "stale-read-index": 0} {
		in.run("export", scenario, "--format", "jepsen", "-o", "h.edn")
		if r := in.run("check", "h.edn"); r.code != code {
			t.Errorf("%s: exit %d, want %d\n%s%s", scenario, r.code, code, r.stdout, r.stderr)
		}
	}
	if r := in.run("run", "kv-crdt", "--history", "h.jsonl"); r.code != 0 {
		t.Errorf("--history of replicated data types: exit %d\n%s", r.code, r.stderr)
	}
}
