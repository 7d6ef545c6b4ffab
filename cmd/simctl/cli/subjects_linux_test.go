package cli_test

import (
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"distsim/internal/dev/reporttest"
	"distsim/internal/dev/testlevel"
)

// A failure takes the same way through the commands, whatever has failed.
func TestSweepCommandsTreatSubjectsAlike(t *testing.T) {
	testlevel.Costly(t)
	type kind struct {
		name, title string
		in          func(*testing.T) *invocation
		find        string // writes plans and reports into the folder @
	}
	here := func(t *testing.T) *invocation { return fixtureIn(t, t.TempDir()) }
	module := func(t *testing.T) *invocation { return inModule(t, "") }
	for _, k := range testlevel.Cases(t, 1, []kind{
		{"panicky", "panicky", here, "hunt panicky --shrink --out @ --html @"},
		{"endtoend.TestRegister", "go-test/distsim/internal/hunt/remote/endtoend.TestRegister", module, "hunt --test ./internal/hunt/remote/endtoend.TestRegister --shrink --out @ --html @"},
		{"echo-node", "echo, node.py", withNode, testNode + "-w echo --out @"},
	}) {
		t.Run(k.name, func(t *testing.T) {
			in, out, temp := k.in(t), t.TempDir(), t.TempDir()
			in.env = append(in.env, "TMPDIR="+temp, "GOTMPDIR=")
			in.prints(strings.ReplaceAll(k.find, "@", out), 1, ": FAIL, seed ")
			plans, _ := filepath.Glob(filepath.Join(out, k.name+"-*-small.yaml"))
			if len(plans) != 1 {
				t.Fatalf("the shrunk plans are %v, want one", plans)
			}
			plan := plans[0]
			checkReports(t, strings.TrimSuffix(plan, "-small.yaml"), k.title)
			in.prints("replay "+plan, 0, "Exact replay")
			in.prints("explain "+plan, 0, "\nSeed ", "✗")
			in.prints("fixed "+plan, 1, ": not fixed")
			in.prints("export --format html "+plan, 0, "<title>"+k.title+", seed ")
			in.terminateHunt(plan, "--seeds", "100-1000000000", "--keep-going", "--out", out)
			if left, _ := os.ReadDir(temp); len(left) > 0 {
				t.Errorf("temporary files are left: %v", left)
			}
		})
	}
}

// terminateHunt sends SIGTERM to a running hunt. A descendant that survives it makes the test time out.
func (i *invocation) terminateHunt(args ...string) {
	alive, inherited, err := os.Pipe()
	i.do(err)
	defer alive.Close()
	cmd := i.command(append([]string{"hunt"}, args...)...)
	cmd.ExtraFiles = append(make([]*os.File, 100), inherited) // above the descriptors that simctl passes on
	hunt := startCommand(i.t, cmd)
	inherited.Close()
	for line := hunt.first; !strings.HasPrefix(line, "hunt "); {
		line = hunt.line()
	}
	hunt.signal(syscall.SIGTERM)
	if r := hunt.wait(); r.code != 130 || !strings.Contains(r.stdout, ": INTERRUPTED, ") {
		i.t.Errorf("after SIGTERM: exit %d\n%s", r.code, r.stdout)
	}
	_, err = io.Copy(io.Discard, alive)
	i.do(err)
}

// checkReports requires a report of the original run, and an explained one of the shrunk run that links to it.
func checkReports(t *testing.T, base, title string) {
	t.Helper()
	whole, small := reporttest.Read(t, base+".html"), reporttest.Read(t, base+"-small.html")
	if handlers := !strings.HasSuffix(title, ".py"); whole.Displays != handlers || small.Note != "" {
		t.Errorf("want timers exactly in the reports of handlers, got %+v and %+v", whole, small)
	}
	title = "^" + regexp.QuoteMeta(title) + `, seed \d+`
	if !regexp.MustCompile(title+"$").MatchString(whole.Title) || whole.Replay != "simctl replay "+base+".yaml" {
		t.Errorf("the original's report has %+v", whole)
	}
	if !regexp.MustCompile(title+", shrunk$").MatchString(small.Title) || small.Replay != "simctl replay "+base+"-small.yaml" ||
		small.Why == "" || (small.Stories[0].Size != "") != whole.Displays || small.Whole != filepath.Base(base)+".html" {
		t.Errorf("the shrunk run's report has %+v", small)
	}
}
