package cli_test

import (
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

// On a full disk a hunt goes on, says so, and reports; once there is room, it can be resumed.
func TestHuntOnAFullDisk(t *testing.T) {
	words := strings.Fields("hunt broken --seeds 1-20 --out found")
	alone := fixtureIn(t, t.TempDir())
	want := alone.outcome(alone.run(words...))

	in := fixtureIn(t, t.TempDir())
	full := []string{in.journalOf(words...), filepath.Join(in.dir, "found", "broken-7.yaml")}
	for _, path := range full {
		os.Remove(path)
		in.do(os.Symlink("/dev/full", path))
	}
	r := in.run(words...)
	for _, want := range []string{
		"simctl: --out: cannot write found/broken-7.yaml: no space left on device; the hunt continues",
		".journal: no space left on device; the hunt continues",
		"the hunt's journal could not be written",
	} {
		if !strings.Contains(r.stderr, want) {
			t.Errorf("no %q in\n%s", want, r.stderr)
		}
	}
	if r.code != 2 || !strings.Contains(r.stdout, "\nreplay: simctl replay broken --seed 7\n") {
		t.Errorf("exit %d, want 2 and the report all the same\n%s", r.code, r.stdout)
	}
	for _, path := range full {
		in.do(os.Remove(path))
	}
	if got := in.outcome(in.run(append(words, "--resume")...)); got != want {
		t.Errorf("resumed:\ngot\n%s\nwant\n%s", got, want)
	}
}

// A pipe in the place of a plan does not hold up the hunt.
func TestHuntWithAPipeInItsFolder(t *testing.T) {
	in := fixtureIn(t, t.TempDir())
	in.do(os.Mkdir(filepath.Join(in.dir, "found"), 0o755))
	in.do(syscall.Mkfifo(filepath.Join(in.dir, "found", "broken-7.yaml"), 0o600))
	r := in.run("hunt", "broken", "--seeds", "1-20", "--out", "found")
	if r.code != 2 || !strings.Contains(r.stderr, "broken-7.yaml is a named pipe") || !strings.Contains(r.stdout, "FAIL, seed 7 violates answered") {
		t.Errorf("exit %d, want 2 and the report all the same\n%s%s", r.code, r.stdout, r.stderr)
	}
}
