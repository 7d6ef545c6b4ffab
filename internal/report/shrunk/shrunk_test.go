package shrunk

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"distsim/faults"
	"distsim/internal/explain/counterfactual"
	"distsim/internal/shrink"
)

func TestUnfinished(t *testing.T) {
	for _, c := range []struct {
		search      shrink.Found
		records     uint64 // of a run that was not ranked
		says, flags string
	}{
		{search: shrink.Found{Budget: 10_000_000}, records: 74_999},
		{search: shrink.Found{CutShort: true, Budget: 3_000_000}, says: "its budget of 3,000,000 records ran out"},
		{search: shrink.Found{CutShort: true, Budget: 10_000_000}, says: "ran out", flags: "--records 20000000"},
		{search: shrink.Found{CutShort: true, Budget: 20_000_000, Runs: 60, Seen: shrink.Seen{Costly: true}}, says: "ran out after 60 reruns"},
		{search: shrink.Found{CutShort: true, Stopped: true, Budget: 10_000_000}, says: "cut short: it was late."},
		{records: 91_879, says: "not ranked: the run has 91,879 records, and the budget allows 75,000"},
		{records: 300_000, says: "not ranked", flags: "--records 30000000"},
	} {
		var u Unfinished
		u.Search(c.search, "it was late")
		u.Ranking(&counterfactual.Explanation{Size: counterfactual.Size{Records: c.records}}, 3_000_000)
		says, flags := strings.Join(u.Notes, " "), strings.Join(u.Flags(), " ")
		if !strings.Contains(says, c.says) || (says == "") != (c.says == "") || flags != c.flags {
			t.Errorf("%+v: got %q and %q", c, says, flags)
		}
	}
}

func TestStepsWithOneReasonShareANote(t *testing.T) {
	var u Unfinished
	u.Search(shrink.Found{Stopped: true}, "time is up")
	u.Stopped("time is up")
	u.Baseline("time is up")
	u.Overrun("the runs are slow")
	const want = "Shrinking was cut short: time is up. So were the explanation and the baseline for simctl fixed.\n" +
		"The analysis after shrinking was cut short: the runs are slow."
	if got := strings.Join(u.Notes, "\n"); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestOriginal(t *testing.T) {
	dir := t.TempDir()
	original, elsewhere := filepath.Join(dir, "a.yaml"), filepath.Join(dir, "kept", "b.yaml")
	if err := os.WriteFile(original, nil, 0o644); err != nil {
		t.Fatal(err)
	}
	naming := func(link string) faults.Plan { return faults.Plan{Expect: &faults.Expect{Original: link}} }
	for _, c := range []struct {
		file string
		plan faults.Plan
		want string
	}{
		{elsewhere, naming(Link(elsewhere, original)), original},
		{filepath.Join(dir, "a-small-0123abcd.yaml"), faults.Plan{}, original},
		{elsewhere, naming("gone.yaml"), ""},
		{elsewhere, naming(".."), ""},
		{original, naming(Link(original, original)), ""},
	} {
		if got := Original(c.file, c.plan); got != c.want {
			t.Errorf("%s with %+v: got %q, want %q", c.file, c.plan.Expect, got, c.want)
		}
	}
}
