package lab

import (
	"os"
	"strings"
	"testing"
)

// The page shows the skeleton and the test of its exercise whole. Its samples hand them out, and grade them.
func TestExerciseOfTheManual(t *testing.T) {
	page, err := os.ReadFile("../../../../docs/teaching.md")
	if err != nil {
		t.Fatal(err)
	}
	e, err := Load("../../../../testdata/teaching/tickets")
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"server.go", "tickets_test.go"} {
		if !strings.Contains(string(page), "```go\n"+string(e.Files[name])+"```") {
			t.Errorf("docs/teaching.md does not show %s as it is", name)
		}
	}
}
