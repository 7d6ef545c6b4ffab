package cli_test

import (
	"encoding/csv"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"distsim/internal/testlevel"
)

const doublerTest = `package doubler

import (
	"testing"

	"distsim/sim"
	"distsim/sim/simtest"
)

func TestDouble(t *testing.T) {
	simtest.Run(t, simtest.Config{}, func(t *testing.T, w *sim.World) {
		w.AddClient(sim.Go(func(p *sim.Proc) {
			if n := 1 + p.Intn("n", 9); double(n) != 2*n {
				w.Report(sim.Violation{Property: "doubled", Detail: "the result is wrong"})
			}
		}))
	})
}
`

// A teacher sets an exercise and grades a class. No submission stops the others, or passes with a test of its own.
func TestGradeClass(t *testing.T) {
	testlevel.Costly(t)
	in := &invocation{t: t, dir: t.TempDir(), real: true}
	checkout, err := filepath.Abs("../../..")
	in.do(err)
	in.do(os.MkdirAll(filepath.Join(in.dir, "doubler", "solution"), 0o777))
	in.write("doubler/README.md", "# Double a number\n")
	in.write("doubler/double.go", "package doubler\n\nfunc double(n int) int { return n }\n")
	refuses(t, in.run("exercise", "new", "./doubler", "skips", "--root", checkout), "./doubler has no test")
	in.write("doubler/double_test.go", doublerTest)
	if r := in.run("exercise", "new", "./doubler", "skips", "--root", checkout); r.code != 0 {
		t.Fatalf("exit %d\n%s%s", r.code, r.stdout, r.stderr)
	}
	if _, err := os.Stat(filepath.Join(in.dir, "skips", "solution")); err == nil {
		t.Error("the student has got the solution")
	}
	in.write("skips/double_test.go", strings.Replace(doublerTest, "simtest.Run", "t.Skip()\nsimtest.Run", 1))

	class := []struct{ folder, code, verdict, reason string }{
		{"skips", "", "not solved", "the result is wrong"},
		{"=typo", "func double(n int) int { return m }", "does not compile", "undefined: m"},
		{"hoards", "var all = make([]byte, 3<<30)\nfunc double(n int) int { for {} }", "out of memory", "2 GiB"},
		{"shares", "var all = map[int]int{}\nfunc double(n int) int { m := all; m[n] = 2 * n; return m[n] }", "not solved", "package variable all"},
		{"exits", "import \"syscall\"\nfunc double(n int) int { syscall.Exit(0); return n }", "not solved", "after 0 of 20 seeds"},
		{"absent", "", "not checked", "no such file"},
		{"right", "var factors = []int{2}\nfunc double(n int) int { return factors[0] * n }", "solved", ""},
	}
	grade := []string{"exercise", "check", "--exercise", "./doubler", "--root", checkout, "--seeds", "20"}
	var folders []string
	for _, s := range class {
		folders = append(folders, s.folder)
		if s.code != "" {
			in.do(os.Mkdir(filepath.Join(in.dir, s.folder), 0o777))
			in.write(s.folder+"/double.go", "package doubler\n"+s.code+"\n")
		}
	}
	in.do(os.MkdirAll(filepath.Join(in.dir, "right/testdata/sim/TestDouble"), 0o777))
	in.write("right/testdata/sim/TestDouble/seed-1.yaml", "a damaged plan, which must not change the verdict")
	r := in.run(append(append(grade, "--csv"), folders...)...)
	rows, err := csv.NewReader(strings.NewReader(r.stdout)).ReadAll()
	if r.code != 1 || err != nil || len(rows) != 1+len(class) {
		t.Fatalf("exit %d, %v\n%s%s", r.code, err, r.stdout, r.stderr)
	}
	for i, s := range class {
		if row := rows[1+i]; row[0] != "./"+s.folder || row[2] != s.verdict || !strings.Contains(row[4], s.reason) {
			t.Errorf("the row is %q, want ./%s with %q and %q", row, s.folder, s.verdict, s.reason)
		}
	}
	if _, err := os.ReadFile(filepath.Join(in.dir, rows[1][5])); err != nil || rows[1][6] != "double_test.go" {
		t.Errorf("the row is %q, want a plan and the changed test (%v)", rows[1], err)
	}
	if seeds := rows[len(class)][3]; seeds != "20" {
		t.Errorf("the right solution ran %s seeds, want 20", seeds)
	}

	in.write("right/double.go", "package doubler\nfunc double(n int) int { for {} }\n")
	r = in.run(append(grade, "--json", "--timeout", "200ms", "right")...)
	var report struct {
		Version     int
		Submissions []struct{ Verdict string }
	}
	in.do(json.Unmarshal([]byte(r.stdout), &report))
	if r.code != 1 || report.Version != 1 || len(report.Submissions) != 1 || report.Submissions[0].Verdict != "hangs" {
		t.Errorf("an endless loop: exit %d\n%s%s", r.code, r.stdout, r.stderr)
	}

	u := startCommand(t, in.command(append(grade, "--csv", "absent", "right", "skips")...)) // returns after the first row
	u.signal(os.Interrupt)
	if r = u.wait(); r.code != 130 || !strings.Contains(r.stdout, "no such file") || strings.Count(r.stdout, "the check was interrupted") != 2 {
		t.Errorf("after Ctrl-C: exit %d\n%s", r.code, r.stdout)
	}
}
