package main

import (
	"testing"
	"time"
)

func TestWhichFailuresCount(t *testing.T) {
	const (
		first  = "=== RUN   TestHunt/a/seed-1\n"
		second = first + "=== RUN   TestHunt/a/seed-2\n"
	)
	early, late, killed := usage{cpu: time.Second}, usage{cpu: time.Hour}, usage{cpu: time.Hour, stopped: true}
	for _, c := range []struct {
		name          string
		fixed         bool
		run           testRun
		plans         int
		want, wantErr bool
	}{
		{name: "failure in time", run: testRun{usage: early}, plans: 1, want: true},
		{name: "late failure", run: testRun{usage: killed}, plans: 1},
		{name: "miss", run: testRun{usage: killed, output: first}},
		{name: "late error", run: testRun{usage: late}, wantErr: true},
		{name: "fixed passes", fixed: true, run: testRun{usage: killed, output: second}},
		{name: "fixed fails late", fixed: true, run: testRun{usage: killed, output: second}, plans: 1, want: true},
		{name: "fixed ends no seed", fixed: true, run: testRun{usage: killed, output: first}, wantErr: true},
	} {
		got, err := options{cpu: time.Minute, fixed: c.fixed}.failureCounts(c.run, c.plans)
		if got != c.want || (err != nil) != c.wantErr {
			t.Errorf("%s: got %v and the error %v", c.name, got, err)
		}
	}
}

func TestOnlyAReplayThatPassesIsAFind(t *testing.T) {
	for _, c := range []struct {
		run  testRun
		want result
	}{
		{testRun{output: "--- PASS: TestHunt/a/replay (1.00s)"}, found},
		{testRun{output: "--- PASS: TestHunt (1.00s)\n--- SKIP: TestHunt/a/replay (1.00s)"}, broken},
		{testRun{failed: true, output: "  audit (liveness) violated at 3.000s, seed 1"}, failsBoth},
		{testRun{failed: true, output: "  deterministic violated at 3.000s, seed 1"}, broken},
		{testRun{failed: true, output: "simtest: cannot read a plan"}, broken},
	} {
		if got, err := resultOnFixed(c.run); got != c.want || (err != nil) != (got == broken) {
			t.Errorf("%q: got %q and the error %v, want %q", c.run.output, got, err, c.want)
		}
	}
}
