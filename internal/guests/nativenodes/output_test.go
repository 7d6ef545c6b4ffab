package nativenodes

import (
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"distsim/sim"
	"distsim/sim/guest"
)

func TestAnExitQuotesTheErrorAndNotItsStack(t *testing.T) {
	sh := guest.Native(t, "sh")
	for _, rest := range []string{
		"\tat E.main(E.java:3)",
		"Require stack:\n- /a.js\n    at f (/a.js:2:1) {\n  code: 1\n}\n\nNode.js v20.20.2",
		"note: run with `RUST_BACKTRACE=1` environment variable to display a backtrace",
	} {
		wantParts(t, outcome(serve(t, sh.Node("-c", `echo boom; echo "$0"; exit 1`, rest))), `after printing "boom"`)
	}
}

func TestADaemonIsToldToStayInTheForeground(t *testing.T) {
	wantParts(t, outcome(serve(t, guest.Native(t, "sh").Node("-c", "sleep 99 &"))), "FAIL exit", "must stay in the foreground")
}

func TestWhatPythonPrintsIsLoggedAtOnce(t *testing.T) {
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("it needs Python")
	}
	wantOutcome(t, serve(t, guest.Native(t, "python3").Node("-Sc", "import time; print('up'); time.sleep(99)")), "up")
}

func TestACompiledModuleStandsForItsSource(t *testing.T) {
	dir := t.TempDir()
	if err := os.Mkdir(dir+"/__pycache__", 0o755); err != nil {
		t.Fatal(err)
	}
	write(t, dir+"/main", "#!/bin/sh\ncat /opt/guest/__pycache__/lib.cpython-311.pyc"+stay)
	write(t, dir+"/__pycache__/lib.cpython-311.pyc", "compiled")
	write(t, dir+"/lib.py", "old")
	node := guest.Native(t, dir+"/main").Node()
	plan := serve(t, node).Recorded()
	write(t, dir+"/lib.py", "edited")
	wantParts(t, replay(t, node, plan).ChangedFiles(plan.Expect), "recorded: /opt/guest/lib.py")
}

func TestASupervisorDoesNotHideAFailedStart(t *testing.T) {
	sh := guest.Native(t, "sh")
	sh.Restart = time.Second
	for script, want := range map[string]string{
		"echo bad setting; exit 1": `n1 did not start: sh exited with status 1 after printing "bad setting"`,
		"sleep 1; exit 1":          "",
	} {
		w := sim.New(sim.Config{})
		defer w.Close()
		id := w.AddServer(sh.Node("-c", script))
		w.RunUntil(sim.Time(1500 * time.Millisecond))
		if got := strings.Join(w.Internals().Guest(uint32(id)).Doubts.Strings(), "|"); got != want {
			t.Errorf("%s: got the doubts %q, want %q", script, got, want)
		}
	}
}
