// Command readme runs the commands that a Markdown page shows and compares what
// they print with what the page says.
//
//	go run ./.ci/readme [-update] [-gate] PAGE.md...
//
// It looks at fenced blocks marked console. A line "$ command" is run by bash,
// and the lines up to the next command are its standard output. A line "…"
// stands for any number of lines, and … inside a line for any text. Each block
// begins in the current directory, which is also $CHECKOUT, and a command
// "cd DIR" holds to the end of its block.
//
// A block shows only what a person types. Comments on the lines directly before
// it have the rest, and are an error anywhere else:
//
//	<!-- in DIR -->         begin in this directory
//	<!-- run COMMAND -->    first run this, such as an edit that the prose describes
//	<!-- exit 0 1 -->       the exit codes of the block's commands; by default all are 0
//	<!-- release check -->  with -gate, list the block, but do not run it
//
// With -update it rewrites the output that differs, and keeps the lines "…". A
// command with another exit code still fails, and its output stays as it is.
//
// It installs simctl in a temporary GOBIN, which comes first in PATH. Two pages
// run at a time. Each has a folder of its own in place of /tmp/, and must write
// nowhere else. A page with the comment <!-- without go --> has no go in PATH.
package main

import (
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"

	"golang.org/x/sync/errgroup"

	"distsim/internal/self"
)

func main() {
	update := flag.Bool("update", false, "rewrite the page with what the commands print, keeping its lines …")
	gate := flag.Bool("gate", false, "leave out the blocks that are release checks")
	flag.Parse()
	if flag.NArg() == 0 {
		fmt.Fprintln(os.Stderr, "usage: go run ./.ci/readme [-update] [-gate] PAGE.md...")
		os.Exit(2)
	}
	failed, err := checkAll(flag.Args(), *update, *gate)
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(2)
	}
	if failed > 0 {
		fmt.Printf("FAIL: %d of the commands\n", failed)
		os.Exit(1)
	}
}

// checkAll returns the number of commands that differ from their pages.
func checkAll(pages []string, update, gate bool) (int64, error) {
	root, err := os.MkdirTemp("", "readme")
	if err != nil {
		return 0, err
	}
	defer os.RemoveAll(root)
	bin := filepath.Join(root, "bin")
	if err := copyShared(bin); err != nil {
		return 0, err
	}
	const install = "go install " + self.Simctl
	r := shell{bin: bin, tmp: root}.run(install)
	if r.exit != 0 {
		return 0, fmt.Errorf("%s: %s", install, r.stderr)
	}
	fmt.Println(r.times(), install)

	var failed atomic.Int64
	var group errgroup.Group
	group.SetLimit(2)
	for _, page := range pages {
		group.Go(func() error {
			tmp, err := os.MkdirTemp(root, "")
			if err != nil {
				return err
			}
			n, err := check(os.Stdout, shell{bin: bin, tmp: tmp, gate: gate}, page, update)
			failed.Add(int64(n))
			return err
		})
	}
	err = group.Wait()
	return failed.Load(), err
}

// copyShared puts the simctl that DISTSIM_SIMCTL names, if any, into bin. go install links no other if it is up to date.
func copyShared(bin string) error {
	shared := os.Getenv("DISTSIM_SIMCTL")
	if shared == "" {
		return nil
	}
	program, err := os.ReadFile(shared)
	if err != nil {
		return err
	}
	if err := os.Mkdir(bin, 0o755); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(bin, "simctl"), program, 0o755)
}

// noGo marks a page whose commands run without the go command.
const noGo = "<!-- without go -->"

func check(log io.Writer, sh shell, page string, update bool) (failed int, err error) {
	text, err := os.ReadFile(page)
	if err != nil {
		return 0, err
	}
	steps, err := parse(string(text))
	if err != nil {
		return 0, fmt.Errorf("%s:%w", page, err)
	}
	if !slices.ContainsFunc(steps, func(s step) bool { return !s.release }) {
		return 0, fmt.Errorf("%s: no console block with a command for the gate", page)
	}
	if strings.Contains(string(text), noGo) {
		if sh, err = sh.withoutGo(); err != nil {
			return 0, err
		}
	}
	shown := make([][]string, len(steps))
	for i, s := range steps {
		shown[i] = s.want
		if s.release && sh.gate {
			fmt.Fprintf(log, "left to the release checks: %s:%d: $ %s\n", page, s.line, s.command)
			continue
		}
		r := sh.run(s.folder + " " + s.command)
		if update && r.exit == s.exit {
			shown[i] = refresh(r.lines, s.want)
		}
		report := fmt.Sprintf("%s %s:%d: $ %s\n", r.times(), page, s.line, s.command)
		if r.exit != s.exit || !matches(r.lines, shown[i]) {
			failed++
			report += fmt.Sprintf("FAIL: exit %d, want %d; printed:\n%s\n--- the page says:\n%s\n--- standard error:\n%s\n",
				r.exit, s.exit, strings.Join(r.lines, "\n"), strings.Join(s.want, "\n"), r.stderr)
		}
		fmt.Fprint(log, report) // in one write, because another page prints too
	}
	if update {
		err = os.WriteFile(page, []byte(rewrite(string(text), steps, shown)), 0o644)
	}
	return failed, err
}

// matches compares output with a page's lines and their wildcards.
func matches(got, want []string) bool {
	for len(want) > 0 && want[len(want)-1] == "" {
		want = want[:len(want)-1]
	}
	pattern := "^"
	for i, line := range want {
		if i > 0 && want[i-1] != gap {
			pattern += "\n"
		}
		if line == gap {
			pattern += "(?:.*\n?)*?"
			continue
		}
		parts := strings.Split(line, "…")
		for j := range parts {
			parts[j] = regexp.QuoteMeta(strings.TrimRight(parts[j], " "))
		}
		pattern += strings.Join(parts, ".*")
	}
	return regexp.MustCompile(pattern + "$").MatchString(strings.Join(got, "\n"))
}
