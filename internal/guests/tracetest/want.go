package tracetest

import (
	"strings"
	"testing"
)

// Want checks that a text has each part, or lacks it if it begins with "!".
func Want(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if lacks, negated := strings.CutPrefix(part, "!"); strings.Contains(text, lacks) == negated {
			t.Errorf("want %q in:\n%s", part, text)
		}
	}
}
