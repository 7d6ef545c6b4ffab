package cli_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"distsim/internal/dev/testlevel"
)

// The same passing plan is certified or not, depending only on the counts that it records.
func TestFixedTrustsOnlyDistinctCounts(t *testing.T) {
	for _, c := range []struct {
		near string
		exit int
		says string
	}{
		{"{broken: 50, of: 100, distinct: true}", 0, "a chance below 1 in 1,000"},
		{"{broken: 50, of: 100, distinct: true}", 0, "small.yaml --for 5m\n"},
		{"{broken: 50, of: 100}", 3, "from an earlier version"},
		{"{broken: 1, of: 100, distinct: true}", 3, "too few perturbed plans failed"},
	} {
		file := filepath.Join(t.TempDir(), "small.yaml")
		plan := "version: 1\nscenario: calm\nseed: 1\nfaults: []\nexpect: {properties: {answered: violated}, near: " + c.near + "}\n"
		if err := os.WriteFile(file, []byte(plan), 0o644); err != nil {
			t.Fatal(err)
		}
		if r := on(t, "fixed", file); r.code != c.exit || !strings.Contains(r.stdout, c.says) {
			t.Errorf("near: %s: got %+v, want exit %d and %q", c.near, r, c.exit, c.says)
		}
	}
}

// fixedPlan writes a plan of seed 1 that used to violate "answered", as half of its perturbed plans did.
func fixedPlan(t *testing.T, scenario, more string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "small.yaml")
	plan := "version: 1\nscenario: " + scenario + "\nseed: 1\nfaults: []\n" +
		"expect: {properties: {answered: violated}, near: {broken: 50, of: 100, distinct: true}" + more + "}\n"
	if err := os.WriteFile(file, []byte(plan), 0o644); err != nil {
		t.Fatal(err)
	}
	return file
}

func TestFixedEstimatesItsTimeAndKeepsItsBudget(t *testing.T) {
	const timeIsUp = "The time was up after 0 of the 20 perturbed plans that must pass"
	file := fixedPlan(t, "calm", "")
	for _, c := range []struct {
		flags          string
		exit           int
		stdout, stderr string
	}{
		{"--for 1h --cpu-time 1h", 0, "0 of 20 fail", " for about 21 runs; --for or Ctrl-C ends it early"},
		{"--for 1ns", 3, timeIsUp, ""},
		{"--for 1ns --json", 3, `"out_of_time": true`, ""},
		{"--cpu-time 1ns", 3, "The time was up", ""},
		{"--for 0s", 2, "", "want a positive duration"},
		{"--cpu-time 0s", 2, "", "want a positive duration"},
	} {
		t.Run(c.flags, func(t *testing.T) {
			if strings.Contains(c.flags, "1ns") {
				testlevel.FineClock(t)
			}
			r := on(t, append([]string{"fixed", file}, strings.Fields(c.flags)...)...)
			if r.code != c.exit || !strings.Contains(r.stdout, c.stdout) || !strings.Contains(r.stderr, c.stderr) {
				t.Errorf("got %+v, want %+v", r, c)
			}
		})
	}
}

func TestFixedSaysThatARunFailsOtherwise(t *testing.T) {
	out := filepath.Join(t.TempDir(), "other.yaml")
	r := on(t, "fixed", fixedPlan(t, "broken", `, causes: ["answered: no answer"]`), "-o", out)
	for _, want := range []string{"small.yaml: fails otherwise\n", "No run failed with the plan's cause, answered: no answer.", "the wrong answer\n", "replay: "} {
		if r.code != 3 || !strings.Contains(r.stdout, want) {
			t.Errorf("got %+v, want exit 3 and %q", r, want)
		}
	}
	if r := on(t, "fixed", out); r.code != 1 {
		t.Errorf("the saved plan: got %+v, want it to fail", r)
	}
}

// The estimate comes after a few runs, and hundreds more are due.
func TestInterruptedFixedReportsItsCounts(t *testing.T) {
	file := filepath.Join(t.TempDir(), "small.yaml")
	plan := "version: 1\nscenario: calm\nparams: {asks: 5000, pause: 1ns}\nseed: 1\nfaults: []\n" +
		"expect: {properties: {answered: violated}, near: {broken: 3, of: 100, distinct: true}}\n"
	if err := os.WriteFile(file, []byte(plan), 0o644); err != nil {
		t.Fatal(err)
	}
	u := start(t, "fixed", file)
	u.signal(os.Interrupt)
	if r := u.wait(); r.code != 130 || !strings.Contains(r.stdout, "3 of 100 fail") || !strings.Contains(r.stdout, " of the 891 perturbed plans that must pass") {
		t.Errorf("after %q: got %+v, want exit 130 and the counts so far", u.first, r)
	}
}
