package cli_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"testing"

	"distsim/internal/dev/sweep"
	"distsim/internal/plan/planfile"
)

// One seed and one budget give one shrunk plan, with the same baseline for simctl fixed: from a
// scenario, from a failing go test, and from that test through --test.
func TestSweepSimctlAndGoTestShrinkAlike(t *testing.T) {
	sweep.Only(t)
	const pkg, test, scenario = "distsim/internal/report/analysis", "TestFailingScenario", "even-cluster"
	binary := filepath.Join(builds, "analysis.test") // as linkOnce names it
	if runtime.GOOS == "windows" {
		binary += ".exe"
	}
	if out, err := exec.Command("go", "test", "-c", "-vet=off", "-ldflags=-s", "-o", binary, pkg).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	dir, env := t.TempDir(), []string{"FAILING_SCENARIO=" + scenario}
	shrunk := func(subject ...string) string {
		in, file := inModule(t, ""), filepath.Join(dir, "small.yaml")
		in.env = append(in.env, env...)
		if r := in.run(append([]string{"shrink", "--seed", "1", "-o", file}, subject...)...); r.code != 0 {
			t.Fatalf("shrink %v: exit %d\n%s%s", subject, r.code, r.stdout, r.stderr)
		}
		return anonymousPlan(t, file)
	}
	want := shrunk(scenario)
	seeds := regexp.MustCompile(`seeds: \{.*?\}\}, |, seal: \w+`) // seeds are not counted for a property that may be violated, and the seal covers them
	goTest := exec.Command(binary, "-test.run=^"+test+"$")
	goTest.Dir, goTest.Env = dir, append(os.Environ(), env[0], "SIM_SEED=1", "SIM_SHRINK=10s") // simctl's 10 million records
	if out, err := goTest.CombinedOutput(); err == nil {
		t.Fatalf("the go test passes:\n%s", out)
	}
	ofTest := anonymousPlan(t, filepath.Join(dir, "testdata", "sim", test, "seed-1-small.yaml"))
	if seeds.ReplaceAllString(ofTest, "") != seeds.ReplaceAllString(want, "") {
		t.Errorf("go test wrote\n%s\nsimctl wrote\n%s", ofTest, want)
	}
	if got := shrunk("--test", pkg+"."+test); got != ofTest {
		t.Errorf("simctl --test wrote\n%s\ngo test wrote\n%s", got, ofTest)
	}
}

// anonymousPlan is a plan file without the names of its scenario, its build and its original.
func anonymousPlan(t *testing.T, file string) string {
	t.Helper()
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	plan, err := planfile.DecodeFor(file, data, planfile.Verbatim)
	if err != nil {
		t.Fatal(err)
	}
	plan.Scenario, plan.Expect.Build, plan.Expect.Original = "any", "any", ""
	plan.Expect.Causes = nil // only an unexpected violation has one, and the scenario expects its own
	plan.Expect.Draws = nil  // only a go test records them
	if data, err = planfile.Encode(plan); err != nil {
		t.Fatal(err)
	}
	return string(data)
}
