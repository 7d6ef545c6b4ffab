package cli

import (
	"strings"
	"testing"

	"distsim/internal/zoo"
)

func TestZooListFitsEightyColumns(t *testing.T) {
	p := &zoo.Patch{Zoo: 9, Name: "9-figure-8", Shows: strings.Repeat("a leader commits ", 12), Breaks: []string{"raft.commits-own-term"}}
	list := zooParagraphs([]*zoo.Patch{p}, 80)
	if !strings.Contains(list, "  9  figure-8\n") || !strings.Contains(list, "violates: raft.commits-own-term\n") {
		t.Errorf("figure-8 is missing:\n%s", list)
	}
	for line := range strings.SplitSeq(list, "\n") {
		if len([]rune(line)) > 80 {
			t.Errorf("too long: %s", line)
		}
	}
}
