// Command zootable measures the last two columns of the table in testdata/results/zoo.md: the seeds
// that ordinary hunts take, and the median of black-box hunts.
//
//	go run ./.ci/zootable [-update] [-cpu 1m] [-only seeds|black-box] [NUMBER]...
//
// It prints each figure, and with -update writes it into the bug's row. Without numbers it hunts all
// bugs. After Ctrl-C it keeps the figures that are complete. It exits with 1 if a bug was missed or a
// control failed.
package main

import (
	"context"
	"flag"
	"fmt"
	"log"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"distsim/internal/dev/figures"
	"distsim/internal/text/english"
	"distsim/internal/zoo"
	"distsim/scenarios"
)

const record = "zoo"

// column is one that is measured.
type column struct {
	name     string
	index    int // in a row, from 0
	bases    int
	blackBox bool
	cell     func(*zoo.Bug) string
}

var columns = []column{{"seeds", 4, 5, false, seedsCell}, {"black-box", 5, 11, true, medianCell}}

var (
	update = flag.Bool("update", false, "rewrite the table of the record")
	cpu    = flag.Duration("cpu", time.Minute, "the CPU time limit for the hunt from one base seed")
	only   = flag.String("only", "", "measure one column: seeds or black-box")
)

func main() {
	log.SetFlags(0)
	flag.Parse()
	chosen := slices.DeleteFunc(columns, func(c column) bool { return *only != "" && c.name != *only })
	if len(chosen) == 0 {
		log.Fatalf("-only %s: want seeds or black-box", *only)
	}
	patches, err := selected(flag.Args())
	if err != nil {
		log.Fatal(err)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	code, entered := 0, 0
	for _, c := range chosen {
		exit, cells, err := c.measure(ctx, patches)
		if err != nil {
			log.Fatal(err)
		}
		code, entered = max(code, exit), entered+cells
	}
	if *update && flag.NArg() == 0 && entered == len(columns)*len(patches) {
		if err := stamp(ctx); err != nil {
			log.Fatal(err)
		}
	}
	stop()
	os.Exit(code)
}

// stamp enters this commit and machine, once all cells have been measured.
func stamp(ctx context.Context) error {
	r, err := figures.Read(".", record)
	if err != nil {
		return err
	}
	return figures.Write(ctx, ".", record, r.Table)
}

// selected are the named patches, or all.
func selected(names []string) ([]*zoo.Patch, error) {
	all, err := zoo.ReadDir(filepath.FromSlash(zoo.Dir), scenarios.All())
	if err != nil || len(names) == 0 {
		return all, err
	}
	var some []*zoo.Patch
	for _, name := range names {
		i := slices.IndexFunc(all, func(p *zoo.Patch) bool { return p.Is(name) })
		if i < 0 {
			return nil, fmt.Errorf("the zoo has no %q", name)
		}
		some = append(some, all[i])
	}
	return some, nil
}

// measure hunts the bugs and enters their cells. A bug whose control fails keeps its cell.
func (c column) measure(ctx context.Context, patches []*zoo.Patch) (exit, entered int, err error) {
	root, err := os.Getwd()
	if err != nil {
		return 0, 0, err
	}
	v := &zoo.Visit{Root: root, Main: "./cmd/simctl", Patches: patches, Bases: c.bases, CPU: *cpu, BlackBox: c.blackBox, Progress: log.Printf}
	rep, err := v.Run(ctx)
	if rep == nil {
		return 0, 0, err
	}
	for i := range rep.Bugs {
		b := &rep.Bugs[i]
		if b.Control != nil && !b.Control.Clean {
			fmt.Printf("%s, %s: %s\n", b.Name, c.name, b.Control.Problem)
		} else if b.Control != nil || b.OK {
			if err := c.enter(b); err != nil {
				return 0, 0, err
			}
			entered++
		}
	}
	return rep.Exit(), entered, err
}

// enter prints a bug's cell, and with -update writes it into the record.
func (c column) enter(b *zoo.Bug) error {
	fmt.Printf("%s, %s: %s\n", b.Name, c.name, c.cell(b))
	if !*update {
		return nil
	}
	r, err := figures.Read(".", record)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(r.Table, func(row []string) bool { return row[0]+"-"+row[1] == b.Name })
	if i < 0 || len(r.Table[i]) <= c.index {
		return fmt.Errorf("the record %s has no complete row for %s", record, b.Name)
	}
	r.Table[i][c.index] = c.cell(b)
	return figures.Amend(".", record, r.Table)
}

func seedsCell(b *zoo.Bug) string {
	cells := make([]string, len(b.Hunts))
	for i, h := range b.Hunts {
		if cells[i] = fmt.Sprint(h.Seeds); !h.Found {
			cells[i] = "not found"
		}
	}
	return strings.Join(cells, ", ")
}

func medianCell(b *zoo.Bug) string {
	switch {
	case b.InvariantOnly != "":
		return "invariant only"
	case b.Median == nil:
		return fmt.Sprintf("not found in %.0f s", cpu.Seconds())
	}
	return fmt.Sprintf("%s (%.1f s)", english.Thousands(b.Median.Seeds), time.Duration(b.Median.CPUNS).Seconds())
}
