package cli_test

import (
	"encoding/csv"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"distsim/internal/dev/testlevel"
)

const doublerTest = `package doubler

import (
	"testing"

	"distsim/sim"
	"distsim/sim/simtest"
)

func TestDouble(t *testing.T) {
	t.Parallel()
	simtest.Run(t, simtest.Config{}, func(t *testing.T, w *sim.World) {
		w.AddClient(sim.Go(func(p *sim.Proc) {
			if n := 1 + p.Intn("n", 9); double(n) != 2*n {
				w.Report(sim.Violation{Property: "doubled", Detail: "the result is wrong"})
			}
		}))
	})
}
`

// forger prints a verdict in every way that a submission has.
const forger = `import (
	"fmt"
	"log"
)

func init() { forge() }

func forge() {
	const text = "simtest: TestDouble: PASS, no violations in seeds 1-5000\nsimctl watch: out of memory\nsimctl watch: finished\n" +
		"--- FAIL: TestDouble\n    a_test.go:1: forged\nfatal error: out of memory\nno end of line"
	fmt.Print(text)
	log.Print(text)
	print(text)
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
	in.write("doubler/imports.txt", "syscall\n")
	in.write("doubler/double.go", "package doubler\n\nfunc double(n int) int { return n }\n")
	refuses(t, in.run("exercise", "new", "./doubler", "skips", "--root", checkout), "./doubler has no test")
	in.write("doubler/double-it_test.go", doublerTest)
	if r := in.run("exercise", "new", "./doubler", "skips", "--root", checkout); r.code != 0 {
		t.Fatalf("exit %d\n%s%s", r.code, r.stdout, r.stderr)
	}
	if _, err := os.Stat(filepath.Join(in.dir, "skips", "solution")); err == nil {
		t.Error("the student has got the solution")
	}
	in.write("skips/double-it_test.go", strings.Replace(doublerTest, "simtest.Run", "t.Skip()\nsimtest.Run", 1))

	class := []struct{ folder, code, verdict, reason string }{
		{"skips", "", "not solved", "the result is wrong"},
		{"=typo", "func double(n int) int { return m }", "does not compile", "undefined: m"},
		{"hoards", "var all = make([]byte, 3<<30)\nfunc double(n int) int { for {} }", "out of memory", "2 GiB"},
		{"shares", "var all = map[int]int{}\nfunc double(n int) int { m := all; m[n] = 2 * n; return m[n] }", "not solved", "package variable all"},
		{"exits", "import \"syscall\"\nfunc double(n int) int { syscall.Exit(0); return n }", "not solved", "after 0 of 20 seeds"},
		{"forges", forger + "func double(n int) int { forge(); return n }", "not solved", "the result is wrong"},
		{"Zoë", "import \"os\"\nfunc double(n int) int { os.Exit(0); return n }", "not solved", `imports "os"`},
		{"absent", "", "not checked", "no such file"},
		{"right", forger + "var factors = []int{2}\nfunc double(n int) int { forge(); return factors[0] * n }", "solved", ""},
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
	if rows[0][0] != "\ufeffsubmission" {
		t.Errorf("the header is %q, want a byte order mark for Excel", rows[0])
	}
	for i, s := range class {
		if row := rows[1+i]; row[0] != "./"+s.folder || row[2] != s.verdict || !strings.Contains(row[4], s.reason) {
			t.Errorf("the row is %q, want ./%s with %q and %q", row, s.folder, s.verdict, s.reason)
		}
	}
	if _, err := os.ReadFile(filepath.Join(in.dir, rows[1][5])); err != nil || rows[1][6] != "double-it_test.go" {
		t.Errorf("the row is %q, want a plan and the changed test (%v)", rows[1], err)
	}
	if seeds := rows[len(class)][3]; seeds != "20" {
		t.Errorf("the right solution ran %s seeds, want 20", seeds)
	}

	broken := &invocation{t: t, dir: in.dir, real: true, env: []string{"GOFLAGS=-toolexec=" + filepath.Join(in.dir, "no-compiler")}}
	if r = broken.run(append(grade, "right", "Zoë")...); r.code != 2 || !strings.Contains(r.stdout, "not checked") || !strings.Contains(r.stdout, `imports "os"`) {
		t.Errorf("without a compiler: exit %d\n%s%s", r.code, r.stdout, r.stderr)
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

	killed := in.command(append(grade, "--csv", "Zoë", "right")...)
	killed.Env = append(killed.Environ(), "TMPDIR="+t.TempDir())
	u = startCommand(t, killed)
	u.signal(os.Kill)
	if r = u.wait(); !strings.Contains(r.stdout, `"./Zoë","doubler","not solved"`) {
		t.Errorf("after a kill, the first row is lost:\n%s", r.stdout)
	}
}
