package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"
)

func TestLedgerDividesTheTime(t *testing.T) {
	for _, c := range []struct {
		name    string
		markers string // each with the seconds so far, or ? if they are unknown; the process takes 10 in all
		want    string
	}{
		{"in turn", "1 RUN A, 3 PASS A, 3 RUN B, 9 FAIL B", "map[-:2s A:2s B:6s]"},
		{"subtests", "0 RUN A, 1 RUN A/x/y, 4 SKIP A/x/y, 10 PASS A", "map[A:10s]"},
		{"parallel", "0 RUN A, 0 PAUSE A, 0 RUN B, 2 CONT A, 8 PASS B, 10 PASS A", "map[A:5s B:5s]"},
		{"waiting parent", "0 RUN A, 0 RUN A/x, 0 RUN B, 10 PASS B", "map[A:5s B:5s]"},
		{"ended before its last marker is read", "1 RUN A, ? PASS A", "map[-:1s A:9s]"},
		{"without /proc", "? RUN A, ? PASS A", "map[-:10s]"},
	} {
		l := newLedger()
		for marker := range strings.SplitSeq(c.markers, ", ") {
			words := strings.Fields(marker)
			total := unknown
			if seconds, err := strconv.Atoi(words[0]); err == nil {
				total = time.Duration(seconds) * time.Second
			}
			l.enter(words[1], words[2], total)
		}
		l.charge(10 * time.Second)
		if got := fmt.Sprint(l.spent); got != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
	}
}

func TestOnlyFramedLinesAreMarkers(t *testing.T) {
	for line, want := range map[string]string{
		"\x16=== RUN   TestA\n":               "RUN TestA true",
		"text\x16--- PASS: TestA/b (0.01s)\n": "PASS TestA/b true",
		"--- FAIL: TestOfAChild (0.01s)\n":    "  false",
		"\x16PASS\n":                          "  false",
	} {
		action, test, ok := parseMarker(line)
		if got := fmt.Sprint(action, " ", test, " ", ok); got != want {
			t.Errorf("%q: got %q, want %q", line, got, want)
		}
	}
}

func TestLedgersShareAFile(t *testing.T) {
	folder := t.TempDir()
	t.Chdir(folder)
	for _, test := range []string{"TestB", "TestA"} {
		l := newLedger()
		l.spent[test] = 1500 * time.Millisecond
		if err := l.appendTo("tests"); err != nil {
			t.Fatal(err)
		}
	}
	got, err := os.ReadFile("tests")
	if want := "1.50\t" + folder + "\tTestB\n1.50\t" + folder + "\tTestA\n"; err != nil || string(got) != want {
		t.Errorf("got %q and %v, want %q", got, err, want)
	}
}

func TestAFailedCommandFailsTheRun(t *testing.T) {
	for script, want := range map[string]int{"exit 0": 0, "exit 3": 3, "kill -KILL $$": 1} {
		got, err := run(filepath.Join(t.TempDir(), "tests"), []string{"sh", "-c", script})
		if err != nil || got != want {
			t.Errorf("%s: got %d and %v, want %d", script, got, err, want)
		}
	}
}
