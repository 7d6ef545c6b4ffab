package doubt

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
)

func TestAListDoesNotDependOnTheOrderOfRuns(t *testing.T) {
	panics := New(Exception, "", "a panic")
	runs := []List{List{panics.With(" x")}.InRun(7), List{panics.With(" y"), New(Note, "", "a note")}.InRun(3), List{panics.With(" z")}.InRun(9)}
	var forward, backward List
	for i := range runs {
		forward.Add(runs[i]...)
		backward.Add(runs[len(runs)-1-i]...)
	}
	if got := forward[0].Among(10); !slices.Equal(forward, backward) || got != "in 3 runs, first in seed 3, a panic y" {
		t.Errorf("got %q in %v, and backward %v", got, forward, backward)
	}
}

func TestTheRemedyComesFirst(t *testing.T) {
	all := List{New(CannotFail, "read what was written", "it cannot fail"), New(NoChecker, "set a checker", "nothing checks"), New(BusyLoop, "", "it spins")}
	v := Judge(all, Accepted{"busy-loop"}, Always)
	want := []string{
		"Set a checker.", "  Reason: nothing checks", "  If that is intended, pass --accept no-checker.",
		"Read what was written.", "  Reason: it cannot fail", "  If that is intended, pass --accept checker-cannot-fail.",
	}
	if got := v.Explain(1, InFlags); !slices.Equal(got, want) || v.Class().Exit() != 2 || !v.Accepted.Has(BusyLoop) {
		t.Errorf("got the class %v and %q", v.Class(), got)
	}
	if v := Judge(all[:1], nil, nil); v.Class() != Scope || len(v.Notes) != 1 {
		t.Errorf("a doubt without evidence gives %+v, want a note", v)
	}
}

func TestTheManualHasEveryName(t *testing.T) {
	page, err := os.ReadFile("../../docs/reference/runs.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, k := range Kinds {
		row := fmt.Sprintf("| `%s` | %v | %s |", k.Name, k.Class, k.Meaning)
		if k.Class != Scope && !strings.Contains(string(page), row) {
			t.Errorf("docs/reference/runs.md lacks the row\n%s", row)
		}
	}
}
