//go:build linux && (amd64 || arm64)

package guest_test

import (
	"fmt"
	"io"
	"log"
	"maps"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"distsim/faults"
	"distsim/sim"
	"distsim/sim/guest"
)

// withMarkedLines replaces each @name in a text with the place of the comment "// @name" in a file.
func withMarkedLines(t *testing.T, file, text string) string {
	t.Helper()
	source, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return regexp.MustCompile(`@[\w-]+`).ReplaceAllStringFunc(text, func(mark string) string {
		before, _, ok := strings.Cut(string(source), "// "+mark+"\n")
		if !ok {
			t.Fatalf("%s has no comment %s", file, mark)
		}
		return fmt.Sprintf("%s:%d", file, 1+strings.Count(before, "\n"))
	})
}

// stopwatch prints how long each kind of operation takes, ten times, and what its random streams give.
var stopwatch = guest.Func(func() {
	var mu sync.RWMutex
	logger, ch := log.New(io.MultiWriter(io.Discard), "", 0), make(chan int, 1)
	logger.Print("the first call takes one more lock")
	for range 10 {
		last := time.Now()
		lap := func(what string) {
			fmt.Println(what, time.Since(last).Round(time.Microsecond))
			last = time.Now()
		}
		mu.Lock() // @lock
		lap("lock")
		mu.Unlock()
		mu.RLock() // @rlock
		lap("rlock")
		mu.RUnlock()
		ch <- 1 // @send
		lap("send")
		<-ch // @receive
		lap("receive")
		logger.Print("it locks") // @library
		lap("library")
		fmt.Println("random", rand.Uint64(), slices.Collect(maps.Keys(map[int]bool{1: true, 2: true, 3: true, 4: true})))
		time.Sleep(100 * time.Millisecond)
	}
})

// stallRun is a finished run of a stopwatch on n1.
type stallRun struct {
	*sim.World
	*faults.Installed
}

func runStopwatch(t *testing.T, entries ...faults.Entry) stallRun {
	t.Helper()
	w := sim.New(sim.Config{Seed: 1, Records: true})
	t.Cleanup(w.Close)
	w.AddServer(stopwatch.Node())
	in, err := faults.Install(w, entries)
	if err != nil {
		t.Fatal(err)
	}
	if w.RunUntil(sim.Time(5 * time.Second)); len(w.Violations()) > 0 {
		t.Fatal(w.Violations())
	}
	return stallRun{w, in}
}

// printed lists the rest of each log line that starts with a word.
func (r stallRun) printed(word string) (all []string) {
	for _, record := range r.Trace().Records() {
		if rest, ok := strings.CutPrefix(record.Text, word+" "); ok && record.Kind == sim.KindLog {
			all = append(all, rest)
		}
	}
	return all
}

func stallAt(t *testing.T, marks ...string) faults.Stall {
	lines := strings.Fields(withMarkedLines(t, "stall_test.go", strings.Join(marks, " ")))
	return faults.Stall{Target: faults.On(sim.Server(1)), Lines: lines, By: 7 * time.Millisecond}
}

func TestStallDelaysOnlyItsLine(t *testing.T) {
	kinds := []string{"lock", "rlock", "send", "receive", "library"}
	for _, stalled := range kinds {
		f := stallAt(t, "@"+stalled)
		f.Always = true
		r := runStopwatch(t, faults.Entry{Fault: f})
		for _, kind := range kinds {
			laps := slices.Compact(r.printed(kind))
			if kind == stalled && !slices.Equal(laps, []string{"7ms"}) || kind != stalled && !slices.Equal(laps, []string{"0s"}) {
				t.Errorf("under %v, %s takes %v", f, kind, laps)
			}
		}
		if logs := r.printed("goroutine"); len(logs) != 10 || logs[0] != "1 stalls at "+f.Lines[0]+" for 7ms" {
			t.Errorf("under %v, the trace has %q", f, logs)
		}
	}
}

