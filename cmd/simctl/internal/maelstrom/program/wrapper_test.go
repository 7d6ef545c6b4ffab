package program

import "testing"

func TestACommentAssignsNoVariable(t *testing.T) {
	for script, want := range map[string]bool{
		"[ $# = 0 ] && export MODE=x": true,
		"NAME=${0##*/} MODE=x ./node": true,
		"# usage: MODE=x ./run.sh":    false,
		"./node # try MODE=x":         false,
		"export MODE=$MODE":           false,
		"export MODE=${MODE:-x}":      true,
	} {
		if got := assigns(script, "MODE=x"); got != want {
			t.Errorf("%s: got %v, want %v", script, got, want)
		}
	}
}
