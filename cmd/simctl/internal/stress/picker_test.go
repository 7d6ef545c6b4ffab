//go:build linux && (amd64 || arm64)

package stress

import (
	"slices"
	"strings"
	"testing"
)

// firstStall returns the first stall of an interleaving, and the rows until its goroutine goes on.
func firstStall(t *testing.T, rows []Step) (stall Step, meanwhile []Step) {
	t.Helper()
	at := slices.IndexFunc(rows, func(s Step) bool { return s.Stall })
	if at < 0 {
		t.Fatalf("no stall in %+v", rows)
	}
	stall, rows = rows[at], rows[at+1:]
	return stall, rows[:max(0, slices.IndexFunc(rows, func(s Step) bool { return s.Goroutine == stall.Goroutine }))]
}

func TestStallInADependencyNamesTheLineOfTheTest(t *testing.T) {
	p := openStore(t, copyWorkspace(t))
	stalls := Stalls{Lines: []string{"codec.Encode+2@atomic"}}
	rows := must(p.Replay(stalls.Attempt(Test{Name: "TestSendsTooLate"}, 1)))(t).Interleaving
	stall, meanwhile := firstStall(t, rows)
	if !strings.HasPrefix(stall.Line, "example.com/codec@v1.2.3/") || !strings.HasSuffix(stall.From, "/store_test.go:86") {
		t.Errorf("the stall is %+v, want it in the dependency, from the call of Encode", stall)
	}
	if len(meanwhile) != 1 || meanwhile[0].Action != "atomic store" {
		t.Errorf("during the stall it shows %+v, want the other goroutine's store", meanwhile)
	}
	if len(rows) > 8 || !slices.ContainsFunc(rows, func(s Step) bool { return s.Folded && s.Omitted > 20 }) {
		t.Errorf("want the steps of the dependency folded in %+v", rows)
	}
}

func TestFailureBesideFastPollingIsShrunkAndShown(t *testing.T) {
	e := wantFailure(t, must(features())(t), sweepFeatures(t, "PollsInVain", 8).Tests[0], "assertion", nil)
	updates := slices.DeleteFunc(slices.Clone(e.Interleaving), func(s Step) bool {
		return !strings.HasSuffix(s.Line, "/alike_test.go:42") || s.Action != "calls Lock"
	})
	if len(e.Lines) > 1 || len(updates) != 2 {
		t.Errorf("want at most one stall, and both updates; got %v and %+v", e.Lines, e.Interleaving)
	}
}
