package cli_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"distsim/internal/dev/sweep"
)

// A student begins in a new folder, and gets one hint after the other there.
func TestExercise(t *testing.T) {
	in := &invocation{t: t, dir: t.TempDir(), real: true}
	checkout, err := filepath.Abs("../../..")
	if err != nil {
		t.Fatal(err)
	}
	lacking := &invocation{t: t, dir: in.dir, real: true, env: []string{"GOMODCACHE=" + t.TempDir(), "GOPROXY=off", "GOFLAGS="}}
	if r := lacking.run("exercise", "new", "echo", "--root", checkout); r.code != 2 || r.stdout != "" {
		t.Errorf("without the modules that distsim needs: exit %d\n%s%s", r.code, r.stdout, r.stderr)
	} // and it leaves nothing behind that the next attempt would refuse
	if r := in.run("exercise", "new", "echo", "--root", checkout); r.code != 0 || !strings.Contains(r.stdout, "go test -C echo") {
		t.Fatalf("exit %d\n%s%s", r.code, r.stdout, r.stderr)
	}
	for _, name := range []string{"README.md", "go.mod", "server.go", "exercise_test.go"} {
		if _, err := os.Stat(filepath.Join(in.dir, "echo", name)); err != nil {
			t.Error(err)
		}
	}
	refuses(t, in.run("exercise", "new", "echo", "--root", checkout), "echo is not empty; name another directory")

	inside := &invocation{t: t, dir: filepath.Join(in.dir, "echo"), real: true}
	for _, x := range []struct {
		from *invocation
		args string
		want string
	}{
		{in, "", "hint 1 of 4\n"},
		{inside, "", "hint 2 of 4\n"},
		{inside, "1", "hint 1 of 4\n"},
		{in, "", "hint 3 of 4\n"},
		{in, "", "hint 4 of 4\n"},
		{in, "", filepath.FromSlash("you have seen all 4 hints; they are in echo/HINTS.md\n")},
	} {
		r := x.from.run(append([]string{"exercise", "hint", "echo"}, strings.Fields(x.args)...)...)
		if r.code != 0 || !strings.HasPrefix(r.stdout, x.want) {
			t.Errorf("want %q, got exit %d\n%s%s", x.want, r.code, r.stdout, r.stderr)
		}
	}
}

// The student's module is red, and green with the solution; check says the same of many seeds.
func TestSweepExerciseSolved(t *testing.T) {
	sweep.Only(t)
	in := &invocation{t: t, dir: filepath.Join(t.TempDir(), "p[1]"), real: true} // which is no pattern
	in.do(os.Mkdir(in.dir, 0o777))
	checkout, err := filepath.Abs("../../..")
	if err != nil {
		t.Fatal(err)
	}
	in.run("exercise", "new", "echo", ".", "--root", checkout)
	if r := in.run("exercise", "check"); r.code != 1 || !strings.Contains(r.stdout, "ask returned nothing") || !strings.Contains(r.stdout, "not solved yet") {
		t.Errorf("the skeleton: exit %d\n%s%s", r.code, r.stdout, r.stderr)
	}
	in.write("server.go", "package echo\n\nfunc")
	if r := in.run("exercise", "check", in.dir); r.code != 2 || !strings.Contains(r.stderr, "does not compile") {
		t.Errorf("no code: exit %d\n%s%s", r.code, r.stdout, r.stderr)
	}
	solution, err := os.ReadFile("../internal/exercise/testdata/echo/solution/server.go")
	if err != nil {
		t.Fatal(err)
	}
	in.write("server.go", string(solution))
	if r := in.run("exercise", "check", "--seeds", "300"); r.code != 0 || !strings.Contains(r.stdout, "solved: no violations in 300 seeds") {
		t.Errorf("the solution: exit %d\n%s%s", r.code, r.stdout, r.stderr)
	}
}

// What is wrong with a command is said before anything is written.
func TestExerciseRefuses(t *testing.T) {
	for _, tt := range []struct{ args, want string }{
		{"exercise nwe", `no command "nwe" (did you mean "new"?)`},
		{"exercise echo", "simctl exercise new echo"},
		{"exercise new", "needs the name of an exercise"},
		{"exercise new ehco", `there is no exercise "ehco" (did you mean "echo"?)`},
		{"exercise new echo a b", `"b"`},
		{"exercise new echo", "change into a checkout of distsim, or name one with --root DIR"},
		{"exercise new echo --root nowhere", "nowhere is not a directory"},
		{"exercise hint", "needs the name of an exercise"},
		{"exercise hint echo 9", `echo has no hint "9"; want a number from 1 to 4`},
		{"exercise hint echo x", `echo has no hint "x"`},
		{"exercise check", ". has no tests; name a directory created by"},
		{"exercise check nowhere", "nowhere has no tests"},
		{"exercise check --seeds 0", "want a positive number"},
		{"exercise check --timeout 0", "want a positive duration"},
		{"exercise check --json --csv", "choose one"},
		{"exercise check --exercise ehco", `there is no exercise "ehco"`},
	} {
		t.Run(tt.args, func(t *testing.T) { refuses(t, on(t, strings.Fields(tt.args)...), tt.want) })
	}
}
