package jepsen

import (
	"fmt"
	"strings"
	"testing"
)

func TestVersionLines(t *testing.T) {
	for line, want := range map[string]string{
		`{"version":1}`:                           "false <nil>",
		`{"version":"1"}`:                         "false <nil>",
		`{"version":2,"new":[]}`:                  "false the history has version 2, and this distsim reads only up to version 1",
		`{"version":0}`:                           "false the version of a history must be",
		`{"version":null}`:                        "false the version of a history must be",
		`{"version":7,"type":"invoke","f":"get"}`: `false it has no "process"`,
		`{"version":7,"process":0,"type":"invoke","f":"get"}`: "true <nil>",
	} {
		_, ok, err := ParseEvent([]byte(line))
		if got := fmt.Sprintf("%v %v", ok, err); !strings.HasPrefix(got, want) {
			t.Errorf("%s: got %s, want %s", line, got, want)
		}
	}
}
