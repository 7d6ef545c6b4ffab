//go:build linux && (amd64 || arm64)

package stress

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"
	"time"

	"distsim/internal/dev/sweep"
)

// openSource builds a test file as a module of its own.
func openSource(t *testing.T, source []byte) *Package {
	t.Helper()
	dir := t.TempDir()
	for name, text := range map[string][]byte{"go.mod": []byte("module example.com/prints\ngo 1.27\n"), "prints_test.go": source} {
		must(name, os.WriteFile(filepath.Join(dir, name), text, 0o666))(t)
	}
	p := must(Find(t.Context(), dir, []string{"."}, Options{Timeout: time.Minute}))(t)[0]
	return must(p.Package, p.build(t.Context()))(t)
}

func TestSweepPrints(t *testing.T) {
	sweep.Only(t)
	source := must(os.ReadFile("testdata/prints/prints_test.go"))(t)
	added := regexp.MustCompile(`.*// added\n`)
	if n := len(added.FindAll(source, -1)); n < 20 {
		t.Fatalf("%d lines are added, want at least 20", n)
	}
	quiet, loud := openSource(t, added.ReplaceAll(source, nil)), openSource(t, source)
	booking := Test{Name: "TestBooking"}

	t.Run("failing seeds survive", func(t *testing.T) {
		if failing, same := survivors(t, quiet, loud, PrintsFree); failing != 20 || same != 20 {
			t.Errorf("of 20 seeds %d still fail, and %d have the same schedule; want all", failing, same)
		}
		if failing, same := survivors(t, quiet, loud, PrintsStall); failing > 12 || same > 0 {
			t.Errorf("with stalls at prints, %d of 20 seeds still fail, and %d have the same schedule; want few and none", failing, same)
		}
	})
	t.Run("the lines of a replay survive", func(t *testing.T) {
		before := must(quiet.Run(usual.Attempt(booking, 4)))(t)
		after := must(loud.Run(before.Attempt))(t)
		if len(before.Stall.Lines) < 4 || after.Schedule != before.Schedule || after.Unused != "" {
			t.Errorf("with stalls at %q the schedule is %s, want %s. %s", before.Stall.Lines, after.Schedule, before.Schedule, after.Unused)
		}
	})
	t.Run("each form names a line", func(t *testing.T) {
		for _, line := range []string{"prints.hall.freeSeat:h.mu.Lock+1", "prints.(*hall).freeSeat+2", "prints.(*hall).freeSeat+*", "prints_test.go:33"} {
			o := must(loud.Run(Stalls{Lines: []string{line}}.Attempt(booking, 1)))(t)
			if len(o.stalled) != 1 || !o.stalled["prints_test.go:33"] || o.Unused != "" {
				t.Errorf("%s stalls at %v, want line 33. %s", line, o.stalled, o.Unused)
			}
		}
	})
	t.Run("a bug across a print is found", func(t *testing.T) {
		s := newSweep(t, loud, "AcrossAPrint", 1, 26)
		r := must(s.Run(t.Context()))(t)[0]
		got := r.Tests[0]
		if got.Result != Fail || got.Runs != 26 || r.Further.Prints != 4 || got.Failures[0].Example.Prints != PrintsStall || got.Failures[0].Diverges {
			t.Errorf("got %+v, want a failure from 4 further runs", r)
		}
		s.Stalls.Prints = PrintsFree
		if got := must(s.Run(t.Context()))(t)[0].Tests[0]; got.Result != Pass {
			t.Errorf("without those runs: got %+v, want a pass", got)
		}
	})
	t.Run("a loop that only prints ends", func(t *testing.T) {
		o := must(loud.Run(Attempt{Test: Test{Name: "TestOnlyPrints"}}))(t)
		if o.Kind != "" || !usual.Example(o).PrintLimit {
			t.Errorf("got %q and %+v, want a pass that has reached the limit", o.Summary, o.summary)
		}
	})
	t.Run("readings of the clock differ, and no sleep is short", func(t *testing.T) {
		if o := must(loud.Run(Attempt{Test: Test{Name: "TestClock"}}))(t); o.Kind != "" || o.Unmatched {
			t.Errorf("got %q, want a pass", o.Output)
		}
	})
	t.Run("a fast ticker slows down", func(t *testing.T) {
		if o := must(loud.Run(Attempt{Test: Test{Name: "TestFastTicker"}}))(t); o.Kind != "" || o.Unmatched {
			t.Errorf("got %q, want a pass", o.Output)
		}
	})
	t.Run("a String method keeps its scheduling points", func(t *testing.T) {
		loud.process.Env = slices.Concat(loud.process.Env, []string{"STRINGER=1"})
		a := Stalls{Lines: []string{"prints.(*hall).String+*"}}.Attempt(booking, 1)
		a.Stall.Always = true
		if o := must(loud.Run(a))(t); len(o.stalled) != 1 {
			t.Errorf("it stalls at %v, want the lock in String", o.stalled)
		}
	})
}

// survivors takes 20 seeds that fail without prints, and counts those that fail with them, and that keep their schedule.
func survivors(t *testing.T, quiet, loud *Package, prints string) (failing, same int) {
	t.Helper()
	stalls := Stalls{Longest: usual.Longest, Prints: prints}
	seed := uint64(0)
	for found := 0; found < 20; {
		seed++
		if seed > bugSeeds {
			t.Fatalf("only %d seeds fail", found)
		}
		a := stalls.Attempt(Test{Name: "TestBooking"}, seed)
		before := must(quiet.Run(a))(t)
		if before.Kind == "" {
			continue
		}
		found++
		after := must(loud.Run(a))(t)
		if after.Kind == before.Kind {
			failing++
		}
		if after.Schedule == before.Schedule {
			same++
		}
	}
	t.Logf("--prints %s: 20 of %d seeds fail; with prints %d of those do, and %d keep their schedule", prints, seed, failing, same)
	return failing, same
}
