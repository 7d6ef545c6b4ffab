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
	const head = "set -euo pipefail; source .ci/sections; need_history() { :; }; need_tools() { :; }; costs() { :; }; "
	cmd := exec.Command("bash", append([]string{"-c", head + script, "gate"}, args...)...)
	cmd.Dir = "../.."
	out, err := cmd.CombinedOutput()
	return string(out), err
}

// These sections run first, in each of the two lanes, and last.
func TestAFailedCommandInAnySectionFailsTheGate(t *testing.T) {
	const script = `for name in lint tests compat budgets; do eval "check_$name() { [ $name != '$1' ] | cat; echo $name went on; }"; done
		run_sections lint tests compat budgets`
	if out, err := gate(script, "none"); err != nil || strings.Count(out, "went on") != 4 {
		t.Errorf("without a failure: %v\n%s", err, out)
	}
	for _, name := range []string{"lint", "tests", "compat", "budgets"} {
		out, err := gate(script, name)
		if err == nil || !strings.Contains(out, "=== failed: "+name) || strings.Contains(out, name+" went on") || strings.Contains(out, "=== passed") {
			t.Errorf("with a failure in %s: %v\n%s", name, err, out)
		}
	}
}

func TestTheEndOfTheLogRepeatsFailedTests(t *testing.T) {
	const events = `{"Action":"pass","Package":"distsim/faults"}
		{"Action":"output","Package":"distsim/sim","Test":"TestA","Output":"got 1, want 2\n"}
		{"Action":"fail","Package":"distsim/sim","Test":"TestA"}
		{"Action":"fail","Package":"distsim/sim"}`
	out, err := gate(`events=$1
		check_tests() { record <<<"$events"; false; }
		check_budgets() { echo the last section; }
		run_sections tests budgets`, events)
	_, end, _ := strings.Cut(out, "the last section")
	if err == nil || !strings.Contains(end, "got 1, want 2\n./sim ^(TestA)$") || strings.Contains(end, "distsim/faults") {
		t.Errorf("got %v, want only TestA after the last section:\n%s", err, out)
	}
}

func TestAKilledSectionFailsTheGate(t *testing.T) {
	out, err := gate(`check_compat() { kill -KILL $BASHPID; }; run_sections compat`)
	if err == nil || !strings.Contains(out, "=== failed: compat") {
		t.Errorf("got %v, want a failure:\n%s", err, out)
	}
}

func TestOnlyAFailureOfLintStopsLaterSections(t *testing.T) {
	const script = `for name in lint tests compat page budgets; do eval "check_$name() { echo ran; [ $name != '$1' ]; }"; done
		run_sections lint tests compat page budgets`
	for failing, want := range map[string]int{"lint": 1, "tests": 5, "compat": 5} {
		if out, err := gate(script, failing); err == nil || strings.Count(out, ": ran\n") != want {
			t.Errorf("with a failure in %s: got %v, want an error after %d sections:\n%s", failing, err, want, out)
		}
	}
}

func TestResumeSkipsOnlyWhatHasPassedForTheSameSources(t *testing.T) {
	const script = `state=$1 sources=$2 resume=$3
		for name in compat page; do eval "check_$name() { echo ran; [ $name != '$4' ]; }"; done
		run_sections compat page`
	state := t.TempDir()
	for _, step := range []struct{ what, sources, resume, failing, want string }{
		{"without an earlier run", "old", "1", "page", "compat page"},
		{"after a failure", "old", "1", "", "page"},
		{"after a pass", "old", "1", "", ""},
		{"without --resume", "old", "", "compat", "compat page"},
		{"after a pass and a later failure", "old", "1", "", "compat"},
		{"after an edit", "new", "1", "", "compat page"},
	} {
		out, err := gate(script, state, step.sources, step.resume, step.failing)
		var ran []string
		for line := range strings.Lines(out) {
			if name, ok := strings.CutSuffix(line, ": ran\n"); ok {
				ran = append(ran, name)
			}
		}
		if got := strings.Join(ran, " "); got != step.want || (err != nil) != (step.failing != "") {
			t.Fatalf("%s: got %v and the sections %q, want %q:\n%s", step.what, err, got, step.want, out)
		}
	}
}

func TestResumeRunsFailedTestsFirstWithTheirSeeds(t *testing.T) {
	const script = `state=$1 sources=new resume=1 DISTSIM_SAMPLE=8 status=$2
		echo '{"Action":"fail","Package":"distsim/sim","Test":"TestA"}' >"$state/tests.events"
		echo 7 >"$state/tests.sample"
		go() {
			[ "$1" = test ] || { command go "$@"; return; }
			echo "sample $DISTSIM_SAMPLE, rapid $RAPID_SEED: go $*"
			return "$status"
		}
		check_lint() { echo ran; }
		run_sections lint`
	const rerun = "sample 7, rapid 7: go test -C ./sim -count=1 -vet=off -timeout 45m -run ^(TestA)$\n"
	out, err := gate(script, t.TempDir(), "0")
	if _, after, _ := strings.Cut(out, rerun); err != nil || !strings.Contains(after, "lint: ran") {
		t.Errorf("if the test passes now: got %v, want it before the sections:\n%s", err, out)
	}
	out, err = gate(script, t.TempDir(), "1")
	if err == nil || !strings.Contains(out, rerun+"=== still fails") || strings.Contains(out, "lint: ran") {
		t.Errorf("if the test still fails: got %v, want an error and no section:\n%s", err, out)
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
