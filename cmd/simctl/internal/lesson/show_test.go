package lesson

import (
	"bufio"
	"bytes"
	"strings"
	"testing"

	"distsim/scenarios"
)

// Every line of code shows what the runs say.
func TestShow(t *testing.T) {
	const split = "try fault 1 for 200ms"
	var text strings.Builder
	text.WriteString("# Show\n> scenario: split-brain · about: one-primary · set: ops=100\n")
	want := []struct{ what, says string }{
		{"story", "n3 takes over as primary"},
		{"why", "Tested: the fault (!) is enough"},
		{"faults", "fault 1  partition: {groups: [[n1, n2, c1, c2], [n3, n4, n5, c3, c4]]} at 500ms for 2s"},
		{split, "fault 1 for 200ms: the property is still violated: n1 and n3 both believe they are the primary"},
		{split + ", deliver n1>n3 primary.Heartbeat 12", "Heartbeat 12: the property holds"},
		{"try without fault 1", "without fault 1: the property holds"},
		{"ask leader at 800ms", "leader at 800ms: n1 and n3"},
		{"ask leader at 800ms with fault 1 at 1s", "with fault 1 at 1s: n1"},
		{"ask takeovers", "takeovers: 2"},
		{"ask answered", "answered: 100"},
		{"ask holds linearizable", "holds linearizable: no"},
		{"ask often over 3 seeds", "often over 3 seeds: always"},
		{"ask least scenario=split-brain,split-brain-quorum over 2 seeds", "over 2 seeds: split-brain-quorum"},
		{"ask figure first leader with scenario livelock-randomized", "with scenario livelock-randomized: 234ms"},
		{"run split-brain-quorum ops=50", "split-brain-quorum ops=50: PASS"},
		{"measure partition=500ms,1s over 2 seeds", "1s           2 of 2  ████████████████████"},
	}
	for _, w := range want {
		text.WriteString("\n`" + w.what + "`\n")
	}
	l, err := Parse("show.md", text.String())
	if err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	if _, err := l.Play(scenarios.All(), &Student{In: bufio.NewReader(strings.NewReader("")), Out: &out}); err != nil {
		t.Fatalf("%v\n%s", err, out.String())
	}
	for _, w := range want {
		if !strings.Contains(out.String(), w.says) {
			t.Errorf("%s does not say %q", w.what, w.says)
		}
	}
	if t.Failed() {
		t.Log(out.String())
	}
}
