// Command perf measures the project's performance goals. From the root of the checkout:
//
//	go run ./.ci/perf                 a Markdown table for each section
//	go run ./.ci/perf peers release   only these sections; -h lists them
//	go run ./.ci/perf -update         all sections, and enter them into testdata/results/speed.md
//
// Every ratio compares loops or programs that took turns. Times hold for this machine, now.
// Exit 2 means bad usage or a failed measurement.
//
// Nothing fails for a time: the gate guards allocations instead, in scenarios/speed_test.go and sim/alloc_test.go.
//
// Contents: sections.go rows and goals · row.go their types · table.go the report · meter.go rounds ·
// benchmark.go, peers.go, release.go the sources of figures · workspace.go child processes.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"slices"

	"distsim/internal/dev/figures"
)

func main() {
	updating := flag.Bool("update", false, "measure all sections, and enter them into their record")
	rounds := flag.Int("rounds", 3, "a table shows the median of this many")
	flag.Usage = func() {
		fmt.Fprintf(os.Stderr, "usage: go run ./.ci/perf [flags] [section...]\nsections: %s\n", names(sections()))
		flag.PrintDefaults()
	}
	flag.Parse()
	if err := run(flag.Args(), *updating, *rounds); err != nil {
		fmt.Fprintln(os.Stderr, "perf:", err)
		os.Exit(2)
	}
}

func run(wanted []string, updating bool, rounds int) error {
	if updating && len(wanted) > 0 {
		return errors.New("-update measures everything; give it without sections")
	}
	picked, err := pick(sections(), wanted)
	if err != nil {
		return err
	}
	if rounds < 1 {
		return errors.New("-rounds must be positive")
	}
	if _, err := os.Stat(peersDir); err != nil {
		return fmt.Errorf("run this from the root of the checkout: %w", err)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	dir, err := os.MkdirTemp("", "distsim-perf")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	m := newMeter(&workspace{ctx, dir}, rounds)
	if updating { // a record has today's figures, and compares no builds of ours
		picked = slices.DeleteFunc(picked, func(s section) bool { return s.name == "release" })
	}
	measured, err := printTables(os.Stdout, m, picked)
	if err != nil || !updating {
		return err
	}
	if i := slices.IndexFunc(measured, func(row []string) bool { return row[2] == "" }); i >= 0 {
		return fmt.Errorf("%q was skipped, so the record stays as it is", measured[i][1])
	}
	return figures.Write(ctx, ".", "speed", measured)
}
