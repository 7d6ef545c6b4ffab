package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// compare reads the two files in a folder that has the package a. $PWD in the measurements stands for that folder.
func compare(t *testing.T, budgets, measured string) (comparison, error) {
	root, _ := filepath.EvalSymlinks(t.TempDir()) // it exists
	t.Chdir(root)
	measured = strings.ReplaceAll(measured, "$PWD", root)
	err := errors.Join(os.Mkdir("a", 0o700), os.WriteFile("budgets", []byte(budgets), 0o600), os.WriteFile("measured", []byte(measured), 0o600))
	if err != nil {
		t.Fatal(err)
	}
	return read("budgets", []string{"measured"})
}

const calibration = "# a comment\ncalibration 1 2\n"

func TestLimitsFollowTheMachine(t *testing.T) {
	for _, c := range []struct{ what, measured, over string }{
		{"at the limit", `"$PWD/a" 158 1 2`, ""},
		{"past the limit", `"$PWD/a" 159 1 2`, "a"},
		{"computing is slow", `"$PWD/a" 300 2 2`, ""},
		{"processes are slow", `"$PWD/a" 300 1 4`, ""},
		{"a fast machine", `"$PWD/a" 130 0.8 1.6`, "a"},
		{"a very fast machine", `"$PWD/a" 90 0.1 0.2`, ""},
		{"a cheaper second run", `"$PWD/a" 900 1 2` + "\n" + `"$PWD/a" 0.5`, ""},
		{"a cheap package without a budget", `"$PWD/b" 8 1 2`, ""},
		{"a costly package without a budget", `"$PWD/b" 9 1 2`, "b"},
	} {
		got, err := compare(t, calibration+"a 100\n", c.measured)
		if err != nil {
			t.Fatal(err)
		}
		var out strings.Builder
		if passed := got.report(&out, "budgets"); strings.Join(got.over(), " ") != c.over || passed != (c.over == "") {
			t.Errorf("%s: got %q over the limit, want %q:\n%s", c.what, got.over(), c.over, &out)
		}
	}
}

func TestBadInputIsAnError(t *testing.T) {
	for _, c := range []struct{ budgets, measured, want string }{
		{"a 1", "", "needs a line"},
		{calibration + "a 1m", "", "budgets:3: want a folder and whole seconds"},
		{calibration + "gone 1", "", "there is no folder gone"},
		{calibration + "a 1\n./a 2", "", "a has two budgets"},
		{calibration, `"a" 1 1`, "measured:1: want a quoted folder"},
		{calibration, "", "no calibration was measured"},
	} {
		if _, err := compare(t, c.budgets, c.measured); !strings.Contains(fmt.Sprint(err), c.want) {
			t.Errorf("%q and %q: got %v, want %q", c.budgets, c.measured, err, c.want)
		}
	}
}
