package cli_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"distsim/cmd/simctl/cli"
	"distsim/scenarios"
)

// outcome is all that a hunt leaves: its report, exit code and files.
func (i *invocation) outcome(r result) string {
	i.t.Helper()
	all := wall.ReplaceAllString(r.stdout, "")
	files, err := filepath.Glob(filepath.Join(i.dir, "found", "*"))
	if err != nil {
		i.t.Fatal(err)
	}
	for _, file := range files {
		all += filepath.Base(file) + "\n" + i.read(filepath.Join("found", filepath.Base(file)))
	}
	hidden, _ := filepath.Glob(filepath.Join(i.dir, "found", ".*"))
	return all + strings.Join(hidden, " ") + "exit " + string(rune('0'+r.code))
}

// stopAt makes the fixtures' simctl send itself a signal, SEED SIGNAL, when it comes to a seed and
// has written a journal.
const stopAt = "SIMCTL_TEST_STOP"

func stopping(all []*scenarios.Scenario) []*scenarios.Scenario {
	var at uint64
	var sent syscall.Signal
	if _, err := fmt.Sscan(os.Getenv(stopAt), &at, &sent); err != nil {
		return all
	}
	cli.WriteJournalsEvery(time.Millisecond)
	for _, s := range all {
		build := s.Build
		s.Build = func(b *scenarios.Build) {
			for b.World.Seed() == at {
				if files, _ := filepath.Glob("found/*.journal"); len(files) > 0 {
					self, _ := os.FindProcess(os.Getpid())
					self.Signal(sent)
					break
				}
				runtime.Gosched()
			}
			build(b)
		}
	}
	return all
}

// A hunt that is killed and interrupted again and again ends as one that was left alone.
func TestResumedHuntIsTheSame(t *testing.T) {
	needSignals(t)
	rng := rand.New(rand.NewPCG(1, 2))
	for _, args := range []string{
		"hunt broken --seeds 1-120 --keep-going --json",
		"hunt flaky --seeds 1-120 --declared 12 --set pause=1ms",
		"hunt tally --seeds 1-120 --json",
	} {
		t.Run(args, func(t *testing.T) {
			words := append(strings.Fields(args), "--out", "found", "-j", "2")
			alone := fixtureIn(t, t.TempDir())
			want := alone.outcome(alone.run(words...))

			in := fixtureIn(t, t.TempDir())
			words = append(words, "--resume")
			for i, sent := range []syscall.Signal{syscall.SIGKILL, syscall.SIGINT, syscall.SIGKILL} {
				at := uint64(10+35*i) + rng.Uint64N(30)
				in.env = []string{fmt.Sprintf("%s=%d %d", stopAt, at, sent)}
				r := in.run(words...)
				if i == 0 && r.code != -1 || i == 1 && strings.Contains(r.stderr, "has no journal") {
					t.Errorf("exit %d; the first should be killed at seed %d, and the second go on\n%s", r.code, at, r.stderr)
				}
			}
			in.env = nil
			r := in.run(words...)
			if got := in.outcome(r); got != want {
				t.Errorf("got\n%s\nwant\n%s\n%s", got, want, r.stderr)
			}
		})
	}
}

// journalOf is the journal that a hunt leaves whose only find cannot be written.
func (i *invocation) journalOf(words ...string) string {
	i.t.Helper()
	i.do(os.Mkdir(filepath.Join(i.dir, "found"), 0o755))
	i.do(os.Mkdir(filepath.Join(i.dir, "found", "broken-7.yaml"), 0o755))
	i.run(words...)
	files, err := filepath.Glob(filepath.Join(i.dir, "found", "*.journal"))
	if err != nil || len(files) != 1 {
		i.t.Fatalf("journals: %v, %v; want one", files, err)
	}
	i.do(os.Remove(filepath.Join(i.dir, "found", "broken-7.yaml")))
	return files[0]
}

// With --resume a journal of another hunt or build is refused, and so is a damaged one; without it
// the hunt starts anew.
func TestResumeRefuses(t *testing.T) {
	in := fixtureIn(t, t.TempDir())
	words := strings.Fields("hunt broken --seeds 1-20 --set asks=3 --out found")
	path := in.journalOf(words...)
	data, err := os.ReadFile(path)
	in.do(err)
	resumed := append(slices.Clone(words), "--resume")

	refuses(t, in.run("hunt", "broken", "--seeds", "1-20", "--set", "asks=3", "--black-box", "--out", "found", "--resume"), "journal of another hunt")
	refuses(t, in.run("hunt", "broken", "--seeds", "1-21", "--out", "found", "--resume"), "journal of another hunt: hunt broken --seeds 1-20 --set asks=3\n")
	for _, tt := range []struct{ old, new, want string }{
		{`"build":"`, `"build":"git-`, "was written by build git-"},
		{`"version":1`, `"version":2`, "has version 2, but this simctl reads 1"},
		{`}`, ``, "is damaged"},
		{`"from":1`, `"from":2`, "belongs to another hunt"},
	} {
		in.do(os.WriteFile(path, bytes.Replace(data, []byte(tt.old), []byte(tt.new), 1), 0o644))
		refuses(t, in.run(resumed...), tt.want)
	}
	if r := in.run(words...); r.code != 1 || in.mode("found/broken-7.yaml") == 0 {
		t.Errorf("without --resume: exit %d\n%s", r.code, r.stderr)
	}
	if r := in.run(resumed...); r.code != 1 || !strings.Contains(r.stderr, "found has no journal of this hunt; starting at seed 1\n") {
		t.Errorf("with nothing to resume: exit %d\n%s", r.code, r.stderr)
	}
}

// With --keep-going a report shows the smallest run of each cause, and JSON has the seeds of all.
func TestCausesOfFailures(t *testing.T) {
	r := on(t, "hunt", "broken", "--seeds", "1-30", "--keep-going", "--no-explain", "--out", "found")
	for _, want := range []string{
		"\nSeed 7: c1#1 got the wrong answer (answered)\n  cause: answered: … got the wrong answer\n  4 seeds fail this way: 7, 14, 21, 28\n\n",
		"\n\nreplay: simctl replay " + filepath.Join("found", "broken-7.yaml") + "\nThe plans of all 4 failing seeds are in ./found.\n",
	} {
		if !strings.Contains(r.stdout, want) {
			t.Errorf("no %q in\n%s", want, r.stdout)
		}
	}
	doc := decode[huntDocument](t, on(t, "hunt", "broken", "--seeds", "1-30", "--keep-going", "--json").stdout)
	if len(doc.Causes) != 1 || doc.Causes[0].Like != "… got the wrong answer" || !slices.Equal(doc.Causes[0].Seeds, []uint64{7, 14, 21, 28}) {
		t.Errorf("got %+v", doc.Causes)
	}
}
