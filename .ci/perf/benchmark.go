package main

import (
	"fmt"
	"strconv"
	"strings"
)

// benchmark is one Go benchmark, such as Nodes/100, with its -benchtime and GOMAXPROCS.
type benchmark struct {
	dir, name, time string
	cpu             int
}

func (b benchmark) measure(w *workspace) (metrics, error) {
	tests, err := w.program(strings.ReplaceAll(b.dir, "/", "-")+".test", func(path string) error {
		return runAll(w.command(b.dir, "go", "test", "-c", "-vet=off", "-o", path))
	})
	if err != nil {
		return nil, err
	}
	only := "^Benchmark" + strings.ReplaceAll(b.name, "/", "$/^") + "$"
	cmd := w.command(b.dir, tests, "-test.run=^$", "-test.bench="+only, "-test.benchtime="+b.time)
	cmd.Env = append(cmd.Environ(), "GOMAXPROCS="+strconv.Itoa(b.cpu))
	out, _, err := timed(cmd)
	if err != nil {
		return nil, err
	}
	return b.parse(out)
}

// parse reads the benchmark's result line. For each ns/event:LANE it adds per-second:LANE.
func (b benchmark) parse(out string) (metrics, error) {
	for line := range strings.Lines(out) {
		fields := strings.Fields(line)
		if len(fields) < 4 || strings.TrimSuffix(fields[0], "-"+strconv.Itoa(b.cpu)) != "Benchmark"+b.name {
			continue
		}
		m := metrics{}
		for i := 2; i+1 < len(fields); i += 2 {
			x, err := strconv.ParseFloat(fields[i], 64)
			if err != nil {
				return nil, fmt.Errorf("%q: %w", line, err)
			}
			m[fields[i+1]] = x
			if lane, ok := strings.CutPrefix(fields[i+1], "ns/event:"); ok {
				m["per-second:"+lane] = 1e9 / x
			}
		}
		return m, nil
	}
	return nil, fmt.Errorf("%s printed no result for Benchmark%s", b.dir, b.name)
}
