package faultkind

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// affixTest matches a call that looks for an affix of a kind. A replacer that spells a kind for people is none.
var affixTest = regexp.MustCompile(`\b(Has|Cut|Trim|Contains|Index|Match|MustCompile)\w*\(.*["` + "`" + `]\^?(clock_|disk_|_connection)\$?["` + "`]")

func TestNoCodeTestsAnAffix(t *testing.T) {
	err := filepath.WalkDir("../../..", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case errors.Is(err, fs.ErrNotExist): // a command of the manual has removed its folder meanwhile
			return nil
		case err != nil:
			return err
		case entry.Name() == ".git", entry.Name() == "testdata", entry.Name() == "faultkind":
			return fs.SkipDir
		case entry.IsDir(), !strings.HasSuffix(name, ".go"):
			return nil
		}
		code, err := os.ReadFile(name)
		for i, line := range strings.Split(string(code), "\n") {
			if strings.Contains(line, "_") && affixTest.MatchString(line) {
				t.Errorf("%s:%d tests an affix of a kind of fault; use a class of package faultkind", name, i+1)
			}
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestAffixTestsAreRecognized(t *testing.T) {
	for line, want := range map[string]bool{
		`strings.HasPrefix(string(k), "clock_")`:   true,
		`strings.CutPrefix(f.Kind, "disk_")`:       true,
		`strings.HasSuffix(f.Kind, "_connection")`: true,
		"regexp.MustCompile(`^clock_`)":            true,
		`slices.Contains(kinds, "clock_step")`:     false,
		`strings.NewReplacer("_connection", "")`:   false,
	} {
		if got := affixTest.MatchString(line); got != want {
			t.Errorf("%s: got %v, want %v", line, got, want)
		}
	}
}
