package lab

import (
	"fmt"
	"strings"
	"testing"

	"distsim/cmd/simctl/internal/lab/watch"
	"distsim/internal/advice"
	"distsim/internal/checking/witness"
)

func TestAssignedVariables(t *testing.T) {
	for code, want := range map[string]string{
		"var a int; func f() { a = 1 }":                    "a",
		"func f() { other[1].x++ }":                        "other",
		"func (s *server) init() { other = nil }":          "other",
		"var a int; func init() { a = 1 }":                 "",
		"var a int; func f() { a := 1; a++ }":              "",
		"func f(other int) { other = 1 }":                  "",
		"var a int; func f(s *server) { s.a = a; _ = a }":  "",
		"var a int; func f(m map[int]int) { m[a] = a + 1}": "",
	} {
		p := parsePackages(map[string][]byte{"a.go": []byte("package p;" + code), "b.go": []byte("package p; var other []point")})["."]
		if got := p.assigned(); got != want {
			t.Errorf("%s assigns to %q, want %q", code, got, want)
		}
	}
}

func TestOnlyEarnedPassesAreSolved(t *testing.T) {
	const pass = "simtest: TestA: PASS, no violations in seeds 1-50"
	for text, want := range map[string]Verdict{
		pass:                                     Solved,
		strings.Repeat("a print\n", 1000) + pass: Solved,
		"":                                       NotSolved,
		strings.TrimSuffix(pass, "0"):            NotSolved,
		pass + " (the test skipped 3 of them)":   NotSolved,
		pass + " without faults":                 NotSolved,
		pass + "\n  warning     " + witness.CouldNotFail: NotSolved,
	} {
		var o Output
		fmt.Fprintf(&o, "%s\n%s\n", text, watch.Finished)
		if got := o.Result(true, 50); got.Verdict != want {
			t.Errorf("%.200q is %q, want %q", text, got.Verdict, want)
		}
	}
}

func TestStudentsGetNoAdviceOnTheTest(t *testing.T) {
	var o Output
	fmt.Fprintf(&o, "--- FAIL: TestA\n    a_test.go:3: simtest: no operation succeeded\n        %s\n", advice.AllowNoSuccess.For(advice.GoTest))
	if got := o.Result(false, 50); got.Reason != "no operation succeeded" || strings.Contains(got.Details, "AllowNoSuccess") {
		t.Errorf("the reason is %q, and the details are:\n%s", got.Reason, got.Details)
	}
}

func TestCSVStaysText(t *testing.T) {
	report := Report{Version: 1, Submissions: []Result{{Submission: "007", Exercise: "@a", Verdict: NotSolved, Reason: `=1;"2"`}}}
	want := `"./007","'@a","not solved",0,"'=1;""2""","","",1` + "\n"
	if got := report.CSV(); !strings.HasSuffix(got, want) {
		t.Errorf("got %s, want the row %s", got, want)
	}
}
