package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// gate runs a script after .ci/sections, with the options of .ci/run.
func gate(script string, args ...string) (string, error) {
	const head = "set -euo pipefail; source .ci/sections; releases=(); need_tools() { :; }; "
	cmd := exec.Command("bash", append([]string{"-c", head + script, "gate"}, args...)...)
	cmd.Dir, cmd.Env = "../..", append(os.Environ(), "DISTSIM_EVENTS=")
	out, err := cmd.CombinedOutput()
	return string(out), err
}

// These sections run first, in each of the two lanes, and last.
func TestAFailedCommandInAnySectionFailsTheGate(t *testing.T) {
	const script = `for name in lint tests api speed; do eval "check_$name() { [ $name != '$1' ] | cat; echo $name went on; }"; done
		run_sections lint tests api speed`
	if out, err := gate(script, "none"); err != nil || strings.Count(out, "went on") != 4 {
		t.Errorf("without a failure: %v\n%s", err, out)
	}
	for _, name := range []string{"lint", "tests", "api", "speed"} {
		out, err := gate(script, name)
		if err == nil || !strings.Contains(out, "=== failed: "+name) || strings.Contains(out, name+" went on") || strings.Contains(out, "=== passed") {
			t.Errorf("with a failure in %s: %v\n%s", name, err, out)
		}
	}
}

func TestTheGateSeesAChangeInWhatAChildProcessReads(t *testing.T) {
	dir := t.TempDir()
	write := func(name, text string) {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	write("go.mod", "module m\n")
	write("m_test.go", `package m; import ("os/exec"; "testing")
		func Test(t *testing.T) { if exec.Command("bash", "feature").Run() != nil { t.Error("the feature is broken") } }`)
	const script = `section=tests; recorded go test -C "$1" ./...`
	write("feature", "true")
	if out, err := gate(script, dir); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	write("feature", "false")
	if out, err := gate(script, dir); err == nil || !strings.Contains(out, "the feature is broken") {
		t.Errorf("got %v, want the test's failure:\n%s", err, out)
	}
}
