package main

import (
	"os"
	"strings"
	"testing"
)

// inFolder makes a folder with these files the current one. $PWD in a file stands for its path.
func inFolder(t *testing.T, files map[string]string) {
	folder := t.TempDir()
	t.Chdir(folder)
	for name, text := range files {
		if err := os.WriteFile(name, []byte(strings.ReplaceAll(text, "$PWD", folder)), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

func TestUpdateReplacesOnlyTheTables(t *testing.T) {
	inFolder(t, map[string]string{
		"page.md":     "before\n" + begin + "old\n" + end + "after\n",
		"lint.time":   "99.0 20.0 10.0\n",
		"tests.time":  "99.0 50.0 10.0\n",
		"tests.tests": "9.00\t$PWD/a\tTestA\n6.00\t$PWD/b\tTestB\n5.00\t$PWD/b\tTestC\n",
	})
	const want = "before\n" + begin + "1.5 CPU-minutes in all.\n" +
		"\n| CPU-s | section |\n|------:|---|\n|    60 | `tests` |\n|    30 | `lint` |\n" +
		"\n| CPU-s | costliest package |\n|------:|---|\n|    11 | `b` |\n" +
		"\n| CPU-s | costliest test |\n|------:|---|\n|     9 | `a TestA` |\n" +
		"\n" + end + "after\n"
	if err := run("page.md", 1, []string{"lint", "tests"}); err != nil {
		t.Fatal(err)
	}
	if got, err := os.ReadFile("page.md"); err != nil || string(got) != want {
		t.Errorf("got %v and\n%swant\n%s", err, got, want)
	}
}

func TestBadInputIsAnError(t *testing.T) {
	inFolder(t, map[string]string{
		"page.md":    "no first marker\n" + end,
		"lint.time":  "1 1 1\n",
		"empty.time": "",
		"torn.time":  "1 1 1\n",
		"torn.tests": "1.00\tfolder\n",
	})
	for section, want := range map[string]string{
		"lint":   "page.md lacks the lines",
		"absent": "absent.time",
		"empty":  "empty.time",
		"torn":   "want seconds, a folder and a test",
	} {
		if err := run("page.md", 1, []string{section}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want an error with %q", section, err, want)
		}
	}
}

func TestContributingHasTheMarkers(t *testing.T) {
	text, err := os.ReadFile("../README.md")
	if err != nil {
		t.Fatal(err)
	}
	inFolder(t, map[string]string{"page.md": string(text)})
	if err := update("page.md", ""); err != nil {
		t.Error(err)
	}
}
