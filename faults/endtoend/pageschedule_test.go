package faults_test

import (
	"fmt"
	"strings"
	"testing"

	"distsim/internal/dev/golden"
	"distsim/internal/plan/schedule"
)

func TestRecipesOfGuests(t *testing.T) {
	golden.File(t, "testdata/faults/recipes.md", []byte(scheduleTable()+"\n"))
}

// scheduleTable is the first round of seeds.
func scheduleTable() string {
	tests := []schedule.Test{
		{Kind: schedule.Clients, Episodes: true},
		{Kind: schedule.Replicas, Episodes: true},
		{Kind: schedule.Consensus, Episodes: true},
		{Kind: schedule.ProbeOnly, Episodes: true},
	}
	lines := []string{"| row | a test with clients | with clients and replicas | with clients and an elected leader | with only a probe |", "|---|---|---|---|---|"}
	for row := 1; row <= max(tests[0].Rows(), tests[1].Rows(), tests[2].Rows(), tests[3].Rows()); row++ {
		line := fmt.Sprintf("| %d |", row)
		for _, test := range tests {
			if row <= test.Rows() {
				line += " " + describeRecipe(test.Recipe(uint64(row)))
			}
			line += " |"
		}
		lines = append(lines, line)
	}
	return strings.Join(lines, "\n")
}

func describeRecipe(r schedule.Recipe) string {
	var notes []string
	note := func(has bool, text string) {
		if has {
			notes = append(notes, text)
		}
	}
	note(r.Age > 0 && r.Episodes == "", fmt.Sprint("aged ", r.Age))
	note(r.FirstBoot, "from the first boot")
	note(r.BootSeed == 0 && !r.FirstBoot, "own boot")
	note(r.LateMessages && r.Theme != schedule.LateVotes, "late messages")
	note(r.Silence, "silent connections")
	return r.Name + inParentheses(notes)
}

func inParentheses(notes []string) string {
	if notes == nil {
		return ""
	}
	return " (" + strings.Join(notes, "; ") + ")"
}
