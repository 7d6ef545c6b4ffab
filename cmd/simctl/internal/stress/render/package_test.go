package render

import (
	"strings"
	"testing"

	"distsim/cmd/simctl/internal/stress"
)

func TestTestsWithOneCauseAreOneEntryButKeepTheirResults(t *testing.T) {
	test := func(name, result string, f stress.Failure) stress.TestReport {
		return stress.TestReport{Name: name, Result: result, Runs: 1, Failed: 1, Failures: []stress.Failure{f}}
	}
	rep := &stress.Report{Tests: []stress.TestReport{
		test("TestA", stress.Unsupported, stress.Failure{Alike: []string{"TestB"}}),
		test("TestB", stress.Unsupported, stress.Failure{SameAs: "TestA"}),
		test("TestC", stress.Fail, stress.Failure{Alike: []string{"TestD"}, NativeOutput: []string{"it broke"}}),
		test("TestD", stress.Fail, stress.Failure{SameAs: "TestC"}),
	}}
	var text strings.Builder
	Package(&text, rep, false, false)
	for _, want := range []string{"1 more test: TestB\n", "1 more test: TestD\n", "output of go test:\n    it broke\n"} {
		if !strings.Contains(text.String(), want) {
			t.Errorf("want %q in\n%s", want, &text)
		}
	}
	if n := strings.Count(text.String(), "replay:"); n != 2 {
		t.Errorf("got %d entries, want 2:\n%s", n, &text)
	}
	for i, r := range packageResult(rep, false).Tests {
		if !strings.HasPrefix(r.Output, rep.Tests[i].Name+": ") {
			t.Errorf("the result of %s is %+v, want its own entry", rep.Tests[i].Name, r)
		}
	}
}
