package stress

import (
	"fmt"
	"strings"
	"testing"

	"distsim/internal/guests/suite"
)

func TestPollingLeavesRoomForEarlierStatements(t *testing.T) {
	var s statements
	for action := range strings.FieldsSeq("PUSH ok " + strings.Repeat("LEN 1 ", 50) + "POP ok") {
		s.add(suite.Step{Action: action})
	}
	var got []string
	for _, step := range s.steps {
		if step.Omitted > 0 {
			got = append(got, fmt.Sprint("…", step.Omitted))
		}
		got = append(got, step.Action)
	}
	if got, want := strings.Join(got, " "), "PUSH ok LEN 1 …96 LEN 1 POP ok"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