func TestLongestOfOverlappingStallsCounts(t *testing.T) {
	long := stallAt(t, "@lock")
	long.Always = true
	short := long
	short.By = 2 * time.Millisecond
	for _, both := range [][]faults.Entry{{{Fault: long}, {Fault: short}}, {{Fault: short}, {Fault: long}}} {
		if laps := slices.Compact(runStopwatch(t, both...).printed("lock")); !slices.Equal(laps, []string{"7ms"}) {
			t.Errorf("under %v, Lock takes %v, want 7ms", both, laps)
		}
	}
}

func TestStallLastsAcrossRestartsUntilItHeals(t *testing.T) {
	f := stallAt(t, "@lock")
	f.Always = true
	crash := faults.Entry{Fault: faults.Crash{Target: f.Target}, At: sim.Time(50 * time.Millisecond), For: time.Millisecond}
	laps := runStopwatch(t, faults.Entry{Fault: f, For: 200 * time.Millisecond}, crash).printed("lock")
	if want := append([]string{"7ms", "7ms", "7ms"}, slices.Repeat([]string{"0s"}, 8)...); !slices.Equal(laps, want) {
		t.Errorf("Lock takes %v, want %v", laps, want)
	}
}

func TestStallLeavesOtherLinesAndRandomStreamsAlone(t *testing.T) {
	none := runStopwatch(t)
	one, two := runStopwatch(t, faults.Entry{Fault: stallAt(t, "@send")}), runStopwatch(t, faults.Entry{Fault: stallAt(t, "@lock", "@send")})
	if got, want := two.printed("send"), one.printed("send"); !slices.Equal(got, want) || !slices.Contains(got, "0s") || len(slices.Compact(got)) < 3 {
		t.Errorf("the delays of a line are %v alone and %v beside another; want the same, of several lengths", want, got)
	}
	if got, want := two.printed("random"), none.printed("random"); !slices.Equal(got, want) {
		t.Errorf("the program draws %v with stalls, and %v without", got, want)
	}
}

func TestRecordedLinesReplayASample(t *testing.T) {
	sample := func(oneIn int64, by, at time.Duration) faults.Entry {
		return faults.Entry{Fault: faults.Stall{Target: faults.On(sim.Server(1)), OneIn: oneIn, SkipAtomics: true, By: by}, At: sim.Time(at), For: 600 * time.Millisecond}
	}
	sampled := runStopwatch(t, sample(2, 5*time.Millisecond, 0), sample(1, 0, 300*time.Millisecond))
	plan := sampled.Resolved()
	half, all := plan[0].Fault.(faults.Stall), plan[1].Fault.(faults.Stall)
	if len(half.Lines) == 0 || !slices.ContainsFunc(all.Lines, func(line string) bool { return !slices.Contains(half.Lines, line) }) {
		t.Errorf("half of the lines are %v, of %v", half.Lines, all.Lines)
	}
	for _, line := range slices.Concat(half.Lines, all.Lines) {
		if !regexp.MustCompile(`^distsim/sim/guest/\w+_test\.go:|^[^/]+\.`).MatchString(line) {
			t.Errorf("%s is a line of distsim or of the standard library", line)
		}
	}
	replayed := runStopwatch(t, plan...)
	if replayed.Hash() != sampled.Hash() || len(replayed.Unapplied()) > 0 {
		t.Errorf("the recorded plan %v gives another run; not applied: %v", plan, replayed.Unapplied())
	}
	if got, want := sampled.Trace().Struck[0].Words, replayed.Trace().Struck[0].Words; got != want {
		t.Errorf("the sample tells %q, and its plan %q", got, want)
	}
}

func TestStallReportsALineThatIsNotReached(t *testing.T) {
	f := stallAt(t, "@lock")
	partOfAName := f.Lines[0][1:]
	f.Lines = append(f.Lines, partOfAName)
	got := runStopwatch(t, faults.Entry{Fault: f}).Unapplied()
	if len(got) != 1 || !strings.HasPrefix(got[0].Why, "no goroutine was delayed at "+partOfAName+";") {
		t.Errorf("not applied: %v; want only %s", got, partOfAName)
	}
}
