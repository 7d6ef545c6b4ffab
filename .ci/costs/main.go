// Command costs prints what a run of the gate has spent its CPU time on:
//
//	go run ./.ci/costs [-update PAGE] FOLDER/SECTION...
//
// SECTION.time has the real, user and system seconds of a section, and SECTION.tests the lines of .ci/timed.
package main

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// The tables stand between these lines of a page.
const (
	begin = "<!-- costs: written by bash .ci/run --update -->\n"
	end   = "<!-- end of costs -->\n"
)

func main() {
	page := flag.String("update", "", "write the tables into this Markdown `file`, and print nothing")
	rows := flag.Int("rows", 15, "the number of packages and tests to list")
	flag.Parse()
	if err := run(*page, *rows, flag.Args()); err != nil {
		fmt.Fprintln(os.Stderr, "costs:", err)
		os.Exit(1)
	}
}

func run(page string, rows int, sections []string) error {
	root, err := os.Getwd()
	if err != nil {
		return err
	}
	c := costs{sections: seconds{}, packages: seconds{}, tests: seconds{}}
	for _, section := range sections {
		if err := c.read(section, root); err != nil {
			return err
		}
	}
	if page == "" {
		fmt.Print(c.tables(rows))
		return nil
	}
	return update(page, c.tables(rows))
}

// seconds are CPU times by name.
type seconds map[string]float64

// costliest returns all names, the costliest first.
func (s seconds) costliest() []string {
	return slices.SortedFunc(maps.Keys(s), func(a, b string) int {
		return cmp.Or(cmp.Compare(s[b], s[a]), cmp.Compare(a, b))
	})
}

type costs struct{ sections, packages, tests seconds }

// read adds a section, and those of its tests that are below root.
func (c costs) read(section, root string) error {
	text, err := os.ReadFile(section + ".time")
	if err != nil {
		return err
	}
	var wall, user, system float64
	if _, err := fmt.Sscan(string(text), &wall, &user, &system); err != nil {
		return fmt.Errorf("%s.time: %w", section, err)
	}
	c.sections[filepath.Base(section)] = user + system

	text, err = os.ReadFile(section + ".tests")
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	for line := range strings.Lines(string(text)) {
		fields := strings.Split(strings.TrimSpace(line), "\t")
		cpu, err := strconv.ParseFloat(fields[0], 64)
		if err != nil || len(fields) != 3 {
			return fmt.Errorf("%s.tests: want seconds, a folder and a test, not %q", section, line)
		}
		folder := strings.TrimPrefix(fields[1], root+"/")
		c.packages[folder] += cpu
		c.tests[folder+" "+fields[2]] += cpu
	}
	return nil
}

// tables are in Markdown, with aligned columns for a terminal.
func (c costs) tables(rows int) string {
	var total float64
	for _, cpu := range c.sections {
		total += cpu
	}
	return fmt.Sprintf("%.1f CPU-minutes in all.\n", total/60) +
		table("section", c.sections, len(c.sections)) +
		table("costliest package", c.packages, rows) +
		table("costliest test", c.tests, rows)
}

func table(title string, s seconds, rows int) string {
	if len(s) == 0 {
		return ""
	}
	text := "\n| CPU-s | " + title + " |\n|------:|---|\n"
	for _, name := range s.costliest()[:min(rows, len(s))] {
		text += fmt.Sprintf("| %5.0f | `%s` |\n", s[name], name)
	}
	return text
}

func update(page, tables string) error {
	text, err := os.ReadFile(page)
	if err != nil {
		return err
	}
	before, rest, _ := strings.Cut(string(text), begin)
	_, after, found := strings.Cut(rest, end)
	if !found {
		return fmt.Errorf("%s lacks the lines %q and %q", page, begin, end)
	}
	return os.WriteFile(page, []byte(before+begin+tables+"\n"+end+after), 0o644)
}
