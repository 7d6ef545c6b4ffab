package main

import (
	"strings"
	"testing"
	"time"

	"distsim/adapters/published"
)

func TestOnlyTheChosenSetIsHunted(t *testing.T) {
	libraries, err := choose(published.Tuning, nil)
	if err != nil || len(libraries) == 0 {
		t.Fatalf("got %d libraries and the error %v", len(libraries), err)
	}
	for _, l := range libraries {
		if l.Set != published.Tuning {
			t.Errorf("%s is in the set %s", l.Name, l.Set)
		}
	}
	for _, name := range append(published.Names(published.HeldOut), "nothing") {
		if _, err := choose(published.Tuning, []string{name}); err == nil {
			t.Errorf("%s is accepted for the tuning set", name)
		}
	}
	if _, err := choose("all", nil); err == nil {
		t.Error("the set all is accepted")
	}
}

func TestFailureOfBothVersionsIsNoFind(t *testing.T) {
	rows := []row{
		{library: "a", version: "v1", result: found, property: "panic", seed: 12, seeds: 2, cpu: 1500 * time.Millisecond},
		{library: "b", version: "v2", result: failsBoth, property: "audit", seed: 11, seeds: 1, shared: 8, cpu: time.Second},
		{library: "c", version: "v3", result: missed, seeds: 40, cpu: time.Minute},
	}
	const want = `library  version  result           property  seed  seeds  both fail  CPU-s
a        v1       found            panic     12    2      0          1.5
b        v2       fixed fails too  audit     11    1      8          1.0
c        v3       not found        -         -     40     0          60.0

Found 1 of 3 bugs, from seed 11 and within 60 CPU-s each. Logs and plans are in out.
`
	var got strings.Builder
	printTable(&got, rows, options{base: 11, cpu: time.Minute, out: "out"})
	if got.String() != want {
		t.Errorf("got\n%swant\n%s", &got, want)
	}
}

func TestSkippedLibraryIsNoMiss(t *testing.T) {
	rows := []row{
		{library: "a", version: "v1", result: "needs Redis 7.2", skipped: true},
		{library: "b", version: "v2", result: missed, seeds: 40, cpu: time.Minute},
	}
	const want = `library  version  result           property  seed  seeds  both fail  CPU-s
a        v1       needs Redis 7.2  -         -     -      -          -
b        v2       not found        -         -     40     0          60.0

Found 0 of 1 bugs (and 1 not hunted), from seed 1 and within 60 CPU-s each. Logs and plans are in out.
`
	var got strings.Builder
	printTable(&got, rows, options{base: 1, cpu: time.Minute, out: "out"})
	if got.String() != want {
		t.Errorf("got\n%swant\n%s", &got, want)
	}
}

func TestRedisVersions(t *testing.T) {
	for version, want := range map[string]bool{"6.2.14": true, "7.0.15": true, "7.2.0": false, "7.10.1": false, "8.0.2": false} {
		got, err := olderThan("Redis server v="+version+" sha=00000000:0 malloc=jemalloc-5.3.0 bits=64", "7.2")
		if got != want || err != nil {
			t.Errorf("is %s older than 7.2? Got %v and the error %v", version, got, err)
		}
	}
	if _, err := olderThan("usage: redis-server", "7.2"); err == nil {
		t.Error("an output without a version is accepted")
	}
}
