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

func TestAWrapperPassesOnNoValueOfTheEnvironment(t *testing.T) {
	env := []string{"VAULT=hunter2-go", "HOME=/home/someone", "MODE=dev"}
	for _, c := range []struct{ text, own, want string }{
		{"DB_PASSWORD=hunter2-go", "", "VAULT"},
		{"--token=hunter2-go", "", "VAULT"},
		{"DB_PASSWORD=hunter2-go", "VAULT=hunter2-go", ""},
		{"LIB=/home/someone/dev", "", ""},
	} {
		if got := passedOn([]string{c.text}, env, c.own); got != c.want {
			t.Errorf("%s, after the user's %q: got %q, want %q", c.text, c.own, got, c.want)
		}
	}
}
