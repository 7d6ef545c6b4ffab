package simtest

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

// The code that the README and the pages on protocols of one's own show is code that runs: each block
// is in one of these files, as it is.
func TestCodeOfThePages(t *testing.T) {
	code := ""
	for _, path := range []string{"../examples/example_test.go", "../examples/property_test.go", "../examples/scenario_example_test.go", "../examples/manual_example_test.go", "doc.go",
		"../../scenarios/examples/ownlock_test.go", "internal/availability/manual_test.go", "../../scenarios/examples/raft_test.go",
		"../../scenarios/examples/commit_test.go", "../../scenarios/examples/lock_test.go", "../../cmd/simctl/internal/page/own_test.go",
		"../../scenarios/protocoltest/controls_test.go", "../../scenarios/protocoltest/raft_adapter_test.go", "../../scenarios/protocoltest/commit_adapter_test.go",
		"../../testdata/guesttutorial/kvd_test.go", "../../testdata/guestservices/payments_test.go",
		"../../testdata/guestservices/locks_test.go", "../../testdata/guestpostgres/shop_test.go", "../../testdata/guestpython/tickets_test.go",
		"../../testdata/guestproperty/stock_test.go"} {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		code += string(text) + strings.ReplaceAll(string(text), "\n//\t", "\n")
	}
	shown := 0
	for _, page := range []string{"README.md", "docs/protocols.md", "docs/tutorial.md", "docs/testing.md", "docs/reference/simtest.md", "docs/reference/sim.md", "docs/programs/guests.md", "docs/programs/properties.md", "docs/reference/availability.md"} {
		for _, block := range regexp.MustCompile("(?s)\n```go\n(.*?)```").FindAllStringSubmatch(pageText(t, page), -1) {
			shown++
			program := strings.HasPrefix(block[1], "package main\n") // TestSweepCommandsFromAnotherModule runs it
			if !program && !strings.Contains(code, block[1]) {
				t.Errorf("%s shows code that is not there:\n%s", page, block[1])
			}
		}
	}
	if shown < 10 {
		t.Errorf("the pages show %d blocks of code, want 10 or more", shown)
	}
}
