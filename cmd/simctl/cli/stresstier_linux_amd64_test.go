package cli_test

import (
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"

	"distsim/internal/dev/sweep"
)

func TestSweepStressReplaysChildProcesses(t *testing.T) {
	sweep.Only(t)
	dir, err := filepath.Abs("../internal/stress/testdata/processes")
	if err != nil {
		t.Fatal(err)
	}
	in := &invocation{t: t, dir: dir, real: true}
	r := in.run("stress", "./peer", "--run", "FixedOrder", "--seeds", "1-12", "--leaks", "off", "--json")
	var report struct {
		Tests []struct {
			Tier         string
			Runs, Failed int
			Failures     []struct {
				Summary string
				Example struct{ Replay, Hash string }
			}
		}
	}
	err = json.Unmarshal([]byte(r.stdout), &report)
	if err != nil || r.code != 1 || !strings.Contains(r.stderr, "--leaks had no effect") {
		t.Fatalf("exit code %d, %v; want 1 and a note\n%s%s", r.code, err, r.stdout, r.stderr)
	}
	test := report.Tests[0]
	f := test.Failures[0]
	if test.Tier != "native" || test.Failed == test.Runs || !strings.HasSuffix(f.Summary, "the order is ba") {
		t.Errorf("got %+v, want the wrong order on some seeds of the native tier", test)
	}
	r = in.run(strings.Fields(strings.ReplaceAll(f.Example.Replay, "'", ""))[1:]...)
	for _, want := range []string{"--tier native", f.Summary, "explores fewer schedules", "trace hash: " + f.Example.Hash} {
		if r.code != 1 || !strings.Contains(f.Example.Replay+r.stdout, want) {
			t.Errorf("%s: exit code %d, want 1 and %q\n%s%s", f.Example.Replay, r.code, want, r.stdout, r.stderr)
		}
	}
}
