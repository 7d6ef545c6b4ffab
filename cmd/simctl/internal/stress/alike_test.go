//go:build linux && (amd64 || arm64)

package stress

import (
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"distsim/internal/guests/suite"
	"distsim/sim"
)

func TestTestsWithOneCauseAreLinkedAndProbedOnce(t *testing.T) {
	p := must(open(t.Context(), "./testdata/features"))(t)
	var runsOfB atomic.Int64
	binary := p.binary
	p.binary = func(process suite.Process) func() sim.Node {
		if slices.Contains(process.Args, "-test.run=^TestAlikeFileB$") {
			runsOfB.Add(1)
		}
		return binary(process)
	}
	var got []string
	for _, r := range must(newSweep(t, p, "Alike", 1, 50).Run(t.Context()))(t)[0].Tests {
		f := r.Failures[0]
		got = append(got, fmt.Sprintf("%s %s %q %v", r.Name, r.Result, f.SameAs, f.Alike))
		native := strings.Join(f.NativeOutput, "\n")
		if (r.Result == Fail) != strings.Contains(native, "--- FAIL: "+r.Name) {
			t.Errorf("%s is %s, and its native output is %q", r.Name, r.Result, native)
		}
	}
	want := []string{
		`TestAlikeFileA unsupported "" [TestAlikeFileB]`, `TestAlikeFileB unsupported "TestAlikeFileA" []`, `TestAlikeFileAndBug fail "" []`,
		`TestAlikeLineA fail "" [TestAlikeLineB]`, `TestAlikeLineB fail "TestAlikeLineA" []`, `TestAlikeLineOther fail "" []`,
	}
	if !slices.Equal(got, want) {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
	if n := runsOfB.Load(); n > firstSeeds+1 { // one run counts its lines
		t.Errorf("the second test of a cause has run %d times", n)
	}
}

func TestOneLineKeepsItsDifferentMessages(t *testing.T) {
	test := newTally(Test{Name: "TestOrder"}, nil)
	for seed, summary := range slices.Backward([]string{"got a header at 11", "got a trailer at 6", "got a header at 12", "got a trailer at 7"}) {
		test.add(&Outcome{Attempt: Attempt{Seed: uint64(seed)}, Kind: "assertion", Summary: summary})
	}
	f := test.report(usual).Failures[0]
	if want := []Message{{1, "got a trailer at 6"}}; f.Summary != "got a header at 11" || !slices.Equal(f.OtherMessages, want) {
		t.Errorf("got %q and %v, want the header and %v", f.Summary, f.OtherMessages, want)
	}
}
