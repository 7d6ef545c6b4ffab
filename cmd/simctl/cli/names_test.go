package cli

import (
	"strings"
	"testing"
)

// A command to copy names a program that is still there when it is copied.
func TestCallAgain(t *testing.T) {
	cached := "/bc/bc" + strings.Repeat("0d", 31) + "-d/simctl"
	const imported = "distsim/cmd/simctl"
	for typed, want := range map[string]string{
		"/tmp/go-build2581609821/b001/exe/simctl": "go run " + imported,
		"/home/me/.cache/go-build" + cached:       "go run " + imported,
		"/tmp/elsewhere" + cached:                 "go run " + imported,
		"simctl":                                  "simctl",
		"./simctl":                                "./simctl",
		"/usr/local/bin/simctl":                   "/usr/local/bin/simctl",
		"/home/me/go-builder/simctl":              "/home/me/go-builder/simctl",
		"/home/me/my tools/simctl":                quoted("/home/me/my tools/simctl"),
	} {
		if got := callAgain(typed, imported); got != want {
			t.Errorf("%s: got %s, want %s", typed, got, want)
		}
	}
}

// Words are quoted as a shell needs it, and plain ones stay plain.
func TestQuoted(t *testing.T) {
	for word, want := range map[string]string{
		"raft":              "raft",
		"failures/r-7.yaml": "failures/r-7.yaml",
		"a b":               "'a b'",
		"it's":              `'it'\''s'`,
		"":                  "''",
		"$(rm)":             "'$(rm)'",
		"~/x":               "'~/x'",
		"#1":                "'#1'",
	} {
		if got := quotedForPOSIX(word); got != want {
			t.Errorf("quoted(%q) = %s, want %s", word, got, want)
		}
	}
}

func TestQuotedForWindows(t *testing.T) {
	for word, want := range map[string]string{
		`failures\r-7.yaml`: `failures\r-7.yaml`,
		`C:\my plans\a`:     `"C:\my plans\a"`,
		`my plans\`:         `"my plans\\"`,
		`say "a\"`:          `"say \"a\\\""`,
		"it's":              `"it's"`,
		"a&b":               `"a&b"`,
		"":                  `""`,
	} {
		if got := quotedForWindows(word); got != want {
			t.Errorf("quotedForWindows(%s) = %s, want %s", word, got, want)
		}
	}
}
