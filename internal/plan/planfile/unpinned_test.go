package planfile_test

import (
	"strings"
	"testing"

	"distsim/internal/plan/planfile"
)

const withUnpinned = `version: 1
scenario: raft
seed: 1
faults: []
expect: {verdict: violated, hash: 0123456789abcdef}
unpinned:
  seed: 77
  faults:
    - crash: {target: n1}
      at: 1s
`

func TestUnpinnedPlan(t *testing.T) {
	p, err := planfile.Decode("p.yaml", []byte(withUnpinned))
	if err != nil {
		t.Fatal(err)
	}
	p.Expect.Sealed = true
	p.Clone().Expect.Unpinned.Seed++
	text, err := planfile.Encode(p)
	if err != nil {
		t.Fatal(err)
	}
	again, err := planfile.Decode("p.yaml", text)
	if err != nil {
		t.Fatal(err)
	}
	if u := again.Expect.Unpinned; u == nil || u.Seed != 77 || u.Scenario != "raft" || len(u.Faults) != 1 || again.Expect.Edited {
		t.Errorf("got %+v from\n%s", again.Expect, text)
	}
	if !planfile.Unedited(text) {
		t.Errorf("this counts as edited, so no command may replace it:\n%s", text)
	}
	for _, bad := range []string{"seed: x", "seed: 1\n  unpinned: {seed: 1}", "calm: true"} {
		if _, err := planfile.Decode("p.yaml", []byte(strings.Replace(withUnpinned, "seed: 77", bad, 1))); err == nil {
			t.Errorf("an unpinned plan with %q is accepted", bad)
		}
	}
}
