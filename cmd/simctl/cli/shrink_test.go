package cli_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"distsim/internal/plan/planfile"
)

// A shrunk plan repeats its failure as it says, and the same input gives the same bytes.
func TestShrink(t *testing.T) {
	dir := t.TempDir()
	in := &invocation{t: t, dir: dir, real: true}
	r := in.run("shrink", "even-cluster", "--seed", "1", "-o", "small.yaml")
	if r.code != 0 || !strings.Contains(r.stdout, "shrunk counterexample for raft.commit-on-disk") || !strings.Contains(r.stdout, "simctl replay ./small.yaml") && !strings.Contains(r.stdout, "simctl replay small.yaml") {
		t.Fatalf("exit %d\n%s%s", r.code, r.stdout, r.stderr)
	}
	data, err := os.ReadFile(filepath.Join(dir, "small.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	plan, err := planfile.Decode("small.yaml", data)
	if err != nil || len(plan.Faults) > 0 || plan.Expect.Properties[0].Name != "raft.commit-on-disk" {
		t.Errorf("%v, want a plan without faults that expects the violation:\n%s", err, data)
	}
	if replay := in.run("replay", "small.yaml"); replay.code != 0 || !strings.Contains(replay.stdout, "Exact replay") {
		t.Errorf("replay: exit %d\n%s%s", replay.code, replay.stdout, replay.stderr)
	}
	if again := in.run("shrink", "even-cluster", "--seed", "1"); again.code != 0 || again.stdout != string(data) || !strings.Contains(again.stderr, "operations") {
		t.Errorf("the plan on standard output is another one, or there is no summary:\n%s%s", again.stdout, again.stderr)
	}
}

// What cannot be shrunk is said in a line.
func TestShrinkNothing(t *testing.T) {
	for line, want := range map[string]struct {
		code int
		text string
	}{
		"calm":                             {1, "seed 1 of calm passes"},
		"doomed --property answerd":        {2, `no property "answerd" (did you mean "answered"?)`},
		"calm --property answered":         {1, "does not violate answered or any other property"},
		"flaky --seed 5 -o no/such/place/": {2, "--out: "},
		"nowhere.yaml":                     {2, "nowhere.yaml"},
		"nowhere.yaml --seed 3":            {2, "already sets the seed"},
		"calm --out=":                      {2, "want a file"},
		"":                                 {2, "needs a plan file or scenario"},
	} {
		r := on(t, append([]string{"shrink"}, strings.Fields(line)...)...)
		if r.code != want.code || !strings.Contains(r.stderr, want.text) || r.stdout != "" {
			t.Errorf("shrink %s: exit %d, want %d and %q in\n%s%s", line, r.code, want.code, want.text, r.stderr, r.stdout)
		}
	}
}

// An interrupted search writes what it has.
func TestShrinkInterrupted(t *testing.T) {
	u := start(t, "shrink", "stubborn", "--set", "asks=1000")
	u.signal(os.Interrupt)
	r := u.wait()
	if plan, err := planfile.Decode("stdout", []byte(r.stdout)); r.code != 130 || err != nil || plan.Expect.Verdict != "violated" {
		t.Errorf("exit %d, %v; want 130 and a plan:\n%s", r.code, err, r.stdout)
	}
}

// A run keeps its file, and another run of that seed gets a new one.
func TestHuntReplacesNoOtherPlan(t *testing.T) {
	in := fixtureIn(t, t.TempDir())
	hunt := func(flags, want string) {
		t.Helper()
		r := in.run(strings.Fields("hunt broken --seed 7 --no-explain " + flags)...)
		files, _ := fs.Glob(os.DirFS(in.dir), "*/broken*")
		if got := strings.ReplaceAll(strings.Join(files, " "), "broken-", ""); r.code != 1 || got != want {
			t.Fatalf("%s: exit %d with %s, want 1 with %s\n%s", flags, r.code, got, want, r.stderr)
		}
	}
	const plans, pages = "failures/7-small.yaml failures/7.yaml", " pages/7-small.html pages/7.html"
	hunt("--shrink --html pages", plans+pages)
	first := in.read("failures/broken-7.yaml")
	in.write("failures/broken-7.yaml", strings.Replace(first, "build: ", "build: older-", 1))
	hunt("--html pages", plans+pages)

	const second = " failures/broken.2-7.yaml"
	for range 2 {
		hunt("--set asks=2", plans+second+pages)
	}
	if in.read("failures/broken-7.yaml") != first {
		t.Error("the first plan has changed")
	}

	in.do(os.Remove(filepath.Join(in.dir, "failures/broken-7.yaml"))) // the shrunk plan still names it
	hunt("--set asks=2", "failures/7-small.yaml"+second+pages)
	hunt("--set asks=2 --out other --html pages", "failures/7-small.yaml"+second+" other/broken.2-7.yaml"+pages+" pages/broken.2-7.html")
}

func TestHuntReplacesOnlyTheReportOfTheSameRun(t *testing.T) {
	in := fixtureIn(t, t.TempDir())
	hunt := func(flags, plan string) {
		t.Helper()
		if r := in.run(strings.Fields("hunt broken --seed 7 --no-explain " + flags)...); r.code != 1 || !strings.Contains(r.stdout, "replay "+filepath.FromSlash(plan)) {
			t.Fatalf("%s: exit %d, want 1 and %s in\n%s%s", flags, r.code, plan, r.stdout, r.stderr)
		}
	}
	hunt("--out a", "a/broken-7.yaml")
	hunt("--out b --set asks=2 --html pages", "b/broken-7.yaml")
	report := in.read("pages/broken-7.html")
	hunt("--out a --html pages", "a/broken.2-7.yaml")
	in.do(os.RemoveAll(filepath.Join(in.dir, "b")))
	hunt("--out b --set asks=2 --html pages", "b/broken-7.yaml")
	if in.read("pages/broken-7.html") != report {
		t.Error("the report has changed")
	}
}

// A hunt shrinks and draws the smallest run of each cause, and says so.
func TestHuntShrinksOneRunPerCause(t *testing.T) {
	in := fixtureIn(t, t.TempDir())
	r := in.run("hunt", "broken", "--seeds", "1-30", "--keep-going", "--shrink", "--html", "pages")
	for _, want := range []string{
		filepath.FromSlash("simctl replay failures/broken-7-small.yaml   # 0 faults, 1 operation, "),
		"--shrink and --html: only the smallest run of each cause (1 of 4 failures)\n",
	} {
		if r.code != 1 || !strings.Contains(r.stdout, want) {
			t.Errorf("hunt: exit %d, want %q in\n%s%s", r.code, want, r.stdout, r.stderr)
		}
	}
	files, _ := fs.Glob(os.DirFS(in.dir), "*/*")
	const want = "failures/broken-14.yaml failures/broken-21.yaml failures/broken-28.yaml failures/broken-7-small.yaml failures/broken-7.yaml " +
		"pages/broken-7-small.html pages/broken-7.html pages/index.html"
	if got := strings.Join(files, " "); got != want {
		t.Errorf("files: got %s, want %s", got, want)
	}
	if index := in.read("pages/index.html"); !strings.Contains(index, "1 of 4 failures") {
		t.Errorf("the index does not say that it omits failures:\n%s", index)
	}
	if replay := in.run("replay", "failures/broken-7-small.yaml"); replay.code != 0 || !strings.Contains(replay.stdout, "Exact replay") {
		t.Errorf("replay: exit %d\n%s%s", replay.code, replay.stdout, replay.stderr)
	}
}
