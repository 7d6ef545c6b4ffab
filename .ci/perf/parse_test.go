package main

import (
	"maps"
	"testing"
)

func TestParseBenchmark(t *testing.T) {
	const out = `goos: linux
BenchmarkNodes/1000-2  7  3.5 ratio:1000
BenchmarkNodes/100-2   9  1.25 ratio:100  0 B/op
BenchmarkW1
BenchmarkW1            5  50 ns/event:frozen
BenchmarkGarbled       5  fast ns/op
PASS
`
	for b, want := range map[benchmark]metrics{
		{name: "Nodes/100", cpu: 2}: {"ratio:100": 1.25, "B/op": 0},
		{name: "W1", cpu: 1}:        {"ns/event:frozen": 50, "per-second:frozen": 2e7},
		{name: "Garbled", cpu: 1}:   nil,
		{name: "Absent", cpu: 1}:    nil,
	} {
		if got, err := b.parse(out); !maps.Equal(got, want) || (err != nil) != (want == nil) {
			t.Errorf("%s: got %v, %v; want %v", b.name, got, err, want)
		}
	}
}

func TestAcceptW1(t *testing.T) {
	for out, want := range map[string]float64{
		"300000 297000 294000 3234000000000\n": 891_000,
		"299999 297000 294000 3234000000000\n": 0,
		"300000 297300 294000 3234000000000\n": 0,
		"300000 297000 293000 3223000000000\n": 0,
		"300000 297000 294000 3270000000000\n": 0,
		"300000\n":                             0,
	} {
		if got, err := acceptW1(out, 60); got != want || (err != nil) != (want == 0) {
			t.Errorf("%q: got %v, %v; want %v", out, got, err, want)
		}
	}
}

func TestParseWork(t *testing.T) {
	for out, want := range map[string]work{
		`{"ran": 2, "events": 30}`:                   {runs: 2, events: 30},
		`{"families": [{"cases": 4}, {"cases": 5}]}`: {cases: 9},
		`{}`:   {},
		`text`: {},
	} {
		if got, err := parseWork(out); got != want || (err != nil) != (want == work{}) {
			t.Errorf("%s: got %+v, %v; want %+v", out, got, err, want)
		}
	}
}
