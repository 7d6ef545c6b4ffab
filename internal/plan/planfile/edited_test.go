package planfile

import (
	"strings"
	"testing"

	"distsim/faults"
)

// A trace hash belongs to the plan that was recorded: an edit drops it, an explanation does not.
func TestEditedPlansExpectNoHash(t *testing.T) {
	for name, c := range map[string]struct {
		old, new string
		edited   bool
	}{
		"as recorded":      {"", "", false},
		"comment":          {"seed: 57\n", "seed: 57 # on a rainy day\n\n", false},
		"quotes":           {"scenario: raft", `scenario: "raft"`, false},
		"expectation":      {"verdict: violated", "verdict: holds", false},
		"later":            {"at: 2s", "at: 2.1s", true},
		"override":         {"lost: true", "lost: false", true},
		"another seed":     {"seed: 57", "seed: 58", true},
		"a fault less":     {"  - clock_drift: {target: n1, ppm: 20000}\n    at: 0s\n", "", true},
		"without its plan": {", plan: 4d3d840267c0ad7c", "", false},
		"another group":    {"[[n1, n2], [n3, n4, n5]]", "[[n1, n2, n3], [n4, n5]]", true},
	} {
		text := strings.Replace(example, c.old, c.new, 1)
		if text == example && c.old != "" {
			t.Fatalf("%s: no %q in the example", name, c.old)
		}
		p, err := Decode("p.yaml", []byte(text))
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		if e := p.Expect; e.Edited != c.edited || (e.Hash == "") != c.edited {
			t.Errorf("%s: edited is %v with hash %q, want %v", name, e.Edited, e.Hash, c.edited)
		}
	}
}

func TestAnyEditProtectsAFile(t *testing.T) {
	p, err := Decode("p.yaml", []byte(example))
	if err != nil {
		t.Fatal(err)
	}
	p.Expect.Unpinned = &faults.Plan{Version: faults.Version, Scenario: "raft", Seed: 77, Faults: []faults.Entry{}}
	data, err := Encode(p)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		old, new string
		unedited bool
	}{
		{"\n", "\n", true},
		{"\n", "\r\n", true},
		{"go1.26", "go1.27", true},
		{"verdict: violated", "verdict: holds", false},
		{", properties: {linearizable: violated}", "", false},
		{"seed: 57", "seed: 58", false},
		{"seed: 77", "seed: 78", false},
		{"at: 2s", "at: 2s # while n1 leads", false},
		{"workload:", "workload: # mine", false},
	} {
		if got := Unedited([]byte(strings.ReplaceAll(string(data), c.old, c.new))); got != c.unedited {
			t.Errorf("with %q for %q: unedited is %t, want %t", c.new, c.old, got, c.unedited)
		}
	}
}
